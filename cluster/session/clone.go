package session

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/invariant"
)

// Clone returns an independent session with the same history up to the current position. The clone may be used on
// another goroutine. It has only the current branch and its ancestors, and no events after the current position. It
// lacks most checkpoints, so its first long seek backward replays from the start.
func (s *Session) Clone() (*Session, error) {
	live, err := clone(s.live)
	if err != nil {
		return nil, fmt.Errorf("clone: %w", err)
	}
	c := &Session{
		config: s.config, options: s.options, dir: s.dir.acquire(), live: live, pos: s.pos, at: s.at,
		detail: s.detail, eventBudget: s.eventBudget, unsaved: s.unsaved,
		trimmed: slices.Clip(s.trimmed), counted: maps.Clone(s.counted), answers: maps.Clone(s.answers), latest: s.latest,
	}
	c.window, c.cache.budget, c.cache.step = s.window, s.cache.budget, s.cache.step
	c.historyBytes, c.memory = s.historyBytes, s.memory
	c.checkedState = func() invariant.State { return c.live }
	c.cur = c.adopt(s.cur.owner(s.pos), s.pos)
	c.cur.hash = live.EventHash()
	if from := s.cur.nearest(s.pos, true); from != nil {
		err = c.copyCheckpoint(from)
	}
	if from := s.cur.nearest(s.Oldest(), false); from != nil && from.pos > 0 && err == nil {
		err = c.copyCheckpoint(from)
	}
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// siblingBudgetDivisor reduces the memory for the checkpoints and history of a session created by NewSibling, relative
// to the original session.
const siblingBudgetDivisor = 4

// NewSibling returns a new session with configuration c and the options of s, for side-by-side comparison.
func (s *Session) NewSibling(c config.Config) (*Session, error) {
	o := s.options
	o.CheckpointBytes = s.cache.budget / siblingBudgetDivisor
	o.HistoryBytes = s.historyBytes / siblingBudgetDivisor
	return New(c, o)
}

// adopt copies b and its ancestors up to event id into the new clone s.
func (s *Session) adopt(b *branch, id uint64) *branch {
	n := &branch{
		name: b.name, named: b.named, forkAt: b.forkAt, events: b.events.prefix(int(id - b.forkAt)),
		unchecked: b.unchecked, since: b.since, past: b.past,
	}
	n.past.commands = slices.Clip(b.past.commands)
	if b.parent != nil {
		n.parent = s.adopt(b.parent, b.forkAt)
	}
	for _, at := range b.commands {
		if at <= id {
			n.commands = append(n.commands, at)
		}
	}
	later := func(m Mark) bool { return m.Event > id }
	n.marks = slices.DeleteFunc(slices.Clone(b.marks), later)
	n.auto = slices.DeleteFunc(slices.Clone(b.auto), later)
	n.violations = slices.DeleteFunc(slices.Clone(b.violations), func(v Violation) bool { return v.Event > id })
	if b.checker != nil && id == b.end() {
		n.checker = b.checker.Clone()
	}
	s.branches = append(s.branches, n)
	return n
}

// copyCheckpoint copies a checkpoint into the new clone s, so that s can check invariants and step back.
func (s *Session) copyCheckpoint(from *checkpoint) error {
	w, err := clone(from.sim)
	if err != nil {
		return fmt.Errorf("clone: %w", err)
	}
	own := &checkpoint{pos: from.pos, sim: w, pinned: from.pinned}
	if from.checker != nil {
		own.checker = from.checker.Clone()
	}
	if !s.cache.keep(s.branches, s.cur, own, s.pos) { // already copied
		return w.Close()
	}
	return nil
}
