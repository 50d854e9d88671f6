package lessons

import (
	"regexp"
	"slices"
	"strings"

	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// A lesson with "ports: loopback" is played with the real etcdctl in another terminal. The commands shown to the
// learner come from the solution, so Verify has tested them. The UI opens the ports; without them, the same commands
// can be typed at its prompt.

// etcdctl is the prefix of commands meant for the other terminal.
const etcdctl = "etcdctl "

// ShellLines returns the etcdctl commands that the learner types in a step, one for each goal condition.
func (l *Lesson) ShellLines(s *Step) []Line {
	if !l.UsesEtcdctl || s.Do.Empty() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.Solution), func(l Line) bool { return !strings.HasPrefix(l.Text, etcdctl) })
}

// shellLine returns the command to type next, or "".
func (p *Player) shellLine(step *Step, run *stepRun) string {
	lines, missing := p.lesson.ShellLines(step), slices.Index(run.conditions, false)
	if run.met || run.waits(step) || run.failure.Failed() || missing < 0 || missing >= len(lines) {
		return ""
	}
	return lines[missing].Text
}

// longestShellLine leaves space for an endpoint address in an 80-column line.
const longestShellLine = 46

var (
	// shellSafe matches text without shell metacharacters or host:port addresses.
	shellSafe = regexp.MustCompile(`^[a-zA-Z0-9 =/._-]+$`)
	// unsafeArgs matches arguments that make etcdctl contact another cluster or start a program.
	unsafeArgs = regexp.MustCompile(` (--endpoints|--discovery|-d|-- |lock )`)
	// snapshotSave matches a snapshot command that can only write a .db file in the current directory.
	snapshotSave = regexp.MustCompile(`^etcdctl snapshot save [a-z0-9-]+\.db$`)
)

// shell checks that the lines a learner copies into a shell are safe, since lessons are untrusted.
func (c *compiler) shell(s *Step) {
	lines := c.lesson.ShellLines(s)
	for _, l := range lines {
		saves := strings.Contains(l.Text, " snapshot ")
		switch {
		case !shellSafe.MatchString(l.Text), unsafeArgs.MatchString(l.Text), saves && !snapshotSave.MatchString(l.Text):
			c.problem(l.LineNumber, i18n.Text("fix.shell-line"))
		case len(l.Text) > longestShellLine:
			c.problem(l.LineNumber, i18n.Text("fix.shell-long"), "n", len(l.Text), "of", longestShellLine)
		}
	}
	if n := len(s.Goal.Conditions); len(lines) > 0 && len(lines) != n {
		c.problem(s.Goal.LineNumber, i18n.Text("fix.shell-goal"), "n", n, "of", len(lines))
	}
}

// BeforeJump registers f to be called before the lesson rewinds a session or runs its own commands in it. Either would
// confuse connected external clients, so f must close their connections.
func (p *Player) BeforeJump(f func(*session.Session)) { p.beforeJump = f }

func (p *Player) jump() {
	if p.beforeJump != nil {
		p.beforeJump(p.Session())
	}
}

// leaveStep moves the session to the position at which the next step starts. Requests that etcdctl made after the goal
// was reached are kept.
func (p *Player) leaveStep(run *stepRun) error {
	s := p.Session()
	switch {
	case !p.lesson.UsesEtcdctl || !p.shares(run.metAt):
		return p.travel(run.metAt)
	case s.Pos() < s.End():
		return s.Seek(s.End())
	}
	return nil
}

// mayUndo reports whether the learner has issued a command in this step. Requests from external clients do not count,
// because undo would skip them and revert one of the lesson's own commands.
func (p *Player) mayUndo(run *stepRun) bool {
	if !p.lesson.UsesEtcdctl {
		return p.commands() > run.commands
	}
	e := p.Session().LastUserCommand()
	return e != nil && e.ID > run.start.event
}
