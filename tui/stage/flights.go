package stage

import (
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// id is the member at a place of the view.
func id(i int) raft.ID { return raft.ID(i + 1) }

// drawPaths draws what holds the picture together: the members that a leader reaches, and the votes that count.
func (p *Stage) drawPaths(s *Input) {
	t, g := &s.Theme.Stage, p.reader.Connectivity()
	for _, m := range s.View.Members {
		if !m.IsLeader() || !p.ring.cast[m.ID-1] {
			continue
		}
		for _, o := range s.View.Members {
			if o.ID != m.ID && p.ring.cast[o.ID-1] && o.Up && o.Raft.Lead == m.ID && g.Hears(o, m) {
				a, b := p.ends(m.ID, o.ID)
				p.dots.line(a, b, 4, rankPath, t.Line)
			}
		}
	}
	if p.seats.N == 0 || !p.voting(s) {
		return
	}
	for i := range p.seats.N {
		for _, from := range p.seats.Rows[i].Yes.All() {
			p.drawVote(from, p.moment.Who, p.tone(s))
		}
		for _, from := range p.seats.Rows[i].Rival.All() {
			p.drawVote(from, p.moment.Other, t.Timer)
		}
	}
}

// voting says whether counted votes are drawn: until the election is over.
func (p *Stage) voting(s *Input) bool {
	switch p.moment.Kind {
	case explain.Campaign, explain.SplitVote, explain.Elected:
		return true
	}
	return s.Cue != nil && s.Cue.Rights
}

// drawVote joins a voter with the candidate that it has voted for.
func (p *Stage) drawVote(from, to raft.ID, c frame.Color) {
	if from == to || from == raft.None || to == raft.None {
		return
	}
	a, b := p.ends(from, to)
	p.dots.line(a, b, 1, rankVote, c)
	p.dots.line(vec{a.x + 1, a.y}, vec{b.x + 1, b.y}, 1, rankVote, c)
	p.dots.line(vec{a.x, a.y + 1}, vec{b.x, b.y + 1}, 1, rankVote, c)
}

// progress is how much of its way a message has behind it, 0 to 1.
func progress(s *Input, f *transport.InFlight) float64 {
	if f.DeliverAt <= f.SentAt {
		return 1
	}
	return min(1, max(0, float64(s.Now-f.SentAt)/float64(f.DeliverAt-f.SentAt)))
}

// drawSparks draws what flies and carries no word.
func (p *Stage) drawSparks(s *Input) {
	t := &s.Theme.Stage
	for i := range s.View.InFlight {
		f := &s.View.InFlight[i]
		if !p.ring.cast[f.From-1] || !p.ring.cast[f.To-1] || p.label(s, f) != "" || s.Quiet {
			continue
		}
		at := progress(s, f)
		a, b := p.ends(f.From, f.To)
		if f.Lost && at > breaks {
			p.drawBroken(s, a.to(b, breaks))
			continue
		}
		head, tail := a.to(b, at), a.to(b, max(0, at-0.12))
		p.dots.line(tail, head, 1, rankSpark, p.sparkColor(t, f.Message))
	}
}

func (p *Stage) sparkColor(t *theme.Stage, m *transport.Message) frame.Color {
	switch m.Type {
	case raft.MsgVote, raft.MsgPreVote, raft.MsgVoteResp, raft.MsgPreVoteResp:
		return t.Asks
	}
	return t.Dim
}
