package tui

import (
	"etcdscope/lessons/i18n"
)

// Key is one entry of the table of keys: the key bar, the help and the documentation are made from it.
type Key struct {
	Keys    []string // in Bubble Tea's spelling
	Name    string   // stable name of what it does
	Command string   // the line of the command language that it gives; {member} and {message} are filled in
	Lesson  bool     // only while a lesson is open
	Twin    bool     // only on the stage while two runs are on it
	Film    bool     // on the stage the way there is played
	World   bool     // it changes the world: not before an open question is answered
	do      func(m *Model)
	off     func(m *Model) string // why it does nothing now, or ""
	bar     func(m *Model) bool   // whether the key bar has room for it now; nil is always

	sign  string      // as written for people: key.NAME.sign
	help  i18n.String // one sentence: the entry key.NAME of the book
	short i18n.String // in the key bar, with {member} or {down} for the members that it acts on; empty: only in the help
}

// table is every key outside panes and dialogs. Order is the order of the help; the key bar takes the first that fit.
var table []Key

// The table refers to methods that consult it, so it is filled in at start.
func init() {
	table = append(table, lessonKeys()...)
	table = append(table, timeKeys()...)
	table = append(table, faultKeys()...)
	table = append(table, messageKeys()...)
	table = append(table, pastKeys()...)
	table = append(table, twinKeys()...)
	table = append(table, screenKeys()...)
	for i := range table {
		k := &table[i]
		k.sign = i18n.Text("key." + k.Name + ".sign")[i18n.English]
		k.help, k.short = i18n.Text("key."+k.Name), i18n.Text("key."+k.Name+".bar")
	}
}

func lessonKeys() []Key {
	return []Key{
		{
			Keys: []string{"enter", "pgdown"}, Name: "continue", Lesson: true, do: (*Model).lessonNext,
			off: (*Model).noNext,
		},
		{
			Keys: []string{"a", "b", "c", "d"}, Name: "answer", Lesson: true, do: (*Model).lessonAnswer,
			off: (*Model).noLetter,
		},
		{
			Keys: []string{"1", "2", "3", "4", "5", "6", "7", "8", "9"}, Name: "number", Lesson: true,
			do: (*Model).lessonNumber, off: (*Model).noNumber,
		},
		{Keys: []string{"pgup"}, Name: "previous-step", Lesson: true, do: (*Model).lessonPrevious},
		{Keys: []string{"e"}, Name: "explained", Lesson: true, do: (*Model).lessonExplained},
		{
			Keys: []string{"h"}, Name: "hint", Lesson: true, do: (*Model).lessonHint, off: (*Model).hintIsHold,
			bar: (*Model).canHelp,
		},
		{Keys: []string{"s"}, Name: "show-me", Lesson: true, do: (*Model).lessonShow, off: (*Model).noHelp},
		{
			Keys: []string{"R"}, Name: "replay-step", Lesson: true, do: (*Model).lessonReplay,
			bar: (*Model).wantsReplay,
		},
		{Keys: []string{"o"}, Name: "lesson-list", Lesson: true, do: (*Model).openLessons},
		{Keys: []string{"p"}, Name: "take-over", Lesson: true, do: (*Model).playOn, off: (*Model).noDemo},
	}
}

func twinKeys() []Key {
	return []Key{
		{Keys: []string{"tab"}, Name: "swap-twin", Twin: true, do: (*Model).swapTwin, bar: (*Model).narrowTwins},
		{Keys: []string{"esc"}, Name: "end-twin", Twin: true, do: (*Model).escape},
	}
}

func timeKeys() []Key {
	return []Key{
		{Keys: []string{"space"}, Name: "run", do: (*Model).toggleRun},
		{Keys: []string{"n"}, Name: "next", Command: "next", Film: true, off: (*Model).noNews},
		{Keys: []string{"N"}, Name: "previous", Command: "prev", Film: true},
		{Keys: []string{"u"}, Name: "undo", World: true, do: (*Model).undo},
		{Keys: []string{".", "right"}, Name: "step", Command: "step"},
		{Keys: []string{",", "left"}, Name: "back", Command: "back"},
		{Keys: []string{">"}, Name: "tick", Command: "tick"},
		{Keys: []string{"<"}, Name: "tick-back", Command: "tickback"},
		{Keys: []string{"+"}, Name: "faster", do: (*Model).faster},
		{Keys: []string{"-"}, Name: "slower", do: (*Model).slower},
		{Keys: []string{"="}, Name: "normal-speed", do: (*Model).normalSpeed},
		{Keys: []string{"b"}, Name: "break", do: (*Model).askBreak},
		{Keys: []string{"i"}, Name: "detail", do: (*Model).nextDetail},
	}
}

