package trace

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// Step is one phase of a read.
type Step uint8

// The steps, in order. Who, Other and Index are fields of Hop.
const (
	RequestArrives    Step = iota // the request reaches Who
	ServeLocally                  // Who serves a serializable read locally
	ForwardReadIndex              // Who sends MsgReadIndex to the leader Other
	ConfirmLeadership             // a quorum confirms that Who is still leader
	TrustLease                    // Who relies on its lease instead of confirming its leadership
	ReceiveReadIndex              // Who receives the read index Index from Other
	WaitForApply                  // Who applies entries up to the read index
	Respond                       // the client receives the response
	NumSteps
)

// Hop is one timed step of a ReadPath.
type Hop struct {
	Step       Step
	Who, Other raft.ID
	From, To   clock.Time
	Event      uint64 // ID of the event that completed it, or 0 if it is unfinished
	Rule       string // ID of the rule that was applied
	Index      raft.Index
}

// Took returns the duration of the step.
func (h *Hop) Took() clock.Time { return h.To - h.From }

// ReadPath is the trace of one read.
type ReadPath struct {
	Op         *api.Op
	Begin, End clock.Time
	Hops       []Hop

	asked []uint64 // contexts of the MsgReadIndex requests sent
	round int      // heartbeat round that must be acknowledged, or 0
	lead  raft.ID  // leader that runs the round
}

// Read traces a read from its call to its response, or as far as it has progressed.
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

// waits appends the step that is still unfinished.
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

// read processes one event.
func (x *ReadPath) read(e *event.Event) {
	o := x.Op
	if e.Kind == event.ClientRequest && e.Op == o.ID {
		x.hop(e, Hop{Step: RequestArrives, Who: e.Member})
	}
	if e.Member == raft.None || len(x.Hops) == 0 {
		return
	}
	for _, m := range e.Sent { // the member retries if no response arrives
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

// index records the leader's progress in determining the read index, or its arrival at the contacted member.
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
	default: // lease-based read, single voter, or rule disabled
		if last == RequestArrives || last == ForwardReadIndex {
			x.hop(e, Hop{Step: TrustLease, Who: e.Member, Rule: f.Rule.ID, Index: f.Index})
		}
	}
}

// ends appends the final steps, including any wait for the applied index to catch up.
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

// hop appends a step that starts where the previous one ended.
func (x *ReadPath) hop(e *event.Event, h Hop) {
	h.From, h.To, h.Event = x.Begin, e.At, e.ID
	if n := len(x.Hops); n > 0 {
		h.From = x.Hops[n-1].To
	}
	x.Hops = append(x.Hops, h)
}
