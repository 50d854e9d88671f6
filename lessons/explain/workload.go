package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
)

// A workload sends many requests per second. Reporting each would hide the faults and elections, so its requests are
// background and only those of the user are reported.

// aboutCluster lists the situations that are reported even if a request of the workload led to them.
var aboutCluster = []Kind{
	Elected, SteppedDown, CheckQuorumFailed, LogTruncated, SnapshotInstalled, DiskError, LearnerAdded, VoterAdded,
	MemberRemoved, ClusterIDMismatch, ShutDown,
}

// dropBackground removes the notes from index first on if e, which produced them, belongs to the workload.
func (r *Reader) dropBackground(v *state.View, e *event.Event, first int) {
	if v.Workload == "" || len(e.Changes) > 0 || e.IsInput() ||
		slices.ContainsFunc(v.Ops, func(o *api.Op) bool { return o.ID == e.Op && !o.Caller.Generated }) {
		return
	}
	kept := slices.DeleteFunc(r.notes[first:], func(n Situation) bool { return !slices.Contains(aboutCluster, n.Kind) })
	r.notes = r.notes[:first+len(kept)]
}

// onlyBackground reports whether a workload is running and the user has no read or write pending.
func onlyBackground(v *state.View) bool {
	return v.Workload != "" && !slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		return o.State == api.OpPending && !o.Caller.Generated && (o.IsWrite() || o.IsGet())
	})
}