func faultKeys() []Key {
	return []Key{
		{Keys: []string{"x"}, Name: "crash", World: true, Command: "crash {member}", off: (*Model).noVictim},
		{Keys: []string{"c"}, Name: "put", World: true, do: (*Model).putNext},
		{Keys: []string{"P"}, Name: "partition", World: true, do: (*Model).cutNetwork, off: (*Model).noNeighbour},
		{
			Keys: []string{"r"}, Name: "restart", World: true, do: (*Model).restart, off: (*Model).nobodyDown,
			bar: (*Model).someDown,
		},
		{Keys: []string{"0"}, Name: "heal", World: true, do: (*Model).healAll},
		{Keys: []string{"w"}, Name: "why", World: true, do: (*Model).askWhy},
		{
			Keys: []string{"1", "2", "3", "4", "5", "6", "7", "8", "9"}, Name: "select", do: (*Model).selectDigit,
			bar: (*Model).parted,
		},
		{Keys: []string{"l"}, Name: "select-leader", do: (*Model).selectLeader, off: (*Model).noLeader},
		{
			Keys: []string{"X"}, Name: "poweroff", World: true,
			Command: "poweroff {powered}", off: (*Model).noPower, bar: func(m *Model) bool { return m.forgetful() != nil },
		},
		{Keys: []string{"t"}, Name: "timeout", World: true, Command: "campaign {member}", off: (*Model).noCampaign},
		{Keys: []string{"p"}, Name: "pause-member", World: true, do: (*Model).pauseMember, off: (*Model).memberDown},
		{Keys: []string{"B"}, Name: "rules", do: (*Model).openRules},
		{Keys: []string{"A"}, Name: "align", World: true, Command: "align"},
		{Keys: []string{"T"}, Name: "spread", World: true, Command: "spread"},
	}
}

func messageKeys() []Key {
	return []Key{
		{Keys: []string{"m"}, Name: "message", do: (*Model).nextMessage, off: (*Model).noFlights},
		{Keys: []string{"d"}, Name: "drop", World: true, Command: "drop {message}", off: (*Model).noMessage},
		{Keys: []string{"D"}, Name: "duplicate", World: true, Command: "dup {message}", off: (*Model).noMessage},
		{Keys: []string{"h"}, Name: "hold", World: true, Command: "hold {message}", off: (*Model).noMessage},
		{Keys: []string{"H"}, Name: "release", World: true, do: (*Model).release, off: (*Model).nothingHeld},
	}
}

func pastKeys() []Key {
	return []Key{
		{Keys: []string{"W"}, Name: "why-events", World: true, do: (*Model).openWhy},
		{Keys: []string{"!"}, Name: "broken", World: true, do: (*Model).askBroken, off: (*Model).allHold},
		{Keys: []string{"f"}, Name: "follow", Command: "follow", bar: (*Model).awaits},
		{Keys: []string{"C"}, Name: "requests", bar: (*Model).readsOld, Command: "requests"},
		{Keys: []string{"["}, Name: "mark-before", do: (*Model).markBefore},
		{Keys: []string{"]"}, Name: "mark-after", do: (*Model).markAfter},
		{Keys: []string{"{"}, Name: "branch-before", do: (*Model).branchBefore},
		{Keys: []string{"}"}, Name: "branch-after", do: (*Model).branchAfter},
		{Keys: []string{"F"}, Name: "fork", Command: "fork"},
		{Keys: []string{"M"}, Name: "mark", Command: "mark"},
		{Keys: []string{"y"}, Name: "share", do: (*Model).copyShare},
		{Keys: []string{"R"}, Name: "film", do: (*Model).keepFilm},
		{Keys: []string{"E"}, Name: "export", do: (*Model).askExport, off: (*Model).noTarget},
	}
}

func screenKeys() []Key {
	return []Key{
		{Keys: []string{":"}, Name: "prompt", do: (*Model).openPrompt},
		{Keys: []string{"tab"}, Name: "next-pane", do: (*Model).nextPane},
		{Keys: []string{"shift+tab"}, Name: "previous-pane", do: (*Model).previousPane},
		{Keys: []string{"v"}, Name: "view", do: (*Model).toggleStage},
		{Keys: []string{"V"}, Name: "panes", do: (*Model).openPanes},
		{Keys: []string{"z"}, Name: "zoom", do: (*Model).toggleZoom},
		{Keys: []string{"L"}, Name: "language", do: (*Model).toggleLanguage},
		{Keys: []string{"g"}, Name: "glossary", do: (*Model).openGlossary},
		{Keys: []string{"?"}, Name: "help", do: (*Model).openHelp},
		{Keys: []string{"esc"}, Name: "escape", do: (*Model).escape},
		{Keys: []string{"ctrl+z"}, Name: "suspend", do: (*Model).suspend},
		{Keys: []string{"q", "ctrl+c"}, Name: "quit", do: (*Model).quit},
	}
}
