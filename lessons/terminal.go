package lessons

import (
	"regexp"
	"slices"
	"strings"

	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// A lesson with "ports: loopback" is played from another terminal, with the real etcdctl. What the learner is told to
// type there are lines of the solution, so Verify has played them. The ports are the screen's: without them the same
// lines are typed at the prompt.

// etcdctl begins a line for the other terminal.
const etcdctl = "etcdctl "

// ShellLines are what the learner is told to type in a step: the first for the first line of its goal, and so on.
func (l *Lesson) ShellLines(s *Step) []Line {
	if !l.Ports || s.Do.Empty() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(s.Solution), func(l Line) bool { return !strings.HasPrefix(l.Text, etcdctl) })
}

// shellLine is the one that is to be typed now, or "".
func (p *Player) shellLine(step *Step, run *stepRun) string {
	lines, missing := p.lesson.ShellLines(step), slices.Index(run.conditions, false)
	if run.met || run.waits(step) || run.failure.Failed() || missing < 0 || missing >= len(lines) {
		return ""
	}
	return lines[missing].Text
}

// longestShellLine leaves room for an address in a row of 80 cells.
const longestShellLine = 46

var (
	// plainWords mean the same to every shell: they start nothing else, and name no computer by its port.
	plainWords = regexp.MustCompile(`^[a-zA-Z0-9 =/._-]+$`)
	// leadsAway finds what makes etcdctl ask another cluster, or start a program.
	leadsAway = regexp.MustCompile(` (--endpoints|--discovery|-d|-- |lock )`)
	// ownFile is a snapshot that takes the place of none of the learner's settings or documents.
	ownFile = regexp.MustCompile(`^etcdctl snapshot save [a-z0-9-]+\.db$`)
)

// shell checks the lines that a learner copies into a shell: the lesson may come from a stranger.
func (c *compiler) shell(s *Step) {
	lines := c.lesson.ShellLines(s)
	for _, l := range lines {
		saves := strings.Contains(l.Text, " snapshot ")
		switch {
		case !plainWords.MatchString(l.Text), leadsAway.MatchString(l.Text), saves && !ownFile.MatchString(l.Text):
			c.problem(l.At, i18n.Text("fix.shell-line"))
		case len(l.Text) > longestShellLine:
			c.problem(l.At, i18n.Text("fix.shell-long"), "n", len(l.Text), "of", longestShellLine)
		}
	}
	if n := len(s.Goal.Conditions); len(lines) > 0 && len(lines) != n {
		c.problem(s.Goal.At, i18n.Text("fix.shell-goal"), "n", n, "of", len(lines))
	}
}

// BeforeJump lets f hear of the session in which the lesson is about to go back, or to play commands of its own. Real
// programs can follow neither: their connections must break first.
func (p *Player) BeforeJump(f func(*session.Session)) { p.beforeJump = f }

func (p *Player) jump() {
	if p.beforeJump != nil {
		p.beforeJump(p.Session())
	}
}

// leaveStep goes to where the next step begins. What etcdctl has done since the goal was reached stays done.
func (p *Player) leaveStep(run *stepRun) error {
	s := p.Session()
	switch {
	case !p.lesson.Ports || !p.shares(run.metAt):
		return p.travel(run.metAt)
	case s.Pos() < s.End():
		return s.Seek(s.End())
	}
	return nil
}

// mayUndo says whether the learner has given a command in this step. The request of a real program is none: undo
// would pass it by, and take back a command of the lesson.
func (p *Player) mayUndo(run *stepRun) bool {
	if !p.lesson.Ports {
		return p.commands() > run.commands
	}
	e := p.Session().LastUserCommand()
	return e != nil && e.ID > run.start.event
}
