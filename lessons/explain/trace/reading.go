package trace

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// Step is a part of the way of a read.
type Step uint8

// The steps, in their order. Who does them; Other is of the same sentence.
const (
	RequestArrives    Step = iota // the request reaches Who
	ServeLocally                  // Who answers by itself: the client asked for that
	ForwardReadIndex              // Who asks the leader Other, which gets the question
	ConfirmLeadership             // a majority tells Who that it still leads
	TrustLease                    // Who trusts its lease and does not ask whether it still leads
	ReceiveReadIndex              // Who hears from Other that the entry Index is enough
	WaitForApply                  // Who has applied that entry
	Respond                       // the client has its answer
	NumSteps
)

// Hop is one step of a read, and what it waited for.
type Hop struct {
	Step       Step
	Who, Other raft.ID
	From, To   clock.Time
	Event      uint64 // that ended it; 0: the client still waits for it, or has given up
	Rule       string // that was followed
	Index      raft.Index
}

// Took is how long the step lasted.
func (h *Hop) Took() clock.Time { return h.To - h.From }

// ReadPath is what became of one read.
type ReadPath struct {
	Op         *api.Op
	Begin, End clock.Time
	Hops       []Hop

	asked []uint64 // by which the leader's answer is known
	round int      // of heartbeats that must be answered; 0: none
	lead  raft.ID  // the leader that asks the others
}

// Read follows a read from the call to the answer, or as far as it has come.
func Read(r *Run, o *api.Op) *ReadPath {
	x := &ReadPath{Op: o, Begin: o.Called, End: o.Called}
	for id := o.CallEvent; id <= r.End; id++ {
		e := r.Event(id)
		if e == nil {
			break
		}
		x.End = max(x.End, e.At)
		if e.Op == o.ID && (e.Kind == event.ClientResponse || e.Kind == event.ClientTimeout) {
			x.ends(r, e)
			break
		}
		x.read(e)
	}
	if o.State != api.OpDone && o.State != api.OpFailed {
		x.waits()
	}
	return x
}

// waits adds the step that has not come to its end.
func (x *ReadPath) waits() {
	if len(x.Hops) == 0 {
		return
	}
	last := x.Hops[len(x.Hops)-1]
	open := Hop{Step: ForwardReadIndex, Who: x.Op.Via, From: last.To, To: x.End}
	switch {
	case last.Step >= ConfirmLeadership && last.Who == x.Op.Via:
		open.Step, open.Index = WaitForApply, last.Index
	case last.Step >= ConfirmLeadership:
		open.Step = ReceiveReadIndex
	case x.lead != raft.None:
		open.Step, open.Who = ConfirmLeadership, x.lead
	}
	x.Hops = append(x.Hops, open)
}

// read takes in one event on the way.
func (x *ReadPath) read(e *event.Event) {
	o := x.Op
	if e.Kind == event.ClientRequest && e.Op == o.ID {
		x.hop(e, Hop{Step: RequestArrives, Who: e.Member})
	}
	if e.Member == raft.None || len(x.Hops) == 0 {
		return
	}
	for _, m := range e.Sent { // it asks again when no answer comes
		if m.Type == raft.MsgReadIndex && m.From == o.Via {
			x.asked = append(x.asked, m.Context)
		}
	}
	about := e.Msg != nil && slices.Contains(x.asked, e.Msg.Context)
	if about && e.Kind == event.Handle && e.Msg.Type == raft.MsgReadIndex {
		x.hop(e, Hop{Step: ForwardReadIndex, Who: o.Via, Other: e.Member})
	}
	for i := range e.Trace {
		if f := &e.Trace[i]; f.Kind == raft.TraceReadIndex && (f.Peer == o.Via || about) {
			x.index(e, f)
		}
	}
}

// index takes in what a leader finds out about the index of the read, or what its member hears of it.
func (x *ReadPath) index(e *event.Event, f *raft.TraceEvent) {
	last := x.Hops[len(x.Hops)-1].Step
	mine := x.lead == e.Member && f.N == x.round
	switch f.Rule.ID {
	case "read-waits", "read-round":
		if last == RequestArrives || last == ForwardReadIndex {
			x.lead, x.round = e.Member, f.N
		}
	case "read-confirmed":
		if mine && (last == RequestArrives || last == ForwardReadIndex) {
			x.hop(e, Hop{Step: ConfirmLeadership, Who: e.Member, Rule: "read-index", Index: f.Index})
		}
	case "read-answered":
		if last == ConfirmLeadership || last == TrustLease {
			x.hop(e, Hop{Step: ReceiveReadIndex, Who: e.Member, Other: f.Peer, Index: f.Index})
		}
	default: // by lease, alone, or with the rule off
		if last == RequestArrives || last == ForwardReadIndex {
			x.hop(e, Hop{Step: TrustLease, Who: e.Member, Rule: f.Rule.ID, Index: f.Index})
		}
	}
}

// ends adds what was left: the member that answers may have had to apply something first.
func (x *ReadPath) ends(r *Run, e *event.Event) {
	if len(x.Hops) == 0 || e.Kind == event.ClientTimeout {
		return
	}
	last := x.Hops[len(x.Hops)-1]
	if by := r.Event(e.Causes[0]); by != nil && by.Kind == event.Apply && by.At > last.To {
		x.hop(by, Hop{Step: WaitForApply, Who: by.Member, Rule: "read-after-apply", Index: by.Applied().Index})
	} else if last.Step == RequestArrives {
		x.hop(r.Event(last.Event), Hop{Step: ServeLocally, Who: last.Who})
	}
	x.hop(e, Hop{Step: Respond, Who: x.Op.Via})
}

// hop adds a step that begins where the one before ended.
func (x *ReadPath) hop(e *event.Event, h Hop) {
	h.From, h.To, h.Event = x.Begin, e.At, e.ID
	if n := len(x.Hops); n > 0 {
		h.From = x.Hops[n-1].To
	}
	x.Hops = append(x.Hops, h)
}
