package lease

// CheckpointBatch is the maximum number of leases in one checkpoint request, as in etcd.
const CheckpointBatch = 1000

// Checkpoint records the remaining TTL of a lease, in seconds. The leader replicates it so that the next leader does
// not reset the lease to its full TTL. A value of 0 clears the previous checkpoint.
type Checkpoint struct {
	ID        ID
	Remaining int64
}

// scheduleCheckpoint schedules the next checkpoint of a lease whose expiry was just set.
func (r *Lessor) scheduleCheckpoint(l *lease, now Time) { r.scheduleCheckpointFor(l, l.left(), now) }

// scheduleCheckpointFor schedules the next checkpoint of a lease with left seconds remaining. None is needed if that is
// within the checkpoint interval.
func (r *Lessor) scheduleCheckpointFor(l *lease, left int64, now Time) {
	next := Forever
	if r.tracksExpiry() && left > r.config.CheckpointInterval && r.config.Checkpoints {
		next = now + r.seconds(r.config.CheckpointInterval)
	}
	r.checkpoints.move(l, &l.checkpoint, next)
}

// SetCheckpoints enables or disables checkpointing.
func (r *Lessor) SetCheckpoints(on bool, now Time) {
	if r.config.Checkpoints == on {
		return
	}
	r.config.Checkpoints = on
	for _, l := range r.all() {
		r.scheduleCheckpoint(r.mutable(l), now)
	}
}

// DueCheckpoints returns up to limit checkpoints to propose (CheckpointBatch if limit is 0). It schedules each lease's
// next checkpoint immediately, in case the proposal is lost. Applying the checkpoint reschedules it.
func (r *Lessor) DueCheckpoints(now Time, limit int) (due []Checkpoint) {
	if limit <= 0 {
		limit = CheckpointBatch
	}
	for range limit {
		l, at := r.first(r.checkpoints, (*lease).checkpointAt)
		if l == nil || at > now {
			break
		}
		l = r.mutable(l)
		left := int64((l.expiry - now + r.config.Second - 1) / r.config.Second)
		r.scheduleCheckpointFor(l, left, now)
		if l.expiry > now && left < l.ttl {
			due = append(due, Checkpoint{l.id, left})
		}
	}
	return due
}

// NextCheckpoint returns the time at which the next checkpoint is due. ok is false if none is scheduled.
func (r *Lessor) NextCheckpoint() (at Time, ok bool) {
	l, at := r.first(r.checkpoints, (*lease).checkpointAt)
	return at, l != nil
}

// Checkpoint applies a checkpoint and returns the lease's updated row, or ErrNotFound.
func (r *Lessor) Checkpoint(c Checkpoint, now Time) (Row, error) {
	l := r.find(c.ID)
	if l == nil {
		return Row{}, ErrNotFound
	}
	l = r.mutable(l)
	l.remaining = c.Remaining
	r.scheduleCheckpoint(l, now)
	saved := *l
	if r.config.Rules.CheckpointNotSaved {
		saved.remaining = 0
	}
	return rowOf(&saved), nil
}
