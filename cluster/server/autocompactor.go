package server

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

// autoCompactor proposes compactions according to --auto-compaction-mode and --auto-compaction-retention. It runs on
// every member, but only the leader proposes.
type autoCompactor struct {
	*env
	raft     raftInterface
	state    *stateMachine
	proposer *proposer

	nextRun     clock.Time // 0 if no run is scheduled
	revisions   []int64    // in periodic mode, the revision at each recent run, oldest first; copy-on-write
	lastRev     int64      // revision of the last proposed compaction, or 0
	lastSuccess clock.Time // local time of the last proposal, or of startup
}

func (c *autoCompactor) inject(v *env, r raftInterface, sm *stateMachine, p *proposer) {
	c.env, c.raft, c.state, c.proposer = v, r, sm, p
}

// start forgets the revisions sampled so far and schedules the first compaction check.
func (c *autoCompactor) start(cause uint64) {
	c.revisions, c.lastRev, c.lastSuccess = nil, 0, c.localNow()
	if f := &c.config.Flags; f.AutoCompactionRetention > 0 && f.CompactionMode() == config.ModePeriodic {
		c.revisions = []int64{c.state.kv.Revision()}
	}
	c.schedule(cause)
}

func (c *autoCompactor) schedule(cause uint64) {
	c.nextRun = c.afterLocal(c.config.Flags.CompactorInterval(), event.Task{Kind: event.AutoCompact, Cause: cause})
}

// run proposes a compaction if one is due, and schedules the next run.
func (c *autoCompactor) run(e *event.Event) bool {
	if !c.timerFired(&c.nextRun) {
		return false
	}
	rev := c.targetRevision()
	c.schedule(0)
	if rev <= 0 || rev == c.lastRev || !c.raft.isLeader() {
		return false
	}
	c.lastRev, c.lastSuccess = rev, c.localNow()
	e.Payload = &event.Revision{Rev: rev}
	c.proposer.proposeInternal(&pb.InternalRaftRequest{Compaction: &pb.CompactionRequest{Revision: rev}})
	c.raft.processReady(e)
	return true
}

// targetRevision returns the revision to compact to, or a value below 1 if no compaction is due. In periodic mode it
// also records the current revision. The first periodic compaction waits for the full retention period, and later ones
// happen at least hourly.
func (c *autoCompactor) targetRevision() int64 {
	f, current := &c.config.Flags, c.state.kv.Revision()
	if f.CompactionMode() == config.ModeRevision {
		return current - f.AutoCompactionRetention
	}
	oldest, interval := c.revisions[0], clock.Time(f.AutoCompactionRetention)
	c.revisions = append(slices.Clip(c.revisions), current)
	if len(c.revisions) > int(interval/f.CompactorInterval())+1 {
		c.revisions = c.revisions[1:]
	}
	if c.lastRev != 0 {
		interval = min(interval, config.MaxCompactInterval)
	}
	if c.localNow()-c.lastSuccess < interval {
		return 0
	}
	return oldest
}
