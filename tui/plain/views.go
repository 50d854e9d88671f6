package plain

import (
	"slices"
	"strings"
	"unicode"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/suggest"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
	"etcdscope/tui/view/views"
)

// look prints a text description of the named view, limited to one member if rest names one too. Without an argument it
// lists the views.
func (t *repl) look(rest string) {
	name, member, _ := strings.Cut(rest, " ")
	switch near := suggest.Word(name, cue.Views()); {
	case cue.IsScreen(name):
		t.describe(name, strings.TrimSpace(member))
	case near != "":
		t.fail("plain.no-such-pane", "name", name, "near", near)
	default:
		t.say("plain.panes", "list", strings.Join(cue.Views(), t.text("word.list-comma")))
	}
}

// describe prints a text description of a view, unless that would reveal the answer to a lesson's open question.
func (t *repl) describe(name, member string) {
	covers := func(covered string) bool { return cue.ViewOf(covered) == cue.ViewOf(name) }
	if t.lesson != nil && slices.ContainsFunc(t.lesson.View().Hidden, covers) {
		t.printError(lessons.ErrUnanswered)
		return
	}
	s := t.s
	in := &view.Input{
		Instant: explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event, Paused: true},
		End:     s.End(), Oldest: s.Oldest(), Theme: &describeTheme, Lang: t.opt.Lang, LargeLogs: name == cue.Logs,
		Auth: name == cue.Auth,
	}
	if in.Selection.Member = t.selected; member != "" {
		m := t.findMember(member)
		if m == nil {
			return
		}
		in.Selection.Member = m.ID
	}
	if in.Selection.Member != raft.None {
		in.Selection.Kind = view.Member
	}
	in.UpdateSituation(new(explain.Reader))
	t.printLines(describeView(name, in))
}

// describeView describes the view with the given name or alias. An alias may name a part of its view.
func describeView(name string, in *view.Input) []string {
	v := views.Named(cue.ViewOf(name))
	if parts, ok := v.(view.SectionDescriber); ok {
		if lines, ok := parts.DescribeSection(name, in); ok {
			return lines
		}
	}
	return v.Describe(in)
}

// printSpeakable prints line without the symbols that cannot be spoken, and reports whether anything was left.
func (t *repl) printSpeakable(line string) bool {
	line = stripSymbols(i18n.ForScreenReader(line))
	if line != "" {
		t.print(line)
	}
	return line != ""
}

// firstLines is the number of log entries that a text description includes.
const firstLines = 8

// printLines prints the output of a command with printSpeakable.
func (t *repl) printLines(lines []string) {
	for _, line := range lines {
		t.printSpeakable(line)
	}
	t.spoke = true
}

// describeTheme is the theme for describing views.
var describeTheme = theme.Theme{Glyph: theme.Unicode()}

// stripSymbols removes the symbols that mean nothing when read aloud.
func stripSymbols(line string) string {
	return strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		if r > unicode.MaxLatin1 && (unicode.IsSymbol(r) || theme.ASCIIFallbacks()[r] != 0 && r != '…') {
			return ' '
		}
		return r
	}, line)), " ")
}
