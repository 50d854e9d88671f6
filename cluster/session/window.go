package session

import (
	"cmp"
	"math"
	"slices"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
)

// A session remembers the newest events of a run, so that a run may last as long as it likes. What came before can be
// neither shown nor gone back to, and branches that left it there are forgotten with it. Its commands are kept: a saved
// run still begins at its start.

const (
	// defaultWindow is how many events are remembered, at least.
	defaultWindow = 250_000
	// windowSteps is in how many steps a window passes. A checkpoint is kept for each place where it may begin: all that
	// comes later is replayed from there.
	windowSteps = 5
	// windowBytes is how much text of commands is remembered, at least. A program may send megabytes with each.
	windowBytes = 24 << 20
)

// setWindow takes the window from the options.
func (s *Session) setWindow() {
	s.window = uint64(cmp.Or(s.options.Window, defaultWindow))
	if s.options.Window < 0 {
		s.window = math.MaxInt64
	}
	s.stock.step = max(1, s.window/windowSteps)
}

// Oldest is the first moment that can be gone to: event 0, or the one behind which events are remembered.
func (s *Session) Oldest() uint64 { return s.cur.root().forkAt }

// root is the branch with which b's line begins.
func (b *branch) root() *branch {
	for b.parent != nil {
		b = b.parent
	}
	return b
}

// atOldest says why there is no way back from here; nil at the start of the run.
func (s *Session) atOldest() error {
	if s.Oldest() == 0 {
		return nil
	}
	return s.forgotten("")
}

// forgotten refuses to go where nothing is remembered; name is that of a mark or branch that was there, or empty.
func (s *Session) forgotten(name string) error {
	kept := min(s.window, s.End()-s.Oldest())
	why := &errdefs.CommandError{Reason: errdefs.HistoryTrimmed, N: int64(kept), Of: int64(s.Oldest()), Text: name}
	if name != "" {
		why.Reason = errdefs.MarkTrimmed
	}
	return why
}

// slide moves the window when enough has happened.
func (s *Session) slide() {
	if s.stock.mayBegin(s.pos) && s.pos > s.window+s.Oldest() {
		s.forgetUpTo(s.pos - s.window)
	}
}

// weigh moves the window sooner when the commands in it are large.
func (s *Session) weigh(e *event.Event) error {
	if e.Kind != event.UserCommand || s.options.Window < 0 {
		return nil
	}
	if s.weight += len(e.Command().Text); s.weight < windowBytes {
		return nil
	}
	s.weight = 0
	before := s.cur.nearest(s.pos-1, false)
	for before != nil && !before.heavy && before.pos > s.Oldest() {
		before = s.cur.nearest(before.pos-1, false)
	}
	if err := s.checkpoint(false); err != nil {
		return err
	}
	s.cur.nearest(s.pos, false).heavy = true
	if before != nil && before.pos > s.Oldest() {
		s.forgetUpTo(before.pos)
	}
	return nil
}

// forgetUpTo lets history begin behind an event that has a checkpoint.
func (s *Session) forgetUpTo(edge uint64) {
	root := s.cur.owner(edge)
	if _, replays := root.find(edge); !replays { // a clone of a session has no checkpoints of the time before it
		return
	}
	if o := &s.outside; o.on != nil && o.last <= edge && o.partOf(s.cur) { // and so it stays
		o.on, o.last = root, edge
	}
	for _, b := range slices.Clone(s.branches) {
		if b != root && b.leaves(root) < edge {
			s.lost = append(s.lost, b.name)
			s.forget(b)
		}
	}
	for len(root.checkpoints) > 0 && root.checkpoints[0].pos < edge {
		s.stock.remove(root, root.checkpoints[0])
	}
	s.lost = append(s.lost, root.begin(edge)...)
	for _, b := range s.branches {
		b.names = nameIndex{}
	}
}

// leaves is the last event that b's line shares with another branch; 0 if it does not come from there.
func (b *branch) leaves(root *branch) uint64 {
	for ; b.parent != nil; b = b.parent {
		if b.parent == root {
			return b.forkAt
		}
	}
	return 0
}

// begin makes b the first branch, which remembers what came behind event edge, one of its own. It returns the names of
// the marks that are lost.
func (b *branch) begin(edge uint64) (lost []string) {
	past := b.root().past
	past.add(b.line(edge))
	b.violations = b.violationsUpTo(nil, b.end())
	b.since = b.timeOf(edge)
	for p := b; p != nil; p = p.parent {
		for _, m := range p.marks {
			if m.Event < edge {
				lost = append(lost, m.Name)
			}
		}
	}
	before := func(m Mark) bool { return m.Event < edge }
	b.marks, b.auto = slices.DeleteFunc(b.marks, before), slices.DeleteFunc(b.auto, before)
	b.commands = slices.DeleteFunc(b.commands, func(id uint64) bool { return id <= edge })
	b.events.drop(int(edge - b.forkAt))
	b.past, b.parent, b.forkAt = past, nil, edge
	return lost
}

// journal is the commands that led to the first event that is remembered.
type journal struct {
	commands []given
	n        int // how many there were
	bytes    int
}

// add appends commands. More than a file may hold are of no use: then only their number is kept.
func (j *journal) add(commands []given) {
	for i := range commands {
		j.bytes += len(commands[i].command.Text)
	}
	j.n += len(commands)
	j.commands = append(j.commands, commands...)
	if !j.whole() {
		j.commands = nil
	}
}

// whole says whether all of the commands are kept.
func (j *journal) whole() bool { return j.n <= allowed.commands && j.bytes <= maxText }
