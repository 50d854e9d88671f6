package twin

import (
	"errors"
	"reflect"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain/whatif"
)

// timedCommand is a command with its position in the history of the left side.
type timedCommand struct {
	command   *control.Command
	after     uint64 // ID of the preceding event
	at        clock.Time
	last      *event.Event // the preceding event; set only if rightOnly
	rightOnly bool         // whether it is for the right side only, and names that side's members
}

// before reports whether the command precedes the left side's event e.
func (o *timedCommand) before(e *event.Event) bool {
	return o.at < e.At || o.at == e.At && o.after < e.ID
}

// issuedCommand is a command that has been issued to the right side.
type issuedCommand struct {
	timedCommand
	from, to uint64 // position of the right side before and after the command
	err      error
}

// syncPoint identifies the state of the left side to which the right side was last synchronized.
type syncPoint struct {
	event     *event.Event
	at        clock.Time
	rightOnly int
}

// Follow synchronizes the right side with the current position of the left side. It is cheap if nothing has changed.
func (t *Twin) Follow() error {
	if !reflect.DeepEqual(t.left.Config(), t.base) { // the cluster was replaced
		t.rightOnly = nil
		return errors.Join(t.Close(), t.begin())
	}
	now := syncPoint{t.left.Event(t.left.Pos()), t.left.Now(), len(t.rightOnly)}
	if t.synced == now && now.event != nil {
		return nil
	}
	commands := t.dueCommands()
	n := 0
	for n < min(len(commands), len(t.issued)) && t.issued[n].command == commands[n].command {
		n++
	}
	if n < len(t.issued) && (n < len(commands) || t.issued[n].at <= now.at) {
		if err := t.rollBack(n); err != nil {
			return err
		}
	}
	for ; n < len(commands); n++ {
		if err := t.issue(commands[n]); err != nil {
			return err
		}
	}
	t.synced = now
	return t.goTo(t.left.Pos(), now.at, t.after(n))
}

// dueCommands returns the commands that the right side should have received by now, in order.
func (t *Twin) dueCommands() (out []timedCommand) {
	alone := t.rightOnly
	commands := t.left.CommandEvents
	if len(t.omitted) > 0 {
		commands = func() []*event.Event { return whatif.Commands(t.left) }
	}
	for _, e := range commands() {
		for len(alone) > 0 && alone[0].before(e) {
			out, alone = append(out, alone[0]), alone[1:]
		}
		if !t.skips(e) {
			out = append(out, timedCommand{command: e.Command(), after: e.ID - 1, at: e.At})
		}
	}
	for _, o := range alone {
		if t.due(&o) {
			out = append(out, o)
		}
	}
	return out
}

// due reports whether the right-only command o is at or before the current position.
func (t *Twin) due(o *timedCommand) bool {
	now := t.left.Now()
	return o.at < now || o.at == now && o.after <= t.left.Pos()
}

// after returns the position of the right side after its first n commands.
func (t *Twin) after(n int) uint64 {
	if n == 0 {
		return 0
	}
	return t.issued[n-1].to
}

// rollBack removes the right side's commands from index n onward.
func (t *Twin) rollBack(n int) error {
	if err := t.right.Seek(t.issued[n].from); err != nil {
		return err
	}
	t.issued = t.issued[:n]
	return t.discardFuture()
}

// discardFuture drops the right side's history after its current position, which would otherwise be kept as a branch.
func (t *Twin) discardFuture() error {
	if t.right.Pos() == t.right.End() {
		return nil
	}
	now, err := t.right.Clone()
	if err != nil {
		return err
	}
	old := t.right
	t.right = now
	return old.Close()
}

// issue runs a command on the right side at the same point as on the left.
func (t *Twin) issue(o timedCommand) error {
	after := o.after
	if o.last != nil && t.left.Event(after) != o.last { // the event belongs to another branch
		after = 0
	}
	if err := t.goTo(after, o.at, t.after(len(t.issued))); err != nil {
		return err
	}
	if err := t.discardFuture(); err != nil {
		return err
	}
	g := issuedCommand{timedCommand: o, from: t.right.Pos()}
	if c, ok := t.adapt(&o); ok {
		var why *errdefs.CommandError
		if err := t.right.Do(c); errors.As(err, &why) {
			g.err = why
		} else if err != nil {
			return err
		}
	}
	g.to = t.right.Pos()
	t.issued = append(t.issued, g)
	return nil
}

// adapt returns the command that the right side gets for o, or false if it gets none.
func (t *Twin) adapt(o *timedCommand) (control.Command, bool) {
	switch {
	case o.rightOnly:
		return *o.command, true
	case slices.Contains(t.omitted, o.command):
		return control.Command{}, false
	case len(t.omitted) > 0:
		return whatif.Adapt(t.left, t.left.Event(o.after+1), t.right.View)
	}
	return t.fit(*o.command), true
}

// goTo moves the right side to the position that corresponds to the left side's event id and virtual time at. It never
// seeks to before base, which is the right side's position after its latest command.
func (t *Twin) goTo(id uint64, at clock.Time, base uint64) error {
	r, events := t.right, t.since(id, at)
	if events == 0 && r.Pos() == base && r.Now() == at {
		return nil
	}
	var err error
	if r.Now() < at {
		err = r.CatchUp(at - 1)
	} else {
		err = r.SeekTime(at - 1)
	}
	if err == nil && r.Pos() < base {
		err = r.Seek(base)
	}
	switch {
	case errors.Is(err, errdefs.Aborted):
		return &errdefs.CommandError{Reason: errdefs.TwinTooLong}
	case err == nil && events > 0:
		_, err = r.RunToEvent(r.Pos()+uint64(events), at, 0)
	case err == nil && r.Now() < at:
		_, err = r.RunTo(at, 0)
	}
	return err
}

// since returns the number of events that the left side ran at the virtual time at, after its latest command and up to
// event id. Several events can share a timestamp, so goTo needs this count to stop the right side after the same event.
// A result of 0 makes goTo run all events at that time.
func (t *Twin) since(id uint64, at clock.Time) (n int) {
	for ; id > 0; id-- {
		e := t.left.Event(id)
		if e == nil || e.At < at || e.IsInput() && !t.skips(e) || len(t.omitted) > 0 && session.IsChaosEvent(e) {
			return n
		}
		n++
	}
	return n
}
