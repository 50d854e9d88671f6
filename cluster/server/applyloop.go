package server

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// applyLoop applies committed entries in log order, one per event.
type applyLoop struct {
	*env
	raft     applyRaft
	state    *stateMachine
	lock     *backendLock
	proposer *proposer
	handler  applyHandler

	committed     []raft.Entry // not yet applied
	scheduled     bool         // whether an Apply task is pending
	confChangeSeq uint64       // sequence number of the last Ready that committed a configuration change
	commitEvent   uint64       // ID of the event that last queued committed entries
}

// applyRaft is the part of raftNode that the applyLoop uses.
type applyRaft interface {
	hasUnsyncedEntries(readySeq uint64) bool
	appliedTo(index raft.Index)
}

// applyHandler executes the entries of the applyLoop.
type applyHandler interface {
	// applyEntry applies an entry to the state machine. resp is nil if no response is due yet.
	applyEntry(entry raft.Entry, e *event.Event) (requestID uint64, resp *api.Response)
	// entryApplied is called after the applied index has advanced.
	entryApplied(e *event.Event)
}

func (a *applyLoop) inject(v *env, r applyRaft, sm *stateMachine, lock *backendLock, p *proposer, h applyHandler) {
	a.env, a.raft, a.state, a.lock, a.proposer, a.handler = v, r, sm, lock, p, h
}

func (a *applyLoop) unshare() { a.committed = slices.Clone(a.committed) }

func isConfChange(entry raft.Entry) bool { return entry.Type != raft.EntryNormal }

// enqueue adds the committed entries of a Ready to the queue.
func (a *applyLoop) enqueue(entries []raft.Entry, readySeq uint64, e *event.Event) {
	a.committed = append(a.committed, entries...)
	if slices.ContainsFunc(entries, isConfChange) {
		a.confChangeSeq = readySeq
	}
	a.commitEvent = e.ID
}

// schedule schedules the next entry, unless it is already scheduled or has to wait.
func (a *applyLoop) schedule() {
	if a.scheduled || a.lock.held() || len(a.committed) == 0 || a.confChangeMustWait() {
		return
	}
	a.scheduled = true
	next := &a.committed[0]
	task := event.Task{Kind: event.Apply, Op: a.host.RequestOf(next.Term, next.Index), Cause: a.commitEvent}
	a.after(a.config.Timing.Apply, task)
}

// confChangeMustWait reports whether the next entry is a configuration change that must not be applied until the WAL
// has been synced.
//
// If the change were applied first, a power loss could leave the new voters in this member's backend while dropping log
// entries that those voters have. The new voters would reject this member's vote requests, and would not campaign
// either, because they do not know yet that they are voters. No leader could ever be elected. etcd avoids the problem
// by restarting with the configuration from its log.
func (a *applyLoop) confChangeMustWait() bool {
	return isConfChange(a.committed[0]) && a.raft.hasUnsyncedEntries(a.confChangeSeq)
}

// applyNext applies one entry and responds to its client. The consistent index advances in the same backend
// transaction, so that the entry is applied exactly once.
func (a *applyLoop) applyNext(e *event.Event) bool {
	a.scheduled = false
	if len(a.committed) == 0 || a.lock.held() {
		return false
	}
	if !a.ruleOn(config.RuleApplyInOrder) {
		a.swapNextTwo()
	}
	entry := a.committed[0]
	a.committed = a.committed[1:]
	applied := &event.Applied{Term: entry.Term, Index: entry.Index}
	e.Payload = applied
	a.state.kv.SetConsistentIndex(uint64(entry.Index), uint64(entry.Term))
	id, resp := a.handler.applyEntry(entry, e)
	if a.state.kv.Err() != nil {
		return true // the process ends after this event
	}
	if resp != nil {
		a.proposer.trigger(id, resp, e)
	}
	a.state.describe(applied)
	a.state.applied = entry.Index
	a.raft.appliedTo(entry.Index)
	a.handler.entryApplied(e)
	a.schedule()
	return true
}

// swapNextTwo simulates out-of-order application by exchanging the requests of the next two entries.
func (a *applyLoop) swapNextTwo() {
	if len(a.committed) < 2 {
		return
	}
	first, second := &a.committed[0], &a.committed[1]
	if first.Type == raft.EntryNormal && second.Type == raft.EntryNormal {
		first.Data, second.Data = second.Data, first.Data
	}
}

// lastQueuedIndex returns the index of the last entry that is waiting to be applied, or 0 if there is none.
func (a *applyLoop) lastQueuedIndex() raft.Index {
	if len(a.committed) == 0 {
		return 0
	}
	return a.committed[len(a.committed)-1].Index
}

// discardThrough drops the queued entries that are covered by a snapshot at index.
func (a *applyLoop) discardThrough(index raft.Index) {
	a.committed = slices.DeleteFunc(slices.Clone(a.committed), func(x raft.Entry) bool { return x.Index <= index })
}
