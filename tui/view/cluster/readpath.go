package cluster

import (
	"etcdscope/cluster/api"
	"etcdscope/lessons/explain/trace"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// readSteps returns the steps of a read after it has reached a member.
func (p *painter) readSteps(o *api.Op) []step {
	who := name(o.Via)
	answered := o.State == api.OpDone || p.inFlight(o, true)
	store := step{label: "MVCC", hue: p.c.MVCC, layer: view.MVCC, state: doneIf(answered)}
	if store.text = p.in.T("view.cluster.read.store", "who", who); o.State == api.OpDone {
		store.text = p.in.T("view.cluster.read.revision", "who", who, "rev", number(o.Rev))
	}
	if o.Mode() != api.Linearizable {
		local := step{label: "Raft", state: skipped, text: p.in.T("view.cluster.read.serializable")}
		return []step{local, store, p.responseStep(o)}
	}

	request := step{label: "Raft", hue: p.c.Follower, text: p.in.T("view.cluster.read.index")}
	quorum := step{label: "quorum", hue: p.c.Committed, text: p.in.T("view.cluster.read.confirm")}
	apply := step{label: "apply", hue: p.c.MVCC, text: p.in.T("view.cluster.read.apply")}
	if via := p.in.View.Member(uint64(o.Via)); via != nil && via.Raft.Lead == raft.None && o.State == api.OpPending {
		request.text = p.in.T("view.cluster.path.no-leader", "who", who)
	}
	for _, h := range p.subject.hops {
		switch over := h.Event != 0; h.Step {
		case trace.ConfirmLeadership:
			request.state, quorum.state = done, doneIf(over)
			if over {
				quorum.text = p.in.T("view.cluster.read.confirmed", "who", name(h.Member))
			}
		case trace.UseLease:
			request.state, quorum.state, quorum.text = done, skipped, p.in.T("view.cluster.read.lease")
		case trace.WaitForApply:
			apply.state, apply.text = doneIf(over), p.in.T("view.cluster.read.applies", "who", who, "index", index(h.Index))
		}
	}
	if p.subject.acks.NumRows > 0 {
		quorum.tally = &tally{Tally: p.subject.acks, hue: p.c.Motion}
	}
	steps := []step{request, quorum, apply, store, p.responseStep(o)}
	for i := range steps[:3] {
		if o.State == api.OpDone && steps[i].state == ahead {
			steps[i].state = done
		}
	}
	return steps
}
