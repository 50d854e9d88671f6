package twin

import (
	"slices"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
)

// undo is a command, and the name of the call for a twin that Parse makes of it.
const undo = "undo"

// Parse reads a line for a session that has the twin t, or nil. What only the right side is given is about the members
// and the leader there; and undo is a call for the twin when that was given last.
func Parse(t *Twin, s *session.Session, line string) (*command.Call, error) {
	v := s.View()
	if t == nil {
		return command.Parse(line, len(v.Members), v.LeaderID())
	}
	if err := t.Follow(); err != nil {
		return nil, err
	}
	forRight := t.Takes(line)
	if forRight {
		v = t.right.View()
	}
	c, err := command.Parse(line, len(v.Members), v.LeaderID())
	if err == nil && forRight && c.Action == command.Undo {
		c.Action, c.Name = command.Twin, undo
	}
	return c, err
}

// Takes says whether a line is for the twin t, or nil, and not for its session: the command twin, and undo where the
// right side alone was given something last.
func (t *Twin) Takes(line string) bool {
	name := command.SpecOf(line).Name
	return name == "twin" || name == undo && t != nil && t.newest() >= 0
}

// GiveRight gives a command to the right side only, at the present moment; Follow carries it out. What it was given for
// later stays behind it.
func (t *Twin) GiveRight(c control.Command) {
	(&command.Call{Command: &c}).Resolve(t.left.Config().Timing.Tick)
	pos := t.left.Pos()
	o := order{command: &c, after: pos, at: t.left.Now(), last: t.left.Event(pos), alone: true}
	i := slices.IndexFunc(t.alone, func(o order) bool { return !t.due(&o) })
	if i < 0 {
		i = len(t.alone)
	}
	t.alone = slices.Insert(t.alone, i, o)
}

// refuses says whether the right side refused an order: then it changed nothing.
func (t *Twin) refuses(o *order) bool {
	return slices.ContainsFunc(t.given, func(g given) bool { return g.command == o.command && g.refused != nil })
}

// newest is the place of the last order that the right side alone was given by now, or -1: there is none, or the left
// side was given something since.
func (t *Twin) newest() int {
	both := t.left.CommandEvents()
	for i := len(t.alone) - 1; i >= 0; i-- {
		if o := &t.alone[i]; t.due(o) && !t.refuses(o) {
			if len(both) > 0 && o.before(both[len(both)-1]) {
				return -1
			}
			return i
		}
	}
	return -1
}

// undo takes back the newest order of the right side alone. As after any undo, the present is the moment before it. A
// twin that does nothing otherwise any more ends.
func (t *Twin) undo() (*Twin, error) {
	i := t.newest()
	o := t.alone[i]
	if err := t.backTo(&o); err != nil {
		return t, err
	}
	t.alone = slices.Delete(t.alone, i, i+1)
	if t.change.Kind == "" && len(t.Difference().Commands) == 0 {
		return nil, t.Close()
	}
	return t, t.Follow()
}

// backTo leads both sides to the moment of an order.
func (t *Twin) backTo(o *order) error {
	if o.last != nil && o.last.At == o.at && t.left.Event(o.after) == o.last {
		return t.left.Seek(o.after) // more may have happened at that very time
	}
	return t.left.SeekTime(o.at)
}

// Difference is what the right side does otherwise.
type Difference struct {
	config.Change
	Commands []string // that it alone was given, as lines
}

// Difference is what the right side does otherwise.
func (t *Twin) Difference() *Difference {
	d := &Difference{Change: t.change}
	for i := range t.alone {
		if o := &t.alone[i]; !t.refuses(o) {
			d.Commands = append(d.Commands, o.command.Text)
		}
	}
	return d
}

// Orders names the commands in one short line. Of many, it names the first and the last.
func (d *Difference) Orders() string {
	if n := len(d.Commands); n > 2 {
		return d.Commands[0] + " + … + " + d.Commands[n-1]
	}
	return strings.Join(d.Commands, " + ")
}
