package explain

import (
	"cmp"
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// suspicion is a Suspect together with the evidence against it.
type suspicion struct {
	Suspect
	worked bool   // whether it has had an effect
	over   bool   // whether the rule was enabled again or the disk repaired
	owes   uint64 // bit set of event kinds whose data the disk acknowledged but did not persist
}

// later marks the causes that take effect only later, if at all.
var later = [NumCauses]bool{
	FsyncIgnored: true, SyncFailed: true, DataWiped: true, ForcedNewCluster: true, DataReplaced: true,
}

// follow updates x with any effect that the later event e shows.
func (x *suspicion) follow(e *event.Event) {
	own := e.Member == x.Who && e.Kind != event.UserCommand
	switch x.Cause {
	case RuleDisabled:
		x.over = x.over || e.HasChange(fault.PresetApplied) || switches(e, fault.RuleOn, x.Rule)
	case FsyncIgnored:
		x.followLostFsync(e, own)
	case SyncFailed:
		x.worked = x.worked || own && e.DiskFailed
	case DataWiped, ForcedNewCluster, DataReplaced: // the start may fail
		x.worked = x.worked || own && e.Kind != event.Lost || e.Err == "" && e.HasMemberChange(x.Who, fault.Started)
	}
}

// switches reports whether e enables or disables the rule, as selected by how.
func switches(e *event.Event, how fault.Kind, rule string) bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool { return x.Kind == how && x.Rule == rule })
}

// followLostFsync tracks a disk that ignores fsync. Data is lost only if power fails before a successful fsync.
func (x *suspicion) followLostFsync(e *event.Event, own bool) {
	x.over = x.over || e.HasMemberChange(x.Who, fault.DiskRepaired)
	x.worked = x.worked || x.owes != 0 && e.HasMemberChange(x.Who, fault.PowerLost)
	switch {
	case !own || e.Kind != event.FsyncDone && e.Kind != event.BatchDone && e.Kind != event.SnapshotDone:
	case x.over:
		x.owes &^= 1 << e.Kind
	default:
		x.owes |= 1 << e.Kind
	}
}

// compare returns a positive number if x explains the violation better than o. It prefers a suspect introduced by the
// violating event, then one still in effect, then one on an involved member, and finally the Cause with higher
// precedence.
func (x *suspicion) compare(o *suspicion, m *Situation) int {
	score := func(x *suspicion) (n int) {
		if x.Event == m.Violation.Event {
			n += 4
		}
		if x.Cause != RuleDisabled || !x.over {
			n += 2
		}
		if x.Who == raft.None || x.Who == m.Violation.Member || x.Who == m.Violation.Peer || x.Who == m.Who {
			n++
		}
		return n
	}
	return cmp.Or(cmp.Compare(score(x), score(o)), cmp.Compare(o.Cause, x.Cause))
}
