package session

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
)

// maxText is the maximum size of a recording in bytes.
const maxText = 64 << 20

// limits bounds the work that loading a file or share code can cause.
type limits struct {
	commands int
	events   uint64
}

var allowed = limits{commands: 100_000, events: 50_000_000}

// Load reads a session written by Save. It replays every branch and verifies the event hashes. Errors are prefixed with
// name and, where known, the line number.
func Load(name string, r io.Reader, o Options) (*Session, error) {
	text, err := io.ReadAll(io.LimitReader(r, maxText+1))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return load(name, string(text), o, allowed)
}

func load(name, text string, o Options, l limits) (*Session, error) {
	r, err := parseSave(name, text, l)
	if err != nil {
		return nil, err
	}
	s, err := New(r.config, o)
	if err != nil {
		return nil, fmt.Errorf("%s:1: %w", name, err)
	}
	if err := s.play(r); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// divergedAt returns the error for a recording whose replay differs at event id.
func divergedAt(id uint64) error {
	return &errdefs.CommandError{Reason: errdefs.ReplayDiverged, N: int64(id)}
}

// play replays a recording in a new session.
func (s *Session) play(r *recording) error {
	report, done := s.options.Progress, uint64(0)
	if report == nil {
		report = func(uint64, uint64) error { return nil }
	}
	progress := func(steps uint64) error {
		err := errors.Join(report(done, r.events), s.spend(s.live))
		if done += steps; err != nil {
			r.stopped = true
			err = fmt.Errorf("%s: %w", r.name, err)
		}
		return err
	}
	defer func() { _ = report(r.events, r.events) }() // too late to cancel
	for _, p := range r.branches {
		if err := s.playBranch(r, p, progress); err != nil {
			return err
		}
	}
	for _, p := range r.branches {
		if b := s.named(p.Name); b != nil && p.Position != nil {
			b.left = new(max(*p.Position, s.Oldest()))
		}
	}
	present := s.named(r.present.Branch)
	if present == nil || r.present.Event < s.Oldest() {
		return r.errorAt(r.at, s.trimmedError(""))
	}
	if err := s.goTo(present, r.present.Event); err != nil {
		return r.errorAt(r.at, err)
	}
	if s.EventHash() != uint64(r.present.Hash) {
		return r.errorAt(r.at, divergedAt(s.pos))
	}
	return nil
}

// playBranch replays one branch. It calls progress before every event and stops if that returns an error.
func (s *Session) playBranch(r *recording, p *plan, progress func(steps uint64) error) error {
	if p.parent != nil && (s.named(p.From) == nil || p.After < s.Oldest()) { // trimmed while the others were played
		s.trimmed = append(s.trimmed, p.Name)
		return nil
	}
	err := progress(0)
	if err == nil {
		err = s.createBranch(p)
	}
	if err == nil {
		err = s.playEvents(r, p, progress)
	}
	if err != nil {
		return err
	}
	if p.Hash != 0 && s.EventHash() != uint64(p.Hash) {
		return r.errorAt(p.line, divergedAt(p.End))
	}
	for _, m := range p.marks {
		if m.Event < s.Oldest() {
			s.trimmed = append(s.trimmed, m.Name)
			continue
		}
		m.At = s.timeOf(m.Event)
		s.cur.marks = append(s.cur.marks, m)
	}
	return nil
}

// createBranch creates the branch described by p and seeks to its fork point.
func (s *Session) createBranch(p *plan) error {
	named := strings.Trim(p.Name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != ""
	if p.parent == nil {
		s.cur.name, s.cur.named = p.Name, named
		return nil
	}
	b := &branch{name: p.Name, named: named, parent: s.named(p.From), forkAt: p.After}
	s.branches = append(s.branches, b)
	if err := s.goTo(b, b.forkAt); err != nil {
		return err
	}
	b.hash = s.EventHash()
	return nil
}

// playEvents runs the current branch to the end of p, issuing the recorded commands.
func (s *Session) playEvents(r *recording, p *plan, progress func(steps uint64) error) error {
	rest := p.commands
	for s.pos < p.End {
		if err := progress(1); err != nil {
			return err
		}
		if len(rest) > 0 && rest[0].event == s.pos+1 {
			if err := s.playCommand(&rest[0]); err != nil {
				return r.errorAt(p.lines[len(p.lines)-len(rest)], err)
			}
			rest = rest[1:]
			continue
		}
		e, err := s.record(never)
		if err != nil {
			return r.errorAt(p.line, err)
		}
		if e == nil {
			return r.errorAt(p.line, divergedAt(s.pos+1))
		}
	}
	return nil
}

// playCommand executes a recorded command at its recorded time. It is not counted as a user action.
func (s *Session) playCommand(g *journalEntry) error {
	c := g.command
	c.At = g.at
	early, err := s.advanceBy(c.At - 1)
	if early != nil {
		err = inconsistent(fmt.Errorf("at %v it would come after the event at %v", c.At, early.At))
	}
	if before := command.RestoreOf(&c); err == nil && before != nil {
		how := *before
		how.Snapshot, err = g.packed.Decode()
		c.Action = &command.Restore{Spec: &how}
	}
	if dir := command.DataDir(&c); err == nil && dir != nil {
		data := *dir
		data.Archive, err = g.packed.Decode()
		c = command.WithDataDir(c, &data)
	}
	if err == nil {
		err = cmp.Or(s.admit(&c, true), s.prepare())
	}
	if err != nil {
		return err
	}
	s.cur.next = 0
	e := s.cur.events.next()
	if err := do(s.live, c, e); err != nil {
		return s.stopped(err, "replaying a command")
	}
	return s.commitEvent(e)
}
