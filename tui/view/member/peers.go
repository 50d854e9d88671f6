package member

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// peers returns the member's own ID followed by the IDs of the other members in its configuration.
func (p *painter) peers() []raft.ID {
	conf := &p.log().Conf
	ids := slices.Concat(conf.Voters, conf.VotersOutgoing, conf.Learners)
	if lead := p.log().Lead; lead != raft.None {
		ids = append(ids, lead)
	}
	slices.Sort(ids)
	ids = slices.DeleteFunc(slices.Compact(ids), func(id raft.ID) bool { return id == p.m.ID })
	return slices.Insert(ids, 0, p.m.ID)
}

// barText returns the width of the text before a bar, such as "n2 match 12".
func barText(log *raft.View) int { return len("n1 stable ") + len(i18n.Number(log.Last)) }

// drawPeers draws a row for each member of the cluster, with a bar that extends to the member's match index and an
// arrow for the link to that member. If not all rows fit, the peer involved in the highlighted route, or else the
// leader, is always included.
func (p *painter) drawPeers(r frame.Rect, ids []raft.ID) {
	if r.Empty() {
		return
	}
	if len(ids) > r.H {
		key := cmp.Or(p.route.peer, p.log().Lead)
		if i := slices.Index(ids, key); i >= r.H && r.H > 1 {
			ids[r.H-1] = key
		}
		ids = ids[:r.H]
	}
	pitch := 1
	if r.H >= 2*len(ids) {
		pitch = min(r.H/len(ids), 3)
	}
	top := (r.H - (len(ids)-1)*pitch - 1) / 2
	for i, id := range ids {
		w := p.row(r, top+i*pitch)
		p.drawPeer(w, id)
		if p.left == 0 {
			continue
		}
		if i > 0 {
			p.drawPeerPipe(id, w.y)
		} else {
			p.drawPeerSteps(w.y + min(len(ids)-1, 1)*(pitch-1))
		}
	}
}

// drawPeerSteps draws the labels of the steps that exchange messages with peers, from row y upward. If not all labels
// fit, it labels only the step that determines the style of the arrows to the peers.
func (p *painter) drawPeerSteps(y int) {
	var steps []*step
	for i := range p.route.steps {
		if s := &p.route.steps[i]; s.pipe == pipePeers {
			steps = append(steps, s)
		}
	}
	if len(steps) > y-p.boxes[boxRaft].Y+1 {
		steps = []*step{p.route.at(pipePeers)}
	}
	for i, s := range steps {
		p.stepLabel(&rowWriter{p.f, p.bounds.X + p.peerIndent(), y - (len(steps) - 1 - i), p.bounds.X + p.left}, s, false)
	}
}

func (p *painter) peerIndent() int {
	if p.left >= 20 {
		return 6
	}
	return 3
}

func (p *painter) drawPeer(w *rowWriter, id raft.ID) {
	log := p.log()
	at := slices.IndexFunc(log.Progress, func(x raft.Progress) bool { return x.ID == id })
	vote := slices.IndexFunc(log.Votes, func(v raft.Vote) bool { return v.ID == id })
	if p.left > 0 && id != p.m.ID && at < 0 && id != log.Lead && (vote < 0 || log.Role == raft.Follower) {
		return // no state to show; the pipe already names this peer
	}
	w.put(p.c.Text, api.MemberName(id)).gap(1)
	switch {
	case id == p.m.ID:
		p.drawBar(w, "stable", log.DurableIndex, p.c.WAL.Text)
	case at >= 0:
		p.in.AddArea(frame.Rect{X: w.x, Y: w.y, W: min(w.room(), barText(log)-len("n1 ")), H: 1}, cue.PartProgress, id)
		p.drawBar(w, "match", log.Progress[at].Match, p.c.Follower.Text)
	case id == log.Lead:
		w.put(p.c.Leader.Text, p.in.T("view.member.leads"))
	case vote >= 0 && log.Role != raft.Follower && log.Votes[vote].Granted:
		w.put(p.c.Committed.Text, p.in.T("view.member.granted"))
	case vote >= 0 && log.Role != raft.Follower:
		w.put(p.c.Fault.Text, p.in.T("view.member.rejected"))
	}
}

