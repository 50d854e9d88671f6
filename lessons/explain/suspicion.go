package explain

import (
	"cmp"
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// suspicion is a suspect with what speaks against it.
type suspicion struct {
	Suspect
	worked bool   // it had an effect
	over   bool   // the rule is on again, or the disk is repaired
	owes   uint64 // the kinds of events, as bits, that a disk called stored and did not store
}

// later are the deeds that may have no effect.
var later = [NumCauses]bool{FsyncIgnored: true, SyncFailed: true, DataWiped: true, ForcedNewCluster: true, DataReplaced: true}

// follow looks for the effect of a deed in an event after it.
func (x *suspicion) follow(e *event.Event) {
	own := e.Member == x.Who && e.Kind != event.UserCommand
	switch x.Cause {
	case RuleDisabled:
		x.over = x.over || e.HasChange(fault.PresetApplied) || switches(e, fault.RuleOn, x.Rule)
	case FsyncIgnored:
		x.lies(e, own)
	case SyncFailed:
		x.worked = x.worked || own && e.DiskFailed
	case DataWiped, ForcedNewCluster, DataReplaced: // a start may be refused
		x.worked = x.worked || own && e.Kind != event.Lost || e.Err == "" && e.HasMemberChange(x.Who, fault.Started)
	}
}

// switches says whether an event switches a rule off, or on.
func switches(e *event.Event, how fault.Kind, rule string) bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool { return x.Kind == how && x.Rule == rule })
}

// lies follows a disk that stores nothing. That costs data if the power fails before an honest fsync.
func (x *suspicion) lies(e *event.Event, own bool) {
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

// compare says which of two suspects explains a broken promise better: one that broke it on the spot, then one that was
// not over, then one whose member is concerned. Only then does the kind of deed count.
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
