package twin

import (
	"slices"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
	"etcdscope/mvcc/auth"
)

// undo is the name of the undo command. Parse also uses it to name the twin call that undoes a right-only command.
const undo = "undo"

// Parse parses a command line for the session s and its twin t, which may be nil. A right-only command is resolved
// against the members and leader of the right side. If the latest command was right-only, undo is converted to a twin
// call.
func Parse(t *Twin, s *session.Session, line string) (*command.Call, error) {
	v := s.View()
	if t == nil {
		return command.Parse(line, len(v.Members), v.LeaderID())
	}
	if err := t.Follow(); err != nil {
		return nil, err
	}
	forRight := t.Handles(line)
	if forRight {
		v = t.right.View()
	}
	c, err := command.Parse(line, len(v.Members), v.LeaderID())
	if err == nil && forRight && c.Action == command.Undo {
		c.Action, c.Name = command.Twin, undo
	}
	return c, err
}

// Handles reports whether line is for the twin rather than its session: the twin command, or undo after a right-only
// command. t may be nil.
func (t *Twin) Handles(line string) bool {
	name := command.SpecOf(line).Name
	return name == "twin" || name == undo && t != nil && t.latestRightOnly() >= 0
}

// AddRightCommand schedules c for the right side only, at the current position and before any right-only commands at
// later positions. Follow executes it.
func (t *Twin) AddRightCommand(c control.Command) {
	(&command.Call{Command: &c}).Resolve(t.left.Tick())
	pos := t.left.Pos()
	o := timedCommand{command: &c, after: pos, at: t.left.Now(), last: t.left.Event(pos), rightOnly: true}
	i := slices.IndexFunc(t.rightOnly, func(o timedCommand) bool { return !t.due(&o) })
	if i < 0 {
		i = len(t.rightOnly)
	}
	t.rightOnly = slices.Insert(t.rightOnly, i, o)
}

// rejected reports whether the right side rejected o, which then had no effect.
func (t *Twin) rejected(o *timedCommand) bool {
	return slices.ContainsFunc(t.issued, func(g issuedCommand) bool { return g.command == o.command && g.err != nil })
}

// latestRightOnly returns the index of the latest right-only command that is in effect, or -1 if there is none or a
// command for both sides followed it.
func (t *Twin) latestRightOnly() int {
	both := t.left.CommandEvents()
	for i := len(t.rightOnly) - 1; i >= 0; i-- {
		if o := &t.rightOnly[i]; t.due(o) && !t.rejected(o) {
			if len(both) > 0 && o.before(both[len(both)-1]) {
				return -1
			}
			return i
		}
	}
	return -1
}

// undo removes the latest right-only command and, like any undo, seeks to just before it. If no difference remains, it
// closes the twin and returns nil.
func (t *Twin) undo() (*Twin, error) {
	i := t.latestRightOnly()
	o := t.rightOnly[i]
	if err := t.backTo(&o); err != nil {
		return t, err
	}
	t.rightOnly = slices.Delete(t.rightOnly, i, i+1)
	if t.change.Kind == "" && len(t.omitted) == 0 && len(t.Difference().Commands) == 0 {
		return nil, t.Close()
	}
	return t, t.Follow()
}

// backTo seeks the left side to the position of o.
func (t *Twin) backTo(o *timedCommand) error {
	if o.last != nil && o.last.At == o.at && t.left.Event(o.after) == o.last {
		return t.left.Seek(o.after) // by event, because several may share the timestamp
	}
	return t.left.SeekTime(o.at)
}

// Difference describes how the right side differs from the left.
type Difference struct {
	config.Change
	Commands []string // text of the right-only commands
	Omitted  []string // text of the commands that the right side does not get
}

// Difference returns how the right side differs from the left.
func (t *Twin) Difference() *Difference {
	d := &Difference{Change: t.change}
	for _, c := range t.omitted {
		d.Omitted = append(d.Omitted, c.Text)
	}
	for i := range t.rightOnly {
		if o := &t.rightOnly[i]; !t.rejected(o) {
			d.Commands = append(d.Commands, auth.Redact(o.command.Text))
		}
	}
	return d
}

// CommandSummary lists the right-only commands on one line. If there are more than two, it gives only the first and the
// last.
func (d *Difference) CommandSummary() string {
	if n := len(d.Commands); n > 2 {
		return d.Commands[0] + " + … + " + d.Commands[n-1]
	}
	return strings.Join(d.Commands, " + ")
}
