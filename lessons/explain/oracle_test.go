package explain_test

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// oracle tracks leaders, votes, disk contents and client responses. It derives them from all events, whereas package
// explain mostly reads the current view.
type oracle struct {
	view      *state.View
	events    map[uint64]*event.Event
	lives     map[raft.ID]uint32 // incarnations
	leads     map[raft.ID]raft.Term
	stands    map[raft.ID]ballot // candidates and pre-candidates
	votes     map[ballot][]vote
	logs      map[raft.ID]map[raft.Index]raft.Term // every entry a log ever had, with its latest term
	had       map[holding]bool
	disks     map[raft.ID]map[raft.Index]raft.Term
	installed map[raft.ID]raft.Index
	committed map[raft.Index]raft.Term
	last      raft.Index // last index in committed
	applied   map[holding]bool
	acked     map[string]int64     // latest acknowledged revision of each key
	asked     map[api.OpID]int64   // that revision at the time of each read's call
	answers   map[api.OpID]*string // error returned to each client; "" for success
	split     map[raft.Term]bool   // terms that were reported as split
	wrong     string
	clientOracle
}

type ballot struct {
	who  raft.ID
	term raft.Term
	pre  bool
}

// vote is a granted vote, which may still be in flight.
type vote struct {
	from    raft.ID
	counted bool
	lost    bool
}

type holding struct {
	who   raft.ID
	index raft.Index
	term  raft.Term
}

func newOracle() oracle {
	return oracle{
		events: map[uint64]*event.Event{}, lives: map[raft.ID]uint32{}, leads: map[raft.ID]raft.Term{},
		stands: map[raft.ID]ballot{},
		votes:  map[ballot][]vote{}, logs: map[raft.ID]map[raft.Index]raft.Term{}, had: map[holding]bool{},
		disks: map[raft.ID]map[raft.Index]raft.Term{}, installed: map[raft.ID]raft.Index{},
		committed: map[raft.Index]raft.Term{}, applied: map[holding]bool{}, acked: map[string]int64{},
		asked: map[api.OpID]int64{}, answers: map[api.OpID]*string{}, split: map[raft.Term]bool{},
		clientOracle: newClerk(),
	}
}

// see records the effects of an event.
func (w *oracle) see(e *event.Event, v *state.View) {
	w.view, w.events[e.ID] = v, e
	w.note(e, v)
	for _, m := range v.Members {
		if !m.Up || m.Incarnation != w.lives[m.ID] {
			if w.lives[m.ID] != m.Incarnation {
				w.store(m, m.Raft.Last) // it has replayed its WAL
			}
			w.lives[m.ID] = m.Incarnation
			delete(w.leads, m.ID)
			delete(w.stands, m.ID)
		}
	}
	for i := range e.Trace {
		w.fact(e, &e.Trace[i])
	}
	if m := v.Member(uint64(e.Member)); m != nil {
		w.log(m)
	}
	switch e.Kind {
	case event.FsyncDone:
		w.store(v.Members[e.Member-1], e.Numbers().Index)
	case event.SnapshotInstall:
		w.installed[e.Member] = v.Members[e.Member-1].Raft.First - 1
	case event.Apply:
		w.applied[holding{e.Member, e.Applied().Index, e.Applied().Term}] = true
	case event.Lost:
		if e.Msg.Type == raft.MsgVoteResp && !e.Msg.Reject {
			w.lose(ballot{who: e.Msg.To, term: e.Msg.Term}, e.Msg.From)
		}
	case event.ClientResponse, event.ClientTimeout:
		w.told(e)
	}
	for _, o := range v.Ops {
		if _, known := w.asked[o.ID]; !known && o.Kind() == opcode.ClientGet {
			w.asked[o.ID] = w.acked[string(o.Key())]
		}
	}
}

// fact records a Raft trace event.
func (w *oracle) fact(e *event.Event, f *raft.TraceEvent) {
	switch f.Kind {
	case raft.TraceElected:
		w.leads[e.Member] = f.Term
		delete(w.stands, e.Member)
		if w.split[f.Term] {
			w.wrong = "somebody wins a term of which it was said that nobody can"
		}
	case raft.TraceCandidate, raft.TracePreCandidate:
		b := ballot{e.Member, f.Term, f.Kind == raft.TracePreCandidate}
		w.stands[e.Member] = b
		for i := range w.votes[b] {
			w.votes[b][i].counted = false // it repeats the pre-vote for the same term
		}
		if w.vote(b, e.Member) == nil {
			w.votes[b] = append(w.votes[b], vote{from: e.Member})
		}
	case raft.TraceStepDown:
		delete(w.leads, e.Member)
		delete(w.stands, e.Member)
	case raft.TraceVoteGranted:
		b := ballot{f.Peer, f.Term, f.PreVote}
		if w.vote(b, e.Member) == nil {
			w.votes[b] = append(w.votes[b], vote{from: e.Member})
		}
	case raft.TraceVoteCounted:
		// Only the first response counts.
		if b := (ballot{e.Member, f.Term, f.PreVote}); f.Aux == 0 && f.N > w.counted(b) {
			w.count(b, f.Peer)
		}
	case raft.TraceCommit:
		if f.Total > 0 {
			w.commit(e, f)
		}
	}
}

