package cluster

import (
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/bigtext"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// drawProjectorPanel draws the panel in projector mode: the count of votes or acknowledgments in large digits, above
// the members' logs or, if the logs are hidden, above the members' election timers.
func (p *painter) drawProjectorPanel(r frame.Rect) {
	n := len(p.in.View.Members)
	const countRows = bigRows + 1
	if p.in.Shows(view.Log) && r.H >= countRows+n+2 {
		pitch := max(1, min(2, (r.H-countRows-2)/n))
		var logs frame.Rect
		r, logs = r.SplitBottom(n*pitch + 2)
		p.drawPanelLogs(below(logs, 1), pitch)
	}
	switch who := p.deposed(); {
	case who != raft.None:
		p.drawReach(r, who)
	case p.subject.request == nil:
		p.drawElection(r)
	default:
		p.drawPath(r, p.path())
	}
}

// deposed returns the leader that a partition has just made step down, if the projector's headline is about it. The
// panel is then about the same member, even if another one is campaigning.
func (p *painter) deposed() raft.ID {
	s := &p.in.Situation
	if !p.in.Projector || s.Kind != explain.CheckQuorumFailed || len(p.partition.sides) < 2 ||
		p.emptyTally() == nil || hasQuorum(p.in, s.Member) {
		return raft.None
	}
	return s.Member
}

// drawReach counts the running voters on a member's side of the partition.
func (p *painter) drawReach(r frame.Rect, id raft.ID) {
	t := p.emptyTally()
	t.hue = p.c.Fault
	for _, peer := range p.partition.sides[p.partition.side[id-1]] {
		if p.in.Connectivity.IsVoter(peer) && p.in.View.Members[peer-1].Up {
			t.Rows[0].Granted.Add(peer)
		}
	}
	p.drawBigTally(r, t, p.in.T("view.cluster.election.reach", "who", name(id)))
}

// drawPanelLogs draws the tails of the logs, aligned by index. As in the Raft paper's figures, an entry shows only its
// term.
func (p *painter) drawPanelLogs(r frame.Rect, pitch int) {
	const padding = 2
	t := &table{painter: p, pitch: pitch, blocks: pitch > 1}
	t.names, t.log = r.SplitLeft(len("n1* "))
	columns := t.extend(nil, p.logs.last, termOnly, t.log.W)
	for len(columns) > 1 && len(columns)*(columns[len(columns)-1].width+padding+1)-1 > t.log.W {
		columns = columns[1:]
	}
	for i := range columns {
		columns[i].width += padding
	}
	p.f.PushClip(r)
	defer p.f.PopClip()
	p.line(t.names, span{p.in.T("view.cluster.log.short"), p.c.Dim})
	t.drawIndexes(t.log.Row(0), columns)
	for i, m := range p.in.View.Members {
		c := p.describeRole(m)
		p.line(t.cell(t.names, i), span{name(m.ID) + c.symbol, bold(c.hue.Text)})
		t.drawLog(t.cell(t.log, i), m, columns)
	}
}

// drawBlock draws a log entry as a block that leaves half a row free below it. A check mark shows without color that
// the member knows the entry to be committed.
func (t *table) drawBlock(r frame.Rect, e *tile) {
	style, left, right := t.tileStyle(e.state, e.Term)
	text := string(left) + shortTerm(e.Term) + string(right)
	if e.state == committed {
		text = shortTerm(e.Term) + " " + string(t.in.Theme.Glyph.Yes)
	}
	body, gap := r.SplitBottom(1)
	t.pill(body, bold(style), text)
	if style.BG != 0 && usesBig(t.in) {
		t.f.Fill(gap, frame.Style{FG: style.BG}, '▀')
	}
}

// drawSideStatuses draws which sides of a partition have a quorum. It returns false, drawing nothing, if there is no
// partition or the text does not fit in r.
func (p *painter) drawSideStatuses(r frame.Rect) bool {
	var spans []span
	for side := range p.partition.sides {
		verdict := p.sideStatus(side)
		spans = append(spans, span{"  " + verdict.text + " ", bold(verdict.style)})
	}
	if len(p.partition.sides) < 2 || spansWidth(spans) > r.W {
		return false
	}
	p.line(r, spans...)
	return true
}

// drawLargeCard draws a card with the member's name in large letters, and its role and term beside or below them.
func (p *painter) drawLargeCard(r frame.Rect, m *state.MemberView, c *card, style frame.Style) {
	plain := frame.Style{FG: style.FG, BG: style.BG}
	if r.H > bigRows+1 {
		text := indent(r.Inset(0, 1), bigtext.Large.Draw(p.f, r.X+2, r.Y+1, plain, name(m.ID))-r.X)
		role := text.Row(1)
		if !p.in.Beginner {
			p.pill(role, style, p.in.T("view.cluster.term", "term", number(m.Raft.Term)))
			role = text.Row(0)
		}
		p.pill(role, bold(style), c.title(text.W))
		p.drawSolidFooter(text.Row(2).Inset(1, 0), m, c, style)
		return
	}
	side := indent(r, bigtext.Large.Draw(p.f, r.X+1, r.Y, plain, name(m.ID))-r.X)
	if !p.in.Beginner {
		word := strings.TrimSpace(p.in.T("view.cluster.term", "term", ""))
		p.pill(side.Row(0), style, word)
		p.pill(side.Row(1), bold(style), number(m.Raft.Term))
	}
	switch last := r.Row(bigRows); {
	case c.badge.text != "":
		p.pill(last, p.c.Motion.Solid, c.badge.text)
		p.pill(side.Row(2), bold(style), c.symbol)
	case c.detail.style == bold(p.c.Fault.Text) && c.detail.text != "":
		p.pill(last, p.c.Fault.Solid, c.symbol+" "+c.detail.text)
	default:
		p.pill(last, bold(style), c.title(r.W))
		if left, _ := m.ElectionTimer(); 3*left < 2*m.Raft.Timeout { // a timer that heartbeats keep resetting is noise
			p.drawSolidFooter(side.Row(2), m, &card{}, style)
		}
	}
}
