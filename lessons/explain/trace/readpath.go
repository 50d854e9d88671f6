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

// The steps, in order. Member, Peer and Index are fields of Hop.
const (
	ReceiveRequest    Step = iota // the request reaches Member
	ServeLocally                  // Member serves a serializable read locally
	ForwardReadIndex              // Member sends MsgReadIndex to the leader Peer
	ConfirmLeadership             // a quorum confirms that Member is still leader
	UseLease                      // Member relies on its lease instead of confirming its leadership
	ReceiveReadIndex              // Member receives the read index Index from Peer
	WaitForApply                  // Member applies entries up to the read index
	Respond                       // the client receives the response
	NumSteps
)

// Hop is one timed step of a ReadPath.
type Hop struct {
	Step         Step
	Member, Peer raft.ID
	From, To     clock.Time
	Event        uint64 // ID of the event that completed the step, or 0 if it is unfinished
	Rule         string // ID of the rule that was applied
	Index        raft.Index
}

// Duration returns the duration of the step.
func (h *Hop) Duration() clock.Time { return h.To - h.From }

// ReadPath is the trace of one read.
type ReadPath struct {
	Op         *api.Op
	Begin, End clock.Time
	Hops       []Hop

	asked []uint64 // contexts of the MsgReadIndex requests sent
	round int      // heartbeat round that must be acknowledged, or 0
	lead  raft.ID  // leader that runs the round
}

// ReadPathOf traces a read from its call to its response, or as far as it has progressed.
func ReadPathOf(r *Run, o *api.Op) *ReadPath {
	x := &ReadPath{Op: o, Begin: o.CallTime, End: o.CallTime}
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

// waits appends the step in which an unfinished read is currently waiting.
func (x *ReadPath) waits() {
	if len(x.Hops) == 0 {
		return
	}
	last := x.Hops[len(x.Hops)-1]
	open := Hop{Step: ForwardReadIndex, Member: x.Op.Via, From: last.To, To: x.End}
	switch {
	case last.Step >= ConfirmLeadership && last.Member == x.Op.Via:
		open.Step, open.Index = WaitForApply, last.Index
	case last.Step >= ConfirmLeadership:
		open.Step = ReceiveReadIndex
	case x.lead != raft.None:
		open.Step, open.Member = ConfirmLeadership, x.lead
	}
	x.Hops = append(x.Hops, open)
}

// read processes one event.
func (x *ReadPath) read(e *event.Event) {
	o := x.Op
	if e.Kind == event.ClientRequest && e.Op == o.ID {
		x.hop(e, Hop{Step: ReceiveRequest, Member: e.Member})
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
		x.hop(e, Hop{Step: ForwardReadIndex, Member: o.Via, Peer: e.Member})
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
		if last == ReceiveRequest || last == ForwardReadIndex {
			x.lead, x.round = e.Member, f.N
		}
	case "read-confirmed":
		if mine && (last == ReceiveRequest || last == ForwardReadIndex) {
			x.hop(e, Hop{Step: ConfirmLeadership, Member: e.Member, Rule: "read-index", Index: f.Index})
		}
	case "read-answered":
		if last == ConfirmLeadership || last == UseLease {
			x.hop(e, Hop{Step: ReceiveReadIndex, Member: e.Member, Peer: f.Peer, Index: f.Index})
		}
	default: // lease-based read, single voter, or rule disabled
		if last == ReceiveRequest || last == ForwardReadIndex {
			x.hop(e, Hop{Step: UseLease, Member: e.Member, Rule: f.Rule.ID, Index: f.Index})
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
		x.hop(by, Hop{Step: WaitForApply, Member: by.Member, Rule: "read-after-apply", Index: by.Applied().Index})
	} else if last.Step == ReceiveRequest {
		x.hop(r.Event(last.Event), Hop{Step: ServeLocally, Member: last.Member})
	}
	x.hop(e, Hop{Step: Respond, Member: x.Op.Via})
}

// hop appends a step that starts where the previous one ended.
func (x *ReadPath) hop(e *event.Event, h Hop) {
	h.From, h.To, h.Event = x.Begin, e.At, e.ID
	if n := len(x.Hops); n > 0 {
		h.From = x.Hops[n-1].To
	}
	x.Hops = append(x.Hops, h)
}
