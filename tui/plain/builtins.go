package plain

import (
	"slices"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// builtin is a command that exists only in this mode. Its help is the catalog message plain-word.NAME.
type builtin struct {
	name   string
	usage  string
	lesson bool // whether it requires a lesson
	play   bool // whether it requires a cluster
	do     func(t *repl, rest string)
}

// builtins returns all built-ins in the order of the help. It is a function to avoid an initialization cycle with help.
func builtins() []builtin { return slices.Concat(lessonBuiltins(), menuBuiltins(), clusterBuiltins()) }

// lessonBuiltins returns the built-ins that control a lesson.
func lessonBuiltins() []builtin {
	return []builtin{
		{name: "continue", usage: "continue", lesson: true, do: (*repl).next},
		{name: "answer", usage: "answer TEXT", lesson: true, do: (*repl).answer},
		{name: "hint", usage: "hint", lesson: true, do: (*repl).hint},
		{name: "show", usage: "show", lesson: true, do: (*repl).show},
		{name: "replay", usage: "replay", lesson: true, do: (*repl).replay},
		{name: "earlier", usage: "earlier", lesson: true, do: (*repl).earlier},
		{
			name: "read", usage: "read", lesson: true, do: func(t *repl, _ string) { t.printStep() },
		},
	}
}

// menuBuiltins returns the built-ins that open something or quit.
func menuBuiltins() []builtin {
	return []builtin{
		{
			name: "list", usage: "list", do: func(t *repl, _ string) { t.listLessons() },
		},
		{name: "lesson", usage: "lesson [ID]", do: (*repl).openLesson},
		{name: "exercise", usage: "exercise [vote|append|leader]", do: (*repl).openExercises},
		{name: "play", usage: "play", do: (*repl).sandbox},
		{
			name: "menu", usage: "menu", do: func(t *repl, _ string) { t.printError(t.leave()); t.menu() },
		},
		{
			name: "quit", usage: "quit", do: func(t *repl, _ string) { t.done = true },
		},
	}
}

// clusterBuiltins returns the built-ins that inspect the cluster.
func clusterBuiltins() []builtin {
	return []builtin{
		{
			name: "status", usage: "status", play: true, do: func(t *repl, _ string) { t.status() },
		},
		{
			name: "mend", usage: "mend", play: true, do: func(t *repl, _ string) { t.repair() },
		},
		{name: "faults", usage: "faults [PART]", play: true, do: (*repl).faultMenu},
		{name: "messages", usage: "messages", play: true, do: (*repl).messages},
		{name: "log", usage: "log [MEMBER]", play: true, do: (*repl).log},
		{
			name: "files", usage: "files [MEMBER]", play: true, do: func(t *repl, rest string) { t.look("disk " + rest) },
		},
		{
			name: "leases", usage: "leases [MEMBER]", play: true, do: func(t *repl, rest string) { t.look("leases " + rest) },
		},
		{name: "look", usage: "look [VIEW] [MEMBER]", play: true, do: (*repl).look},
		{
			name: "locks", usage: "locks", play: true, do: func(t *repl, _ string) { t.look("locks") },
		},
		{
			name: "store", usage: "store [MEMBER]", play: true, do: func(t *repl, rest string) { t.look("keys " + rest) },
		},
		{name: "rules", usage: "rules", play: true, do: (*repl).allRules},
		{name: "marks", usage: "marks", play: true, do: (*repl).marks},
		{name: "why", usage: "why [MEMBER | @EVENT | not [MEMBER]]", play: true, do: (*repl).why},
		{name: "detail", usage: "detail [story|protocol|bytes]", play: true, do: (*repl).setDetail},
	}
}

// runBuiltin runs the named built-in and reports whether it is available.
func (t *repl) runBuiltin(name, rest string) bool {
	switch name {
	case "q", "exit":
		name = "quit"
	case "?":
		name = "help"
	}
	switch name {
	case "help":
		return t.help(rest)
	case "glossary":
		return t.glossary(rest)
	}
	for _, w := range builtins() {
		if w.name == name && (!w.lesson || t.lesson != nil) && (!w.play || t.s != nil) {
			w.do(t, rest)
			return true
		}
	}
	return false
}

// menu prints the welcome message.
func (t *repl) menu() {
	t.say("plain.welcome")
	t.say("plain.begin")
	if !t.opt.Prompt { // input may be a pipe
		t.say("plain.from-shell")
	}
}

// sandbox starts free play.
func (t *repl) sandbox(rest string) {
	if rest != "" {
		t.fail("plain.play-alone")
		return
	}
	s, err := session.New(t.opt.Config, t.opt.Sessions)
	if err != nil {
		t.printError(err)
		return
	}
	t.printError(t.leave())
	t.attach(s, true)
	t.open()
}

// open describes the initial state of a run and suggests what to type.
func (t *repl) open() {
	v := t.s.View()
	t.say("plain.cluster", "n", len(v.Members))
	t.reportDeviation()
	m := t.reader.SteadyState(t.instant())
	if l := v.Leader(); l != nil && m.Kind != explain.Leading {
		t.say("plain.leads", "who", i18n.Member(l.ID))
	}
	t.reportState(&m)
	if !t.reportRecent() {
		t.advise()
	}
}

// listLessons lists the course.
func (t *repl) listLessons() {
	for _, chapter := range lessons.Course() {
		t.print(chapter.Title.In(t.opt.Lang))
		for _, l := range chapter.Lessons {
			state := ""
			if t.opt.Progress.Lessons[l.ID].Done {
				state = t.text("plain.lesson-done")
			}
			t.say("plain.lesson-line", "lesson", l.ID, "title", l.Title.In(t.opt.Lang), "minutes", l.Minutes, "state", state)
		}
	}
}
