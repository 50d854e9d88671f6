package stage

import (
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// places are where on its way a label looks for room, nearest first.
var places = [...]float64{0, -0.1, 0.1, -0.2, 0.2, -0.35, 0.35}

// drawLabels says what the messages want; a word once for each path.
func (p *Stage) drawLabels(s *Input) {
	st := solid(&s.Theme.Stage, s.Theme.Stage.Text)
	var said [4 * config.MaxNodes]struct {
		from, to raft.ID
		word     string
	}
	n := 0
	if !s.Quiet && p.drawSettled(s, st) {
		return
	}
newest:
	for i := len(s.View.InFlight) - 1; i >= 0 && n < len(said); i-- {
		f := &s.View.InFlight[i]
		if !p.ring.cast[f.From-1] || !p.ring.cast[f.To-1] || p.reader.Connectivity().Link(f.From, f.To).Cut {
			continue
		}
		word := p.label(s, f)
		if word == "" {
			continue
		}
		for _, other := range said[:n] {
			if other.from == f.From && other.to == f.To && (other.word == word || f.Held) {
				continue newest
			}
		}
		said[n].from, said[n].to, said[n].word = f.From, f.To, word
		n++
		at := progress(s, f)
		if s.Quiet {
			at = 0.5
		}
		p.drawLabel(f, at, word, st)
	}
}

// label is what a message says on its way: what the headline speaks of, and where nothing moves, which words tell
// better than dots, whatever it brings.
func (p *Stage) label(s *Input, f *transport.InFlight) string {
	if f.Held && f.Type == raft.MsgHeartbeat { // it waits beside its receiver, so the label names the sender
		return i18n.Member(f.From) + " " + i18n.Say(s.Lang, i18n.Leads)
	}
	word := p.word(s, f.Message)
	if word == "" && (f.Held || s.Quiet && s.Paused) {
		word = p.meaning(s, f.Message)
	}
	return word
}

// drawSettled shows, while time stands, the message that has just arrived and settled the moment, and no other word.
func (p *Stage) drawSettled(s *Input, st frame.Style) bool {
	if !s.Paused || s.Event == nil {
		return false
	}
	e := s.Event(s.Pos)
	if e == nil || e.Kind != event.Handle || !p.ring.cast[e.Msg.From-1] || !p.ring.cast[e.Msg.To-1] {
		return false
	}
	word, beats := p.meaning(s, e.Msg), e.Msg.Type == raft.MsgHeartbeat || e.Msg.Type == raft.MsgHeartbeatResp
	if word == "" || beats && s.Reads { // a lesson is about something else
		return false
	}
	if !s.Theme.Stage.Mono {
		st = solid(&s.Theme.Stage, p.tone(s))
	}
	p.drawLabel(&transport.InFlight{Message: e.Msg}, 0.8, word, st)
	return true
}

// meaning is what a message that has arrived said, whatever the headline speaks of now.
func (p *Stage) meaning(s *Input, m *transport.Message) string {
	switch m.Type {
	case raft.MsgVote:
		return i18n.Say(s.Lang, i18n.VoteAsked)
	case raft.MsgPreVote:
		return i18n.Say(s.Lang, i18n.WinAsked)
	case raft.MsgVoteResp, raft.MsgPreVoteResp:
		return answer(s, !m.Reject)
	case raft.MsgAppResp:
		if m.Reject {
			return answer(s, false)
		}
		if v := p.carried(s, m); v != "" {
			return i18n.Say(s.Lang, i18n.Got) + " " + v
		}
	case raft.MsgApp:
		from := p.reader.Connectivity().Member(m.From)
		for i := len(m.Entries) - 1; from != nil && i >= 0; i-- {
			if v := p.brick(s, from, &m.Entries[i]); v != "" {
				return v
			}
		}
	case raft.MsgHeartbeat:
		return i18n.Say(s.Lang, i18n.ILead)
	case raft.MsgHeartbeatResp:
		return i18n.Say(s.Lang, i18n.Here)
	case raft.MsgSnap:
		return i18n.Say(s.Lang, i18n.AllData)
	}
	return ""
}

// carried is the write that an acknowledgement is about.
func (p *Stage) carried(s *Input, m *transport.Message) string {
	leader := p.reader.Connectivity().Member(m.To)
	if leader == nil {
		return ""
	}
	e, ok := leader.Raft.Entry(m.Index)
	if !ok {
		return ""
	}
	return p.brick(s, leader, &e)
}

// drawLabel puts a word where the message is, or as near to it as there is room.
func (p *Stage) drawLabel(f *transport.InFlight, at float64, word string, st frame.Style) {
	a, b := p.ends(f.From, f.To)
	w, h := p.wordSize(word)
	for _, off := range places {
		if at+off < 0 || at+off > 1 {
			continue
		}
		x, y := p.cellOf(a.to(b, at+off))
		box := frame.Rect{X: x - w/2, Y: y - h/2, W: w, H: h}
		if !p.free(box) {
			continue
		}
		p.taken = append(p.taken, box)
		p.b.f.Fill(box, st, ' ')
		p.drawWordIn(box.Inset(1, 0), st, word)
		return
	}
}

// roomy says whether words in the ring have large letters.
func (p *Stage) roomy() bool { return p.ring.rows >= 7 && p.b.enlarges() }

// wordSize is how many cells a word in the ring takes, with air beside it.
func (p *Stage) wordSize(word string) (w, h int) {
	if p.roomy() && hasLetters(word) {
		return smallWidth(word) + 2, smallRows
	}
	return frame.Width(word) + 2, 1
}

// drawWordIn writes a word of the ring into the room that wordSize asked for.
func (p *Stage) drawWordIn(r frame.Rect, st frame.Style, word string) {
	if p.roomy() && hasLetters(word) {
		p.b.small(r.X+max(0, r.W-smallWidth(word))/2, r.Y, st, word)
		return
	}
	p.b.f.TextIn(r, frame.Center, st, word)
}

// free says whether nothing else stands in a box: no other words, no gap, no member.
func (p *Stage) free(r frame.Rect) bool {
	area := p.ring.area
	if r.X < area.X-1 || r.Right() > area.Right()+1 || r.Y < area.Y || r.Bottom() > area.Bottom() {
		return false
	}
	for _, t := range p.taken {
		if !t.Intersect(r).Empty() {
			return false
		}
	}
	for y := 2 * (r.Y - area.Y); p.tear.w > 0 && y < 2*(r.Bottom()-area.Y); y++ {
		for x := r.X - area.X + 1; x < r.Right()-area.X+1; x++ {
			if p.tear.in(x, y) {
				return false
			}
		}
	}
	for i := range p.ring.at {
		if p.ring.cast[i] && p.touches(r, p.ring.at[i]) {
			return false
		}
	}
	return true
}

// touches says whether a box reaches into the member at a place.
func (p *Stage) touches(r frame.Rect, at vec) bool {
	x, y := float64(2*(r.X-p.ring.area.X)), float64(4*(r.Y-p.ring.area.Y))
	near := vec{min(max(at.x, x), x+float64(2*r.W)), min(max(at.y, y), y+float64(4*r.H))}
	return near.dist(at) < p.ring.r
}
