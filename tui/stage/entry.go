package stage

import (
	"strconv"

	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// content is what is written of an entry.
type content uint8

const (
	blank  content = iota
	number         // its term
	term           // its term, with the word
	value          // what it writes
	both           // that and its term
)

// content writes so much of an entry.
func (p *Stage) content(c content, m *state.MemberView, e *raft.Entry, s *Input) string {
	switch c {
	case number:
		return strconv.FormatUint(uint64(e.Term), 10)
	case term:
		return i18n.TermOf(s.Lang, e.Term)
	case value:
		return p.brick(s, m, e)
	case both:
		return p.brick(s, m, e) + " " + i18n.TermOf(s.Lang, e.Term)
	}
	return ""
}

// entryState is how far an entry is in a log. Each has a shape and a word of its own.
type entryState uint8

const (
	committed entryState = iota
	open                 // not committed
	loose                // in memory only
	vain                 // applied, and it changed nothing
	dropped              // the log has another entry there now
	gone                 // likewise, though the entry was committed
	states
)

var stateWords = [states]i18n.Label{
	i18n.CommitTo, i18n.Uncommitted, i18n.Unstored, i18n.NoChange, i18n.DroppedLabel, i18n.LostLabel,
}

func (p *Stage) state(s *Input, m *state.MemberView, e *raft.Entry) entryState {
	switch {
	case m.Raft.Applied >= e.Index && !p.took(s, m, e):
		return vain
	case !p.reader.Connectivity().OnDisk(m, e.Index):
		return loose
	case s.View.Committed(e), m.Up && m.Raft.Commit >= e.Index: // where rules are off, two entries may be
		return committed
	}
	return open
}

// thrown is the state of an entry that a log has lost.
func thrown(s *Input, e *explain.DroppedEntry) entryState {
	if s.View.Committed(&e.Entry) {
		return gone
	}
	return dropped
}

// drawState draws the shape of a state, and returns the style of what is written in it.
func (p *Stage) drawState(r frame.Rect, of entryState, s *Input) frame.Style {
	t := &s.Theme.Stage
	p.shown[of] = true
	switch of {
	case committed:
		p.b.f.Fill(r, solid(t, t.Safe), ' ')
		return solid(t, t.Safe)
	case open, loose:
		left, right := p.sides(of == loose)
		if r.H > 1 && of == open {
			left, right = '▌', '▐'
		}
		p.b.f.VLine(r.X, r.Y, r.H, plain(t.Text), left)
		p.b.f.VLine(r.Right()-1, r.Y, r.H, plain(t.Text), right)
		return bold(t.Text)
	case vain:
		p.b.f.VLine(r.X, r.Y, r.H, plain(t.Dim), p.vain())
		return plain(t.Dim)
	}
	st := plain(t.Dim)
	if of == gone {
		st = bold(t.Lost)
	}
	p.b.line(r.X, r.Y, r.H, st, string(s.Theme.Glyph.No))
	return st
}
