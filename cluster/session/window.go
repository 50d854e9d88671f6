package session

import (
	"cmp"
	"math"
	"slices"

	"etcdscope/cluster/budget"
	"etcdscope/cluster/errdefs"
)

// A session retains only a window of recent events, so that a run can last indefinitely. Older events can no longer be
// shown or reached by seeking, and branches that fork from them are deleted. The window is limited both in events and
// in bytes. The old commands are kept as long as they fit in a file, so that a saved session still starts at event 0.

const (
	// defaultWindow is the default minimum number of events retained.
	defaultWindow = 250_000
	// windowSteps sets how far the history window advances at a time: its length divided by windowSteps. Each possible
	// start of the window has a checkpoint, from which later events can be replayed.
	windowSteps = 5
	// historySteps is like windowSteps for the size of the window in bytes.
	historySteps = 4
)

// setWindow applies Options.Window and Options.HistoryBytes.
func (s *Session) setWindow() {
	s.window = uint64(cmp.Or(s.options.Window, defaultWindow))
	s.historyBytes = cmp.Or(s.options.HistoryBytes, budget.History)
	if s.options.Window < 0 {
		s.window, s.historyBytes = math.MaxInt64, math.MaxInt64
	}
	s.cache.step = max(1, s.window/windowSteps)
}

// Oldest returns the earliest position that Seek accepts. It is 0 until history is trimmed.
func (s *Session) Oldest() uint64 { return s.cur.root().forkAt }

// root returns the oldest ancestor of b.
func (b *branch) root() *branch {
	for b.parent != nil {
		b = b.parent
	}
	return b
}

// atOldest returns the error for moving back from the oldest position, or nil if nothing has been trimmed.
func (s *Session) atOldest() error {
	if s.Oldest() == 0 {
		return nil
	}
	return s.trimmedError("")
}

// trimmedError returns the error for a seek into trimmed history. name is the target mark or branch, if any.
func (s *Session) trimmedError(name string) error {
	kept := min(s.window, s.End()-s.Oldest())
	why := &errdefs.CommandError{Reason: errdefs.HistoryTrimmed, N: int64(kept), Limit: int64(s.Oldest()), Text: name}
	if name != "" {
		why.Reason = errdefs.MarkTrimmed
	}
	return why
}

// trimByCount discards the oldest events once the history window holds enough newer ones.
func (s *Session) trimByCount() {
	if s.cache.isWindowStart(s.pos) && s.pos > s.window+s.Oldest() {
		s.trim(s.pos - s.window)
	}
}

// trimToSize lets the history window start at the current position in the future, and discards the oldest events until
// all branches together cost at most limit bytes. The position must be the end of the branch.
func (s *Session) trimToSize(limit int64) error {
	s.memory.unpinned = 0
	if err := s.checkpoint(false); err != nil {
		return err
	}
	here := s.cur.nearest(s.pos, false)
	if here.transient {
		here.transient, s.cache.transient = false, s.cache.transient-1
	}
	here.pinned, here.charged = true, s.cur.owner(s.pos).charged
	for s.retainedBytes() > limit && s.Oldest() < s.pos {
		s.trim(s.firstPinned())
	}
	return nil
}

// retainedBytes returns the cost of the retained events of all branches.
func (s *Session) retainedBytes() (sum int64) {
	for _, b := range s.branches {
		sum += b.charged - b.released
	}
	return sum
}

// firstPinned returns the position of the earliest pinned checkpoint after the oldest position.
func (s *Session) firstPinned() uint64 {
	first := s.pos
	for c := s.cur.nearest(s.pos, false); c != nil && c.pos > s.Oldest(); c = s.cur.nearest(c.pos-1, false) {
		if c.pinned {
			first = c.pos
		}
	}
	return first
}

// trim discards the history up to and including the event with ID edge. It does so only if there is a checkpoint at
// that event.
func (s *Session) trim(edge uint64) {
	root := s.cur.owner(edge)
	i, replays := root.find(edge)
	if !replays { // a clone lacks the older checkpoints
		return
	}
	root.released = max(root.released, root.checkpoints[i].charged)
	if o := &s.external; o.on != nil && o.last <= edge && o.partOf(s.cur) { // trimming is not a rewrite
		o.on, o.last = root, edge
	}
	for _, b := range slices.Clone(s.branches) {
		if b != root && b.forkFrom(root) < edge {
			s.trimmed = append(s.trimmed, b.name)
			s.deleteBranch(b)
		}
	}
	for len(root.checkpoints) > 0 && root.checkpoints[0].pos < edge {
		s.cache.remove(root, root.checkpoints[0])
	}
	s.trimmed = append(s.trimmed, root.makeRoot(edge)...)
	for _, b := range s.branches {
		b.names = nameIndex{}
		if b.left != nil && *b.left < edge {
			b.left = &edge
		}
	}
}

// forkFrom returns the last event that b shares with its ancestor root, or 0 if root is not an ancestor.
func (b *branch) forkFrom(root *branch) uint64 {
	for ; b.parent != nil; b = b.parent {
		if b.parent == root {
			return b.forkAt
		}
	}
	return 0
}

// makeRoot makes b the root branch and discards its events up to the event with ID edge, which must have been recorded
// on b. It returns the names of the deleted marks.
func (b *branch) makeRoot(edge uint64) (lost []string) {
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

// journal holds the commands of trimmed history.
type journal struct {
	commands []journalEntry
	n        int // total count, including discarded commands
	bytes    int64
}

// add appends commands to the journal. Once there are more than a saved session may contain, the journal keeps only
// their count.
func (j *journal) add(commands []journalEntry) {
	for i := range commands {
		j.bytes += commandBytes(&commands[i].command)
	}
	j.n += len(commands)
	j.commands = append(j.commands, commands...)
	if !j.complete() {
		j.commands = nil
	}
}

// complete reports whether the journal still holds all commands.
func (j *journal) complete() bool { return j.n <= allowed.commands && j.bytes <= maxText }