// drawBar writes a log index and draws a bar that extends to the screen column of that index.
func (p *painter) drawBar(w *rowWriter, name string, index raft.Index, style frame.Style) {
	from := w.x - len("n1 ") + barText(p.log()) + 1
	p.field(w, name, p.c.Text, i18n.Number(index))
	reach, end := min(p.window.edge(index), w.end), min(p.window.edge(p.log().Last), w.end)
	p.f.HLine(from, w.y, end-from, p.c.Line, '·')
	p.f.HLine(from, w.y, reach-from, style, '━')
}

// drawPeerPipe draws the link to a peer and its latest message. Idle heartbeats are omitted while a step of the route
// is active, because they would be distracting.
func (p *painter) drawPeerPipe(id raft.ID, y int) {
	far, near := point{p.bounds.X + p.peerIndent(), y}, point{p.boxes[boxRaft].X - 1, y}
	style := p.c.Dim
	if peer := p.in.View.Member(uint64(id)); peer != nil {
		_, hue := p.in.RoleLabel(peer)
		style = hue.Text.With(frame.Bold)
	}
	p.f.Text(far.x-3, y, style, api.MemberName(id))
	status := p.peerStatus(id)
	st, border := p.stroke(pipePeers, status)
	p.line(st, border, far, near)
	if links := p.in.View.Links; int(id) <= links.Size() && (links.At(p.m.ID, id).Cut || links.At(id, p.m.ID).Cut) {
		p.line(p.c.Line, frame.Rounded, far, near)
		p.f.Rune((far.x+near.x)/2, y, p.c.Fault.Text.With(frame.Bold), '╳')
		return
	}
	msg := p.newestMessage(id)
	if msg == nil || idle(msg.Message) && (p.route.current() != nil || p.in.Projector) {
		return
	}
	from, to, head := near, far, '◀'
	if msg.From == id {
		from, to, head = far, near, '▶'
	}
	p.f.Rune(to.x, y, st, head)
	chip, text := p.c.Follower.Soft, messageText(msg.Message)
	if idle(msg.Message) {
		chip = p.c.Dim
	} else if status == active {
		chip = p.c.Motion.Solid
	}
	r := p.chip(from, to, p.fraction(msg.SentAt, msg.DeliverAt), chip, text)
	p.selectable(r, view.Selection{Kind: view.Message, Message: msg.ID, Event: msg.SendEvent})
}

// peerStatus returns the status that determines the style of the arrow to one peer. The replication step affects the
// arrows to all peers; any other step affects only the arrow to the peer that the route involves, if any.
func (p *painter) peerStatus(id raft.ID) status {
	s, only := p.route.at(pipePeers), p.route.peer
	if !p.m.IsLeader() {
		only = cmp.Or(only, p.log().Lead)
	}
	if s == nil || only != raft.None && only != id && s.name != "replicate" {
		return unused
	}
	return s.status
}

// newestMessage returns the latest in-flight message between the member and a peer, preferring non-heartbeat messages.
func (p *painter) newestMessage(peer raft.ID) (found *transport.InFlight) {
	for i := range p.in.View.InFlight {
		f := &p.in.View.InFlight[i]
		between := f.From == p.m.ID && f.To == peer || f.From == peer && f.To == p.m.ID
		if between && !f.Held && (found == nil || !idle(f.Message) || idle(found.Message)) {
			found = f
		}
	}
	return found
}

// idle reports whether m is a heartbeat or heartbeat response without a ReadIndex context.
func idle(m *transport.Message) bool {
	return (m.Type == raft.MsgHeartbeat || m.Type == raft.MsgHeartbeatResp) && m.Context == 0
}

// messageText returns a short label for a message. Labels use Raft field names and are not translated.
func messageText(m *transport.Message) string {
	switch {
	case idle(m):
		return "♥"
	case m.Reject:
		return "rejected"
	case m.Type == raft.MsgApp && len(m.Entries) > 0:
		return "entry " + i18n.Number(m.Entries[len(m.Entries)-1].Index)
	case m.Type == raft.MsgApp:
		return "commit " + i18n.Number(m.Commit)
	case m.Type == raft.MsgAppResp:
		return "match " + i18n.Number(m.Index)
	case m.Type == raft.MsgReadIndexResp:
		return "index " + i18n.Number(m.Index)
	case m.Type == raft.MsgSnap:
		return "snapshot"
	case m.Type == raft.MsgHeartbeatResp:
		return "ack"
	case view.IsResponse(m.Type):
		return "granted"
	}
	return view.MessageName(m.Type)
}
