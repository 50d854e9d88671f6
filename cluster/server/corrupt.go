package server

import (
	"cmp"
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// corruptionChecker compares hashes of the key-value store between members. The leader does so periodically and raises
// the CORRUPT alarm on a mismatch. A restarting member can do so once before it joins, and stops on a mismatch.
type corruptionChecker struct {
	*env
	raft     raftInterface
	state    *stateMachine
	lock     *backendLock
	proposer *proposer

	checks  [numCheckKinds]*hashCheck // nil if no check of that kind is in progress
	nextRun [numCheckKinds]clock.Time // 0 if none is scheduled
	initial bool                      // whether checks[periodicCheck] is the check at startup
}

// checkKind selects which hashes a corruption check compares. It is stored in the Op field of a CorruptCheck task: the
// value kind starts a check, and kind+numCheckKinds signals that the check has timed out.
type checkKind int

const (
	periodicCheck    checkKind = iota // all keys at the current revision
	compactHashCheck                  // the hash computed by the latest compaction
	numCheckKinds
)

// hashCheck is a check in progress.
type hashCheck struct {
	local      mvcc.RevisionHash
	cause      uint64      // the event that started the check; identifies its timeout
	waitingFor []raft.ID   // peers that have not responded
	peers      []peerHash  // ordered by member ID
	barrier    readBarrier // in a periodic check, requested once all peers have responded
}

// peerHash is one peer's response.
type peerHash struct {
	member   raft.ID
	hash     mvcc.RevisionHash
	revision int64 // the peer's current revision when it responded
}

func (c *corruptionChecker) inject(v *env, r raftInterface, sm *stateMachine, lock *backendLock, p *proposer) {
	c.env, c.raft, c.state, c.lock, c.proposer = v, r, sm, lock, p
}

func (c *corruptionChecker) unshare() {
	for kind, check := range c.checks {
		if check != nil {
			clone := *check
			clone.waitingFor, clone.peers = slices.Clone(check.waitingFor), slices.Clone(check.peers)
			c.checks[kind] = &clone
		}
	}
}

// reset abandons the checks in progress after the backend has been replaced.
func (c *corruptionChecker) reset() { c.checks = [numCheckKinds]*hashCheck{} }

// startInitialCheck starts the check at startup (etcd: InitialCheck). Peers that do not respond in time are skipped.
func (c *corruptionChecker) startInitialCheck(cause uint64) error {
	local, err := c.state.kv.HashByRev(0)
	if err != nil {
		return fmt.Errorf("initial corruption check: %w", err)
	}
	check := c.requestPeerHashes(local, cause)
	c.initial, c.checks[periodicCheck] = true, check
	timeout := c.config.Timing.Request
	if len(check.waitingFor) == 0 {
		timeout = 0
	}
	c.after(timeout, event.Task{Kind: event.InitialCheck, Cause: cause})
	return nil
}

// finishInitialCheck returns an error if a peer with the same compaction revision has a different hash.
func (c *corruptionChecker) finishInitialCheck(e *event.Event) error {
	check := c.checks[periodicCheck]
	peers := check.comparablePeers()
	e.Payload = &event.Revision{Rev: check.local.Revision, Hash: uint64(check.local.Hash), N: len(peers)}
	if slices.ContainsFunc(peers, func(p peerHash) bool { return p.hash.Hash != check.local.Hash }) {
		return fmt.Errorf("%x found data inconsistency with peers", uint64(c.id))
	}
	c.initial, c.checks[periodicCheck] = false, nil
	return nil
}

// start schedules the recurring checks that the flags enable.
func (c *corruptionChecker) start(cause uint64) {
	c.schedule(periodicCheck, cause)
	c.schedule(compactHashCheck, cause)
}

func (c *corruptionChecker) schedule(kind checkKind, cause uint64) {
	interval := c.config.Flags.CorruptCheckTime
	if kind == compactHashCheck {
		interval = c.config.Flags.CompactHashCheckTime
	}
	c.nextRun[kind] = c.afterLocal(interval, event.Task{Kind: event.CorruptCheck, Op: api.OpID(kind), Cause: cause})
}

func (c *corruptionChecker) scheduleTimeout(kind checkKind) {
	task := event.Task{Kind: event.CorruptCheck, Op: api.OpID(kind + numCheckKinds), Cause: c.checks[kind].cause}
	c.after(c.config.Timing.Request, task)
}

// onTimer handles a CorruptCheck task. It starts a check if this member is the leader, or times one out.
func (c *corruptionChecker) onTimer(task *event.Task, e *event.Event) bool {
	kind := checkKind(task.Op) % numCheckKinds
	e.Op = 0 // not a client request
	if checkKind(task.Op) >= numCheckKinds {
		return c.timeout(kind, task.Cause, e)
	}
	if !c.timerFired(&c.nextRun[kind]) {
		return false
	}
	c.schedule(kind, 0)
	if !c.raft.isLeader() || c.lock.defragmenting || c.checks[kind] != nil {
		return false
	}
	local, ok := c.localHash(kind)
	if !ok {
		return false
	}
	e.Payload = &event.Revision{Rev: local.Revision, Hash: uint64(local.Hash)}
	c.checks[kind] = c.requestPeerHashes(local, e.ID)
	c.scheduleTimeout(kind)
	c.advance(kind, e)
	return true
}

func (c *corruptionChecker) localHash(kind checkKind) (hash mvcc.RevisionHash, ok bool) {
	if kind == periodicCheck {
		hash, err := c.state.kv.HashByRev(0)
		return hash, err == nil
	}
	hashes := c.state.kv.Hashes()
	if len(hashes) == 0 {
		return hash, false
	}
	return hashes[len(hashes)-1], true
}

// requestPeerHashes asks every peer for its hash at the same revision as this member's own hash.
func (c *corruptionChecker) requestPeerHashes(local mvcc.RevisionHash, cause uint64) *hashCheck {
	check := &hashCheck{local: local, cause: cause}
	for _, m := range c.state.cluster.Members {
		task := event.Task{Kind: event.PeerRequest, Cause: cause, Response: &api.Response{Rev: local.Revision}}
		if to := raft.ID(m.ID); to != c.id && c.host.SendToPeer(to, task) {
			check.waitingFor = append(check.waitingFor, to)
		}
	}
	return check
}

// serveHash responds to a peer's request for a hash. The response echoes the requested revision in its Count field.
func (c *corruptionChecker) serveHash(task *event.Task, e *event.Event) {
	rev := task.Response.Rev
	resp := &api.Response{Rev: c.state.kv.Revision(), Count: rev}
	var err error
	if resp.Hash, err = c.state.kv.HashByRev(rev); err != nil {
		resp.Err = apierr.Message(err)
	}
	e.Payload, e.Err = &event.Revision{Rev: rev}, resp.Err
	c.host.SendToPeer(task.From, event.Task{Kind: event.PeerResponse, Cause: e.ID, Response: resp})
}

// receiveHash records a peer's response. A peer that is behind or has compacted the revision returns an error, and is
// skipped.
func (c *corruptionChecker) receiveHash(task *event.Task, e *event.Event) bool {
	resp, from := task.Response, task.From
	e.Payload, e.Err = &event.Revision{Rev: resp.Count}, resp.Err
	for kind, check := range c.checks {
		if check == nil || check.local.Revision != resp.Count || !slices.Contains(check.waitingFor, from) {
			continue
		}
		check.waitingFor = slices.DeleteFunc(check.waitingFor, func(id raft.ID) bool { return id == from })
		if resp.Err == "" {
			check.peers = append(check.peers, peerHash{from, resp.Hash, resp.Rev})
			slices.SortFunc(check.peers, func(a, b peerHash) int { return cmp.Compare(a.member, b.member) })
		}
		if !c.initial {
			c.advance(checkKind(kind), e)
		} else if len(c.checks[periodicCheck].waitingFor) == 0 {
			c.after(0, event.Task{Kind: event.InitialCheck, Cause: e.ID})
		}
		return true
	}
	return false
}

// timeout handles the deadline of a corruption check. If the check is waiting for peers, it continues without those
// that have not responded. If it is waiting for its read index, it is abandoned.
func (c *corruptionChecker) timeout(kind checkKind, cause uint64, e *event.Event) bool {
	check := c.checks[kind]
	if check == nil || check.cause != cause {
		return false
	}
	if len(check.waitingFor) == 0 {
		c.checks[kind] = nil
		return false
	}
	check.waitingFor = nil
	c.scheduleTimeout(kind)
	c.advance(kind, e)
	return true
}

// advance takes the next step of a check once all peers have responded. A periodic check first waits for a read index,
// because a peer may legitimately have applied more entries than the leader.
func (c *corruptionChecker) advance(kind checkKind, e *event.Event) {
	switch check := c.checks[kind]; {
	case check == nil || len(check.waitingFor) > 0:
	case kind == compactHashCheck:
		c.checks[kind] = nil
		for _, id := range check.minority(c.id, len(c.state.cluster.Members)) {
			c.triggerCorruptAlarm(id, e)
		}
	case check.barrier.id == 0:
		check.barrier.id = c.nextRequestID()
		c.raft.readIndex(check.barrier.id)
		c.raft.processReady(e)
	case check.barrier.passed(c.state.applied):
		c.checks[kind] = nil
		if id, found := check.firstMismatch(c.state.kv.Revision(), c.state.kv.CompactRevision()); found {
			c.triggerCorruptAlarm(id, e)
		}
	}
}

// confirm records the index that the leader must apply before it evaluates a periodic check.
func (c *corruptionChecker) confirm(rs raft.ReadState) {
	if check := c.checks[periodicCheck]; check != nil {
		check.barrier.confirm(rs)
	}
}

// triggerCorruptAlarm proposes the CORRUPT alarm for a member, unless it is already active.
func (c *corruptionChecker) triggerCorruptAlarm(id raft.ID, e *event.Event) {
	e.Note = event.Note{Code: event.HashMismatch, Member: id}
	if alarm := (api.Alarm{Member: id, Kind: api.AlarmCorrupt}); !slices.Contains(c.state.alarms, alarm) {
		c.proposer.proposeInternal(wire.ActivateAlarmRequest(alarm))
		c.raft.processReady(e)
	}
}

// comparablePeers returns the peers whose hash covers the same range of revisions as the local one.
func (h *hashCheck) comparablePeers() []peerHash {
	return slices.DeleteFunc(slices.Clone(h.peers), func(p peerHash) bool {
		return p.hash.CompactRevision != h.local.CompactRevision
	})
}

// firstMismatch returns the first peer that is ahead of the leader's revision or compaction revision, or that has a
// different hash for the same range of revisions (etcd: PeriodicCheck).
func (h *hashCheck) firstMismatch(revision, compactRevision int64) (raft.ID, bool) {
	for _, p := range h.peers {
		differs := p.hash.CompactRevision == h.local.CompactRevision && p.hash.Hash != h.local.Hash
		if p.revision > revision || p.hash.CompactRevision > compactRevision || differs {
			return p.member, true
		}
	}
	return raft.None, false
}

// minority returns the members whose hash differs from that of a majority of the cluster (etcd: CompactHashCheck). If
// the hashes differ and none has a majority, the corrupt member cannot be identified, and the result contains only
// raft.None.
func (h *hashCheck) minority(self raft.ID, clusterSize int) (ids []raft.ID) {
	all := append(h.comparablePeers(), peerHash{member: self, hash: h.local})
	count := func(hash uint32) (n int) {
		for _, p := range all {
			if p.hash.Hash == hash {
				n++
			}
		}
		return n
	}
	if count(h.local.Hash) == len(all) {
		return nil
	}
	for _, p := range all {
		if 2*count(p.hash.Hash) <= clusterSize {
			ids = append(ids, p.member)
		}
	}
	if len(ids) == len(all) {
		return []raft.ID{raft.None}
	}
	slices.Sort(ids)
	return ids
}