func (w *oracle) vote(b ballot, from raft.ID) *vote {
	for i := range w.votes[b] {
		if w.votes[b][i].from == from {
			return &w.votes[b][i]
		}
	}
	return nil
}

// counted returns the number of votes that the candidate has counted.
func (w *oracle) counted(b ballot) (n int) {
	for _, v := range w.votes[b] {
		if v.counted {
			n++
		}
	}
	return n
}

// count marks a vote as counted and orders it after those counted earlier.
func (w *oracle) count(b ballot, from raft.ID) {
	all := slices.DeleteFunc(w.votes[b], func(x vote) bool { return x.from == from })
	w.votes[b] = all
	w.votes[b] = slices.Insert(all, w.counted(b), vote{from: from, counted: true})
}

func (w *oracle) lose(b ballot, from raft.ID) {
	if x := w.vote(b, from); x != nil {
		x.lost = true
	}
}

func (w *oracle) commit(e *event.Event, f *raft.TraceEvent) {
	m := w.view.Members[e.Member-1]
	for i := raft.Index(f.Aux) + 1; i <= f.Index; i++ {
		if x, ok := m.Raft.Entry(i); ok {
			w.committed[i] = x.Term
			w.last = max(w.last, i)
		}
	}
}

// log records a member's entries, from the end of its log back to those already known.
func (w *oracle) log(m *state.MemberView) {
	known := w.logs[m.ID]
	if known == nil {
		known = map[raft.Index]raft.Term{}
		w.logs[m.ID] = known
	}
	for i := m.Raft.Last; i > 0; i-- {
		x, ok := m.Raft.Entry(i)
		if !ok || known[i] == x.Term {
			return
		}
		known[i] = x.Term
		w.had[holding{m.ID, i, x.Term}] = true
	}
}

// store records that a member's log is on disk up to an index.
func (w *oracle) store(m *state.MemberView, last raft.Index) {
	on := w.disks[m.ID]
	if on == nil {
		on = map[raft.Index]raft.Term{}
		w.disks[m.ID] = on
	}
	for i := last; i > 0; i-- {
		x, ok := m.Raft.Entry(i)
		if !ok || on[i] == x.Term {
			return
		}
		on[i] = x.Term
	}
}

// told records the response to a client.
func (w *oracle) told(e *event.Event) {
	i := slices.IndexFunc(w.view.Ops, func(o *api.Op) bool { return o.ID == e.Op })
	if i < 0 || w.view.Ops[i].State == api.OpPending {
		return
	}
	o, text := w.view.Ops[i], e.Err
	if e.Kind == event.ClientTimeout {
		text = "timeout"
	}
	w.answers[o.ID] = &text
	if text == "" && (o.Kind() == opcode.ClientPut || o.Kind() == opcode.ClientDelete) {
		w.acked[string(o.Key())] = max(w.acked[string(o.Key())], e.Numbers().Rev)
	}
}

// leader reports whether a member is the leader of a term.
func (w *oracle) leader(id raft.ID) bool { return w.leads[id] > 0 }

// hears reports whether two members can exchange messages in both directions.
func (w *oracle) hears(a, b raft.ID) bool {
	for _, id := range []raft.ID{a, b} {
		if m := w.view.Members[id-1]; !m.Up || m.Paused {
			return false
		}
	}
	return a == b || w.open(a, b) && w.open(b, a)
}

// open reports whether any message can pass over a link.
func (w *oracle) open(from, to raft.ID) bool {
	l := w.view.Links.At(from, to)
	return !l.Cut && l.Loss < 100 && !l.Holds(raft.MsgSnap) // MsgSnap is held only if all types are
}

// decides reports whether a member and those it hears form a quorum.
func (w *oracle) decides(id raft.ID) bool {
	conf := &w.view.Members[id-1].Raft.Conf
	for _, half := range [][]raft.ID{conf.Voters, conf.VotersOutgoing} {
		n := 0
		for _, o := range half {
			if w.hears(id, o) {
				n++
			}
		}
		if 2*n <= len(half) && len(half) > 0 {
			return false
		}
	}
	return true
}

// works reports whether there is a leader that can commit.
func (w *oracle) works() bool {
	for id := range w.leads {
		if w.decides(id) {
			return true
		}
	}
	return false
}

// keeps reports whether a disk has an entry or a snapshot that covers it.
func (w *oracle) keeps(id raft.ID, i raft.Index, term raft.Term) bool {
	return w.disks[id][i] == term || w.installed[id] >= i
}
