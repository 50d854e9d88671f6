package lessonpage

import (
	"etcdscope/lessons"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// Shell is the etcdctl command that a lesson expects next.
type Shell struct {
	Line      string // command line, or "" if the lesson expects none
	Listening bool   // whether the cluster listens on ports, so that the command can be typed in another terminal
}

// where returns the instruction for where to type the command.
func (m Style) where() string {
	if m.Shell.Listening {
		return m.text("lesson-page.type-there")
	}
	return m.text("lesson-page.type-here")
}

// ShellRows is the number of rows that DrawShell uses.
const ShellRows = 2

// DrawShell draws the command at the bottom of r and returns the space above. The command has its own row so that it
// can be copied, and an open prompt covers only the row below it.
func DrawShell(f *frame.Frame, r frame.Rect, m Style) frame.Rect {
	rest, rows := r.SplitBottom(ShellRows)
	if m.Shell.Line == "" {
		return rest
	}
	rows = rows.Inset(2, 0)
	f.TextIn(rows.Row(0), frame.Left, m.Theme.Key, m.Shell.Line)
	if !m.NoKeys {
		f.TextIn(rows.Row(1), frame.Left, m.Theme.Text, m.where())
	}
	return rest
}

// shell adds the note on installing etcdctl or, if the page is rendered outside the frame, the command itself.
func (n *Page) shell(v *lessons.PlayerView) {
	switch {
	case n.Shell.Line == "":
	case n.Detached:
		n.add(rankEssential, screentext.Strong, "`"+n.Shell.Line+"`")
		n.add(rankEssential, screentext.Plain, n.where())
	case n.Shell.Listening && v.Step == 1 && v.CommandsUsed == 0:
		n.add(rankQuestion, screentext.Faint, n.text("lesson-page.get-etcdctl"))
	}
}
