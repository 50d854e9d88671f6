package explain

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
)

// hypothesis is a candidate Diagnosis together with what the history shows about its effects.
type hypothesis struct {
	Diagnosis
	tookEffect  bool   // whether the suspected cause has had an observable effect
	cleared     bool   // whether the disk was repaired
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
