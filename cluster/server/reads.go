package server

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// readRetry is how long a member waits for the answer to a ReadIndex before it asks again (etcd).
const readRetry = 500 * clock.Millisecond

// read is a linearizable read. It waits for a round to ask for it, then for that round to end.
type read struct {
	*api.Request
	asks bool // the round under way is for it
}

// readRound is one question for a read index, on behalf of all reads that had come when it began (etcd
// linearizableReadLoop). Those that come later wait until it has ended.
type readRound struct {
	id        uint64 // of the question; 0: no round is under way
	began     clock.Time
	asked     clock.Time // when it was asked last
	confirmed bool
	leader    raft.ID    // the leader that has confirmed it
	index     raft.Index // that must be applied before the reads are answered
}

// read takes in a linearizable read, or a login, which begins with one. If the rule read-opens-round is off, a read
// that comes late joins the round under way.
func (m *Server) read(o *api.Request, e *event.Event) {
	late := m.round.id != 0 && !m.config.On(config.RuleReadOpens)
	m.reads = append(m.reads, read{Request: o, asks: late})
	m.beginRound()
	m.drain(e)
}

// beginRound asks for all reads that wait, unless a round is under way. A question that is lost is asked again by
// retryReads.
func (m *Server) beginRound() {
	if m.round.id != 0 || len(m.reads) == 0 {
		return
	}
	m.round = readRound{id: m.requestID(), began: m.host.Now(), asked: m.host.Now()}
	for i := range m.reads {
		m.reads[i].asks = true
	}
	m.askIndex()
}

// askIndex puts the question of the round to Raft, which would drop it while it knows no leader.
func (m *Server) askIndex() {
	if m.node.Lead() != raft.None {
		_ = m.node.ReadIndex(m.round.id)
	}
}

// retryReads asks again when no answer has come. A round whose clients have all given up makes room for the next.
func (m *Server) retryReads() {
	r := &m.round
	switch {
	case r.id == 0 || r.confirmed:
	case !slices.ContainsFunc(m.reads, func(x read) bool { return x.asks }):
		m.round = readRound{}
		m.beginRound()
	case m.host.Now()-r.asked >= readRetry:
		r.asked, r.id = m.host.Now(), m.requestID() // a fresh ID: a late answer to the old one is too old (etcd #20418)
		m.askIndex()
	}
}

// readConfirmed notes that the reads of the round may be served once the index is applied.
func (m *Server) readConfirmed(rs raft.ReadState, e *event.Event) {
	if r := &m.round; r.id == rs.Context && !r.confirmed {
		r.confirmed, r.index, r.leader = true, rs.Index, m.id
		if e.Msg != nil && e.Msg.Type == raft.MsgReadIndexResp {
			r.leader = e.Msg.From
		}
	}
	m.confirmed(rs, e)
	m.admitted(rs)
	m.judges(rs)
	m.checkOn(atNow, e)
	m.serveReads(e)
}

// serveReads answers the reads of a confirmed round whose index is applied, and begins the next round.
func (m *Server) serveReads(e *event.Event) {
	r := m.round
	if !r.confirmed || m.applied < r.index && m.config.On(config.RuleReadAfterApply) || m.defrag != nil {
		return
	}
	var logins []*api.Request
	for _, o := range m.endRound() {
		if o.Login {
			logins = append(logins, o)
			continue
		}
		answer := m.readNow(o)
		answer.Leader, m.lastRead.Index = r.leader, r.index
		m.host.Respond(o.ID, answer, e.ID)
	}
	for _, o := range logins {
		m.proveWho(o, e)
	}
	if m.beginRound(); m.round.id != 0 {
		m.drain(e)
	}
}

// endRound ends the round, and returns its reads.
func (m *Server) endRound() (done []*api.Request) {
	keep := m.reads[:0:0]
	for _, r := range m.reads {
		if r.asks {
			done = append(done, r.Request)
		} else {
			keep = append(keep, r)
		}
	}
	m.reads, m.round = keep, readRound{}
	return done
}

// askAnew ends a round that the old leader has not confirmed when there is a new one: its reads fail at once, and their
// clients have to ask again (etcd leaderChanged). The next round goes to the new leader.
func (m *Server) askAnew(e *event.Event) {
	if m.lead == raft.None || m.round.id == 0 || m.round.confirmed {
		return
	}
	for _, o := range m.endRound() {
		m.host.Respond(o.ID, &api.Response{Err: apierr.ErrLeaderChanged}, e.ID)
	}
	m.beginRound()
}
