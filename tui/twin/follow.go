package twin

import (
	"errors"
	"reflect"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
)

// order is a command and its place in the history of the left side.
type order struct {
	command *control.Command
	after   uint64 // the last event before it
	at      clock.Time
	last    *event.Event // of an order for the right side alone: that event
	alone   bool         // it is for the right side alone, and about its members
}

// before says whether an order comes before an event of the left side.
func (o *order) before(e *event.Event) bool { return o.at < e.At || o.at == e.At && o.after < e.ID }

// given is an order that reached the right side.
type given struct {
	order
	from, to uint64 // where that side stood before and after it
	refused  error
}

// seen is the moment of the left side to which the right one was brought.
type seen struct {
	event *event.Event
	at    clock.Time
	alone int
}

// Follow brings the right side to the present moment of the left one. It costs nothing where nothing has changed.
func (t *Twin) Follow() error {
	if !reflect.DeepEqual(t.left.Config(), t.base) { // it is another cluster
		t.alone = nil
		return errors.Join(t.Close(), t.begin())
	}
	now := seen{t.left.Event(t.left.Pos()), t.left.Now(), len(t.alone)}
	if t.seen == now && now.event != nil {
		return nil
	}
	orders := t.orders()
	n := 0
	for n < min(len(orders), len(t.given)) && t.given[n].command == orders[n].command {
		n++
	}
	if n < len(t.given) && (n < len(orders) || t.given[n].at <= now.at) {
		if err := t.takeBack(n); err != nil {
			return err
		}
	}
	for ; n < len(orders); n++ {
		if err := t.give(orders[n]); err != nil {
			return err
		}
	}
	t.seen = now
	return t.goTo(t.left.Pos(), now.at, t.after(n))
}

// orders lists what the right side must have been given by now.
func (t *Twin) orders() (out []order) {
	alone := t.alone
	for _, e := range t.left.CommandEvents() {
		for len(alone) > 0 && alone[0].before(e) {
			out, alone = append(out, alone[0]), alone[1:]
		}
		if !t.skips(e) {
			out = append(out, order{command: e.Command(), after: e.ID - 1, at: e.At})
		}
	}
	for _, o := range alone {
		if t.due(&o) {
			out = append(out, o)
		}
	}
	return out
}

// due says whether the right side must have been given an order of its own by now.
func (t *Twin) due(o *order) bool {
	now := t.left.Now()
	return o.at < now || o.at == now && o.after <= t.left.Pos()
}

// after is where the right side stood after its n-th command.
func (t *Twin) after(n int) uint64 {
	if n == 0 {
		return 0
	}
	return t.given[n-1].to
}

// takeBack lets the right side forget its commands from the n-th on.
func (t *Twin) takeBack(n int) error {
	if err := t.right.Seek(t.given[n].from); err != nil {
		return err
	}
	t.given = t.given[:n]
	return t.forget()
}

// forget drops what the right side has recorded behind its present. A branch would keep it.
func (t *Twin) forget() error {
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

// give lets the right side carry out a command where the left one did.
func (t *Twin) give(o order) error {
	after := o.after
	if o.last != nil && t.left.Event(after) != o.last { // that was in another history
		after = 0
	}
	if err := t.goTo(after, o.at, t.after(len(t.given))); err != nil {
		return err
	}
	if err := t.forget(); err != nil {
		return err
	}
	g := given{order: o, from: t.right.Pos()}
	c := *o.command
	if !o.alone {
		c = t.fit(c)
	}
	var why *errdefs.CommandError
	if err := t.right.Do(c); errors.As(err, &why) {
		g.refused = why
	} else if err != nil {
		return err
	}
	g.to = t.right.Pos()
	t.given = append(t.given, g)
	return nil
}

// goTo brings the right side to the moment of an event of the left one, or to the time shown there. It goes no further
// back than behind its last command, after base.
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

// since is how many events of the left side at a time happened up to event id, since the last command. Several members
// act at the same time: without a difference the right side must stand between the same two of them. 0 is all.
func (t *Twin) since(id uint64, at clock.Time) (n int) {
	for ; id > 0; id-- {
		e := t.left.Event(id)
		if e == nil || e.At < at || e.Kind == event.UserCommand && !t.skips(e) {
			return n
		}
		n++
	}
	return n
}
