package explain

import (
	"cmp"
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// hypothesis is a candidate Diagnosis together with what the history shows about its effects.
type hypothesis struct {
	Diagnosis
	tookEffect  bool   // whether the suspected cause has had an observable effect
	cleared     bool   // whether the rule was enabled again or the disk repaired
	unpersisted uint64 // bit set of event kinds whose data the disk acknowledged but did not persist
}

// later is true for the causes that have no effect when they are introduced, and may never have one.
var later = [NumCauses]bool{
	FsyncIgnored: true, SyncFailed: true, DataWiped: true, ForcedNewCluster: true, DataReplaced: true,
}

// follow updates the hypothesis x if the later event e shows that its cause took effect or was removed.
func (x *hypothesis) follow(e *event.Event) {
	own := e.Member == x.Member && e.Kind != event.UserCommand
	switch x.Cause {
	case RuleDisabled:
		x.cleared = x.cleared || e.HasChange(fault.PresetApplied) || switches(e, fault.RuleOn, x.Rule)
	case FsyncIgnored:
		x.followLostFsync(e, own)
	case SyncFailed:
		x.tookEffect = x.tookEffect || own && e.DiskFailed
	case DataWiped, ForcedNewCluster, DataReplaced: // these causes take effect only if the member starts successfully
		x.tookEffect = x.tookEffect || own && e.Kind != event.Lost ||
			e.Err == "" && e.HasMemberChange(x.Member, fault.Started)
	}
}

// switches reports whether the event e toggles the hypothesis's rule in the direction given by how.
func switches(e *event.Event, how fault.Kind, rule string) bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool { return x.Kind == how && x.Rule == rule })
}

// followLostFsync tracks a disk that ignores fsync. Data is lost only if power fails before a successful fsync.
func (x *hypothesis) followLostFsync(e *event.Event, own bool) {
	x.cleared = x.cleared || e.HasMemberChange(x.Member, fault.DiskRepaired)
	x.tookEffect = x.tookEffect || x.unpersisted != 0 && e.HasMemberChange(x.Member, fault.PowerLost)
	switch {
	case !own || e.Kind != event.FsyncDone && e.Kind != event.BatchDone && e.Kind != event.SnapshotDone:
	case x.cleared:
		x.unpersisted &^= 1 << e.Kind
	default:
		x.unpersisted |= 1 << e.Kind
	}
}

// compare returns a positive number if the hypothesis x explains the violation better than o. It prefers a cause
// introduced by the violating event, then a cause that is still in effect, then a cause on a member involved in the
// violation, and finally the Cause with higher precedence.
func (x *hypothesis) compare(o *hypothesis, m *Situation) int {
	score := func(x *hypothesis) (n int) {
		if x.Event == m.Violation.Event {
			n += 4
		}
		if x.Cause != RuleDisabled || !x.cleared {
			n += 2
		}
		if x.Member == raft.None || x.Member == m.Violation.Member || x.Member == m.Violation.Peer || x.Member == m.Member {
			n++
		}
		return n
	}
	return cmp.Or(cmp.Compare(score(x), score(o)), cmp.Compare(o.Cause, x.Cause))
}
