package sequence

import (
	"maps"
	"math"
	"slices"
	"sort"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/tui/view"
)

// checkpointInterval is the number of events between checkpoints. It bounds how many events before the fork point are
// reread after a branch switch.
const checkpointInterval = 4096

// diagram holds the rows for the whole recorded history, and reads new events incrementally.
type diagram struct {
	builder
	checkpoints []checkpoint // ascending; the last one is where reading stopped
	oldest      uint64       // ID of the last discarded event when the rows were last pruned
}

// checkpoint is a position in the history from which the diagram can resume converting events into rows.
type checkpoint struct {
	last     event.Event // copy of the last event read, to detect that the history was replaced
	rows     int
	progress progress
}

// valid reports whether the checkpoint is part of the input's history.
func (c *checkpoint) valid(in *view.Input) bool {
	e, was := eventAt(in, c.last.ID), &c.last
	return e != nil && e.At == was.At && e.Kind == was.Kind && e.Member == was.Member && e.Causes == was.Causes &&
		e.Msg == was.Msg && e.Payload == was.Payload && e.Roles == was.Roles && e == c.progress.previous
}

// eventAt returns the recorded event with the given ID, or nil.
func eventAt(in *view.Input, id uint64) *event.Event {
	if in.Event == nil || id <= in.Oldest || id > max(in.End, in.Pos) {
		return nil
	}
	return in.Event(id)
}

// sync brings the rows up to date with the history.
func (d *diagram) sync(in *view.Input) { d.advance(in, math.MaxUint64) }

// advance converts at most n more events of the history into rows.
func (d *diagram) advance(in *view.Input, n uint64) {
	d.discard(in.Oldest)
	for id := d.resume(in); n > 0; id, n = id+1, n-1 {
		e := eventAt(in, id)
		if e == nil {
			break
		}
		d.read(in, e)
		if id%checkpointInterval == 0 {
			d.checkpoint()
		}
	}
	if d.previous != nil && d.previous.ID%checkpointInterval != 0 {
		d.checkpoint()
	}
	if d.previous != nil && d.previous.ID > d.idle.after {
		d.rows = append(d.rows, d.idleRow())
	}
}

func (d *diagram) checkpoint() {
	d.checkpoints = append(d.checkpoints, checkpoint{*d.previous, len(d.rows), d.progress})
}

// resume goes back to the latest valid checkpoint and returns the ID of the next event to read.
func (d *diagram) resume(in *view.Input) uint64 {
	for n := len(d.checkpoints); n > 0; n-- {
		c := &d.checkpoints[n-1]
		if !c.valid(in) {
			continue
		}
		if c.last.ID%checkpointInterval != 0 {
			n--
		}
		d.checkpoints, d.rows, d.progress = d.checkpoints[:n], d.rows[:c.rows], c.progress
		return c.last.ID + 1
	}
	d.builder = builder{all: d.all, ends: index{}, commands: index{}, arrivals: index{}}
	d.checkpoints, d.idle.after = nil, in.Oldest
	return in.Oldest + 1
}

// discard drops the rows and checkpoints for events up to oldest.
func (d *diagram) discard(oldest uint64) {
	if oldest == d.oldest {
		return
	}
	if oldest < d.oldest { // the input belongs to a different run
		d.checkpoints = nil
	}
	d.oldest = oldest
	gone := d.search(oldest + 1)
	d.rows = slices.Delete(d.rows, 0, gone)
	d.checkpoints = slices.DeleteFunc(d.checkpoints, func(c checkpoint) bool {
		return c.last.ID <= oldest || c.rows < gone
	})
	for i := range d.checkpoints {
		d.checkpoints[i].rows -= gone
	}
	for _, m := range []index{d.ends, d.commands, d.arrivals} {
		maps.DeleteFunc(m, func(_, id uint64) bool { return id <= oldest })
	}
}

// search returns the index of the first row whose event is id or later.
func (d *diagram) search(id uint64) int {
	return sort.Search(len(d.rows), func(i int) bool { return d.rows[i].id >= id })
}

// currentRow returns the index of the last row that starts at or before event pos, or -1.
func (d *diagram) currentRow(pos uint64) int {
	next := d.search(pos + 1)
	if next < len(d.rows) && d.rows[next].kind == idleRow && d.rows[next].idle.after < pos {
		return next
	}
	return next - 1
}

// index maps the ID of a message or an operation to the ID of an event. Entries from abandoned branches are not
// removed, so every lookup checks the event that it finds.
type index map[uint64]uint64

// end returns the event in which a request between members was delivered or lost, or nil.
func (b *builder) end(in *view.Input, m *transport.Message) *event.Event {
	e := eventAt(in, b.ends[m.ID])
	if e == nil || e.Msg == nil || e.Msg.ID != m.ID || e.Kind != event.Deliver && e.Kind != event.Lost {
		return nil
	}
	return e
}

// command returns the command that started an operation, or nil if a client started the operation on its own.
func (b *builder) command(in *view.Input, op api.OpID) *event.Event {
	e := eventAt(in, b.commands[uint64(op)])
	if started := e.StartedOps(); op == 0 || op < started.First || op > started.Last {
		return nil
	}
	return e
}

// arrival returns the event in which the request of a command first reached a member, or nil.
func (b *builder) arrival(in *view.Input, command *event.Event) *event.Event {
	e := eventAt(in, b.arrivals[uint64(command.Op)])
	if e == nil || e.Kind != event.ClientRequest || e.Causes[0] != command.ID {
		return nil
	}
	return e
}
