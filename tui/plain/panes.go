package plain

import (
	"slices"
	"strings"
	"unicode"

	"etcdscope/cluster/event"
	"etcdscope/cluster/suggest"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/pane"
	"etcdscope/tui/theme"
)

// spoken are the panes of the screen that say more than the story and the commands of the same name.
func spoken() []pane.Pane {
	return slices.DeleteFunc(pane.All(), func(p pane.Pane) bool {
		return slices.Contains([]string{"events", "follow", "requests"}, p.Name())
	})
}

// look reads a pane out, for one member where it is about one; without a name it says which panes there are.
func (t *talk) look(rest string) {
	name, member, _ := strings.Cut(rest, " ")
	var names []string
	for _, p := range spoken() {
		if names = append(names, p.Name()); p.Name() == name {
			t.read(p, strings.TrimSpace(member))
			return
		}
	}
	if near := suggest.Word(name, names); near != "" {
		t.fail("plain.no-such-pane", "name", name, "near", near)
		return
	}
	t.say("plain.panes", "list", strings.Join(names, t.pick("word.list-comma")))
}

// read says what a pane shows, but not before a question is answered that it would answer.
func (t *talk) read(p pane.Pane, member string) {
	if t.lesson != nil && slices.Contains(t.lesson.View().Covered, p.Name()) {
		t.complain(lessons.ErrUnanswered)
		return
	}
	of := t.selected
	if member != "" {
		m := t.which(member)
		if m == nil {
			return
		}
		of = m.ID
	}
	s, said := t.s, 0
	for _, line := range pane.Aloud(p, &pane.Input{
		Heard: true,
		View:  s.View(), Now: s.Now(), Pos: s.Pos(), End: s.End(), Event: s.Event, Chain: s.CausalChain, Detail: s.Detail(),
		Branches: s.Branches(), Marks: s.Marks(),
		Selected: of, Theme: &signs, Lang: t.opt.Lang,
	}) {
		if said == firstLines && t.detail == event.LevelSummary {
			t.say("plain.more-in-detail")
			return
		}
		if t.hear(line) {
			said++
		}
	}
}

// hear prints a line that was made for the eye, as far as it can be heard, and says whether anything is left of it.
func (t *talk) hear(line string) bool {
	line = quiet(i18n.Aloud(line))
	if line != "" {
		t.print(line)
	}
	return line != ""
}

// firstLines is how much of a pane is read out: what matters stands in front.
const firstLines = 8

// hearAll hears lines that answer a command.
func (t *talk) hearAll(lines []string) {
	for _, line := range lines {
		t.hear(line)
	}
	t.spoke = true
}

// signs is what panes draw with.
var signs = theme.Theme{Glyph: theme.Unicode()}

// quiet leaves out the signs that mean nothing when they are read aloud.
func quiet(line string) string {
	return strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		if r > unicode.MaxLatin1 && (unicode.IsSymbol(r) || theme.Twins()[r] != 0 && r != '…') {
			return ' '
		}
		return r
	}, line)), " ")
}
