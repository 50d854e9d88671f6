package invariant_test

import (
	"fmt"
	"slices"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// forger builds a history by hand, to show that every invariant can fail.
type forger struct {
	t     *testing.T
	c     *invariant.Checker
	view  state.View
	id    uint64
	found []string // names of the invariants violated so far
}

// newForger starts a history of three members with empty logs.
func newForger(t *testing.T) *forger {
	f := &forger{t: t, c: invariant.New(3)}
	f.view.Config = &config.Config{}
	for i := range 3 {
		f.view.Members = append(f.view.Members, &state.MemberView{ID: raft.ID(i + 1), Up: true, Incarnation: 1})
		f.log(raft.ID(i + 1))
	}
	return f
}

// log gives a member a log with the given terms, by recovering a real Raft node from it.
func (f *forger) log(id raft.ID, terms ...raft.Term) {
	p := raft.Persisted{Snapshot: raft.SnapshotMeta{Conf: raft.ConfState{Voters: []raft.ID{1, 2, 3}}}}
	for i, term := range terms {
		p.Entries = append(
			p.Entries,
			raft.Entry{Term: term, Index: raft.Index(i + 1), Data: fmt.Appendf(nil, "%d", term)},
		)
		p.HardState.Term = term
	}
	n, err := raft.New(raft.Config{ID: id, ElectionTick: 10, HeartbeatTick: 1}, p)
	if err != nil {
		f.t.Fatal(err)
	}
	f.view.Members[id-1].Raft = n.View()
}

// feed passes one event to the checker.
func (f *forger) feed(e event.Event) uint64 {
	f.id++
	e.ID = f.id
	for _, v := range f.c.Check(&e, forged{&f.view}) {
		if v.Event != e.ID || v.Name == "" {
			f.t.Errorf("incomplete violation %+v", v)
		}
		f.found = append(f.found, v.Name)
	}
	return f.id
}

func (f *forger) trace(id raft.ID, facts ...raft.TraceEvent) uint64 {
	return f.feed(event.Event{Kind: event.Handle, Member: id, Trace: facts})
}

// write writes the effects of event by to a member's WAL.
func (f *forger) write(id raft.ID, by uint64, saved event.WALSave) {
	f.feed(event.Event{Kind: event.WALWrite, Member: id, Causes: [2]uint64{by}, Payload: &saved})
}

// persist writes and syncs the effects of event by, and then sends the messages that waited for the sync.
func (f *forger) persist(id raft.ID, by uint64, last raft.Index, n int, leave ...*transport.Message) {
	f.write(id, by, event.WALSave{PrevIndex: last - raft.Index(n), Last: last})
	f.feed(event.Event{Kind: event.FsyncStart, Member: id})
	f.feed(event.Event{Kind: event.FsyncDone, Member: id, Payload: event.SyncedIndex(last), Sent: leave})
}

func (f *forger) send(k event.Kind, id raft.ID, m *transport.Message) {
	f.feed(event.Event{Kind: k, Member: id, Sent: []*transport.Message{m}})
}

func message(t raft.MessageType, from, to raft.ID, term raft.Term, index raft.Index) *transport.Message {
	return &transport.Message{Message: raft.Message{Type: t, From: from, To: to, Term: term, Index: index}}
}

func (f *forger) vote(from, to raft.ID, term raft.Term) {
	by := f.trace(from, raft.TraceEvent{Kind: raft.TraceVoteGranted, Peer: to, Term: term})
	f.persist(from, by, 0, 0, message(raft.MsgVoteResp, from, to, term, 0))
}

// elect is a valid election in which id wins with one other member's vote.
func (f *forger) elect(id, voter raft.ID, term raft.Term) {
	f.vote(voter, id, term)
	f.trace(id, raft.TraceEvent{Kind: raft.TraceElected, Term: term})
}

// propose makes a leader append and sync the entry at index.
func (f *forger) propose(id raft.ID, term raft.Term, index raft.Index) {
	f.persist(id, f.trace(id, raft.TraceEvent{Kind: raft.TraceProposed, Term: term, Index: index}), index, 1)
}

// store makes a follower append, sync and acknowledge the entries up to index.
func (f *forger) store(id, leader raft.ID, term raft.Term, from, to raft.Index) {
	msg := message(raft.MsgApp, leader, id, term, from-1)
	msg.Entries = make([]raft.Entry, to-from+1)
	by := f.feed(event.Event{
		Kind: event.Handle, Member: id, Msg: msg,
		Trace: []raft.TraceEvent{{Kind: raft.TraceAppended, Term: term, Index: to, Peer: leader}},
	})
	f.persist(id, by, to, len(msg.Entries), message(raft.MsgAppResp, id, leader, term, to))
}

func (f *forger) commit(id raft.ID, term raft.Term, index raft.Index, of int) {
	f.trace(id, raft.TraceEvent{Kind: raft.TraceCommit, Term: term, Index: index, N: of, Total: of})
}

func (f *forger) apply(id raft.ID, term raft.Term, index raft.Index, rev int64, changes int) {
	f.applied(id, event.Applied{Term: term, Index: index, Rev: rev, N: changes})
}

// install gives n3 a snapshot up to entry 1.
func (f *forger) install(term raft.Term, rev int64) {
	snapshot := &event.Snapshot{Term: term, Index: 1, Rev: rev}
	f.feed(event.Event{Kind: event.SnapshotInstall, Member: 3, Payload: snapshot})
}

// respond completes an operation.
func (f *forger) respond(body api.Body, called, returned clock.Time, rev int64) {
	op := &api.Op{
		Request:     api.Request{ID: api.OpID(len(f.view.Ops) + 1), Caller: &api.Caller{}, Body: body},
		State:       api.OpDone,
		CallTime:    called,
		ReturnTime:  returned,
		CallEvent:   uint64(called),
		ReturnEvent: uint64(returned),
		Rev:         rev,
	}
	f.view.Ops = append(f.view.Ops, op)
	f.feed(event.Event{Kind: event.ClientResponse, At: returned, Op: op.ID, Payload: &event.ClientResult{Rev: rev}})
}

// watch delivers a batch of revisions to a watching client.
func (f *forger) watch(revs ...int64) {
	if len(f.view.Ops) == 0 {
		f.view.Ops = append(
			f.view.Ops,
			&api.Op{Request: api.Request{ID: 1, Caller: &api.Caller{}, Body: &api.Watch{}}},
		)
	}
	op := *f.view.Ops[0]
	for _, rev := range revs {
		op.Received = append(slices.Clone(op.Received), mvcc.Event{KV: mvcc.KeyValue{Key: []byte("k"), ModRevision: rev}})
	}
	f.view.Ops[0] = &op
	f.feed(event.Event{Kind: event.WatchEvent, Op: 1, Payload: &event.ClientResult{N: len(revs)}})
}

// intervene passes the checker a change made by a command.
func (f *forger) intervene(x fault.Change) {
	f.feed(event.Event{Kind: event.UserCommand, Changes: []fault.Change{x}})
}

func (f *forger) restart(id raft.ID, after fault.Kind) {
	f.intervene(fault.Change{Kind: after, Members: []raft.ID{id}})
	f.view.Members[id-1].Incarnation++
	f.intervene(fault.Change{Kind: fault.Started, Members: []raft.ID{id}})
}

// committedWrite is a valid history: n1 leads term 1, and a write at index 1 is stored on n1 and n2, committed, applied
// and acknowledged.
func (f *forger) committedWrite() {
	f.elect(1, 2, 1)
	f.log(1, 1)
	f.propose(1, 1, 1)
	f.log(2, 1)
	f.store(2, 1, 1, 1, 1)
	f.commit(1, 1, 1, 3)
	f.apply(1, 1, 1, 2, 1)
	f.respond(&api.Put{}, 10, 20, 2)
	f.commit(2, 1, 1, 0)
	f.apply(2, 1, 1, 2, 1)
}

var forgeries = []struct {
	name  string
	want  []string // violated invariants; nil for a valid history
	forge func(f *forger)
}{
	{"an honest write", nil, func(f *forger) {}},
	{"two leaders of different terms", nil, func(f *forger) { f.elect(2, 3, 2) }},
	{"two leaders of a term", []string{"election_safety", "vote_quorum"}, func(f *forger) {
		f.log(3, 1)
		f.trace(3, raft.TraceEvent{Kind: raft.TraceElected, Term: 1})
	}},
	{"a vote for another", []string{"vote_once"}, func(f *forger) { f.vote(2, 3, 1) }},
	{"the same vote again", nil, func(f *forger) { f.vote(2, 1, 1) }},
	{"a vote after a restart", []string{"wal_recovery", "vote_once"}, func(f *forger) {
		f.restart(2, fault.Killed)
		f.vote(2, 3, 1)
	}},
	{"a leader without votes", []string{"vote_quorum"}, func(f *forger) {
		f.trace(1, raft.TraceEvent{Kind: raft.TraceElected, Term: 2})
	}},
	{"a leader that cuts its log", []string{"leader_append_only", "commit_monotonic"}, func(f *forger) {
		f.trace(1, raft.TraceEvent{Kind: raft.TraceTruncated, Index: 0, Aux: 1})
	}},
	{"a follower that cuts its tail", nil, func(f *forger) {
		f.log(2, 1, 1)
		f.store(2, 1, 1, 2, 2)
		f.trace(2, raft.TraceEvent{Kind: raft.TraceTruncated, Index: 1, Aux: 2})
	}},
	{"a leader that appends over its log", []string{"leader_append_only"}, func(f *forger) { f.propose(1, 1, 1) }},
	{"logs that differ below an entry", []string{"log_matching"}, func(f *forger) {
		f.log(1, 1, 3)
		f.propose(1, 3, 2)
		f.log(3, 2, 3)
		f.store(3, 1, 3, 1, 2)
	}},
	{"a stored entry that is not there", []string{"log_matching"}, func(f *forger) { f.store(2, 1, 1, 2, 2) }},
	{"a leader without a committed entry", []string{"leader_completeness", "durability"}, func(f *forger) {
		f.log(3)
		f.elect(3, 2, 2)
	}},
	{"a late leader of a lower term without it", nil, func(f *forger) {
		f.elect(2, 3, 3)
		f.log(2, 1, 3)
		f.propose(2, 3, 2)
		f.log(3, 1, 3)
		f.store(3, 2, 3, 1, 2)
		f.commit(2, 3, 2, 3)
		f.trace(1, raft.TraceEvent{Kind: raft.TraceStepDown})
		f.vote(3, 1, 2) // superseded by a later term on n3's disk
		f.trace(1, raft.TraceEvent{Kind: raft.TraceElected, Term: 2})
	}},
	{"an old leader commits behind a newer one's back", []string{"leader_completeness"}, func(f *forger) {
		f.log(2, 1)
		f.elect(2, 3, 2)
		f.log(1, 1, 1)
		f.propose(1, 1, 2)
		f.log(3, 1, 1)
		f.store(3, 1, 1, 1, 2)
		f.commit(1, 1, 2, 3)
	}},
	{"another entry is applied", []string{"state_machine_safety"}, func(f *forger) {
		f.log(3, 1)
		f.store(3, 1, 1, 1, 1)
		f.commit(3, 1, 1, 0)
		f.apply(3, 2, 1, 2, 1)
	}},
	{"an entry is skipped", []string{
		"state_machine_safety", "commit_monotonic", "state_machine_safety",
	}, func(f *forger) {
		f.apply(1, 1, 3, 3, 1)
	}},
	{"the commit index goes back", []string{"commit_monotonic"}, func(f *forger) { f.commit(2, 1, 1, 0) }},
	{"the commit index passes the log", []string{"commit_monotonic"}, func(f *forger) { f.commit(2, 1, 7, 0) }},
	{"the commit index after a restart", nil, func(f *forger) { f.restartIntact(2); f.commit(2, 1, 1, 0) }},
	{"a commit on one disk", []string{"durable_quorum"}, func(f *forger) {
		f.log(1, 1, 1)
		f.propose(1, 1, 2)
		f.commit(1, 1, 2, 3)
	}},
	{"a commit before the leader's own fsync", []string{"durable_quorum"}, func(f *forger) {
		f.log(1, 1, 1)
		f.trace(1, raft.TraceEvent{Kind: raft.TraceProposed, Term: 1, Index: 2})
		f.log(2, 1, 1)
		f.store(2, 1, 1, 2, 2)
		f.commit(1, 1, 2, 3)
	}},
	{"an acknowledgement before the fsync", []string{"persist_before_send"}, func(f *forger) {
		f.send(event.Handle, 2, message(raft.MsgAppResp, 2, 1, 1, 2))
	}},
	{"an acknowledgement of a term that the disk has left", nil, func(f *forger) {
		f.vote(2, 3, 5)
		f.send(event.Handle, 2, message(raft.MsgAppResp, 2, 1, 1, 2))
	}},
	{"a vote before the fsync", []string{"persist_before_send"}, func(f *forger) {
		f.feed(event.Event{
			Kind: event.Handle, Member: 2, Trace: []raft.TraceEvent{{Kind: raft.TraceVoteGranted, Peer: 3, Term: 4}},
			Sent: []*transport.Message{message(raft.MsgVoteResp, 2, 3, 4, 0)},
		})
	}},
	{"an fsync that began before the vote was written", []string{"persist_before_send"}, func(f *forger) {
		f.feed(event.Event{Kind: event.FsyncStart, Member: 2})
		by := f.trace(2, raft.TraceEvent{Kind: raft.TraceVoteGranted, Peer: 3, Term: 4})
		f.write(2, by, event.WALSave{})
		f.send(event.FsyncDone, 2, message(raft.MsgVoteResp, 2, 3, 4, 0))
	}},
	{"a synced entry is gone after a power cut", []string{"wal_recovery", "wal_recovery"}, func(f *forger) {
		f.log(2)
		f.restart(2, fault.PowerLost)
	}},
	{"an entry that was never written", []string{"wal_recovery"}, func(f *forger) {
		f.view.Members[1].Raft.Vote = 1
		f.log(2, 1, 1)
		f.view.Members[1].Raft.Vote = 1
		f.restart(2, fault.Killed)
	}},
	{
		"a member that goes on after a failed fsync",
		[]string{"stop_on_disk_error", "persist_before_send"},
		func(f *forger) {
			f.log(2, 1, 1)
			by := f.feed(event.Event{Kind: event.Handle, Member: 2, Trace: []raft.TraceEvent{
				{Kind: raft.TraceAppended, Term: 1, Index: 2, Peer: 1},
			}})
			f.write(2, by, event.WALSave{PrevIndex: 1, Last: 2})
			f.feed(event.Event{Kind: event.FsyncStart, Member: 2})
			f.feed(
				event.Event{Kind: event.FsyncDone, Member: 2, Incarnation: 1, DiskFailed: true, Err: "sync: input/output error"},
			)
			f.send(event.FsyncDone, 2, message(raft.MsgAppResp, 2, 1, 1, 2))
		},
	},
	{"a member that stops after a failed write", nil, func(f *forger) {
		down := *f.view.Members[1]
		down.Up, f.view.Members[1] = false, &down
		full := "write: no space left on device"
		f.feed(event.Event{Kind: event.WALWrite, Member: 2, Incarnation: 1, DiskFailed: true, Err: full})
	}},
	{"another revision on another member", []string{"revision_dense"}, func(f *forger) {
		f.log(3, 1)
		f.store(3, 1, 1, 1, 1)
		f.commit(3, 1, 1, 0)
		f.apply(3, 1, 1, 3, 1)
	}},
	{"a revision is left out", []string{"revision_dense"}, func(f *forger) {
		f.secondEntry()
		f.apply(1, 1, 2, 4, 1)
	}},
	{"a revision for nothing", []string{"revision_dense"}, func(f *forger) {
		f.secondEntry()
		f.apply(1, 1, 2, 3, 0)
	}},
	{"an acknowledged write that nobody applied", []string{"durability"}, func(f *forger) {
		f.respond(&api.Put{}, 30, 40, 9)
	}},
	{"a stale read", []string{"linearizable"}, func(f *forger) { f.respond(&api.Get{}, 30, 40, 1) }},
	{"an overlapping old read", nil, func(f *forger) { f.respond(&api.Get{}, 15, 40, 1) }},
	{"a put at a revision that was known", []string{"linearizable"}, func(f *forger) {
		f.respond(&api.Put{}, 30, 40, 2)
	}},
	{"a transaction that deletes at a revision that was known", []string{"linearizable"}, func(f *forger) {
		f.transacts(30, 40, 2, del("k", "l"), mvcc.OpResult{Delete: &mvcc.DeleteResult{Deleted: 1}})
	}},
	{"a transaction that finds nothing to delete", nil, func(f *forger) {
		f.transacts(30, 40, 2, del("k", "l"), mvcc.OpResult{Delete: &mvcc.DeleteResult{}})
	}},
	{"a transaction with the revision of an earlier entry", []string{"durability"}, func(f *forger) {
		f.secondEntry()
		applied := &event.Applied{Term: 1, Index: 2, Rev: 3, N: 1}
		f.feed(event.Event{Kind: event.Apply, Member: 1, Op: 2, Payload: applied})
		f.transacts(15, 40, 2, put("k"), mvcc.OpResult{Put: &mvcc.PutResult{}})
	}},
	{"a watch in order", nil, func(f *forger) { f.view.Ops = nil; f.watch(2, 3); f.watch(4) }},
	{"a watch that goes back", []string{"watch_ordered"}, func(f *forger) {
		f.view.Ops = nil
		f.watch(2, 3)
		f.watch(3)
	}},
	{"a watch out of order", []string{"watch_ordered"}, func(f *forger) { f.view.Ops = nil; f.watch(3, 2) }},
	{"a watch that repeats", []string{"watch_ordered"}, func(f *forger) { f.view.Ops = nil; f.watch(3, 3) }},
	{"a snapshot of what others applied", nil, func(f *forger) {
		f.trace(3, raft.TraceEvent{Kind: raft.TraceSnapshotInstalled, Index: 1, Term: 1})
		f.install(1, 2)
	}},
	{"a snapshot of another entry", []string{"snapshot_safety"}, func(f *forger) {
		f.trace(3, raft.TraceEvent{Kind: raft.TraceSnapshotInstalled, Index: 1, Term: 1})
		f.install(2, 2)
	}},
	{"a snapshot at another revision", []string{"snapshot_safety"}, func(f *forger) {
		f.install(1, 3)
	}},
	{"a snapshot that the disk refused", nil, func(f *forger) {
		f.view.Members[2].Up = false
		f.feed(event.Event{Kind: event.SnapshotInstall, Member: 3, DiskFailed: true})
	}},
	{"an old snapshot", []string{"snapshot_safety"}, func(f *forger) {
		f.trace(2, raft.TraceEvent{Kind: raft.TraceSnapshotInstalled, Index: 1, Term: 1})
	}},
	{"one voter more", nil, func(f *forger) {
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 3}})
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 3, 4}, Learners: []raft.ID{5}})
	}},
	{"another voter in one step", []string{"conf_safety"}, func(f *forger) {
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 3}})
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 4}})
	}},
	{"another voter through a joint configuration", nil, func(f *forger) {
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 3}})
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 4}, VotersOutgoing: []raft.ID{1, 2, 3}})
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 4}})
	}},
	{"a joint configuration that forgets who voted", []string{"conf_safety"}, func(f *forger) {
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 3}})
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 4}, VotersOutgoing: []raft.ID{1, 2}})
	}},
	{"a joint configuration that is left for other voters", []string{"conf_safety"}, func(f *forger) {
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 4}, VotersOutgoing: []raft.ID{1, 2, 3}})
		f.configure(1, raft.ConfState{Voters: []raft.ID{1, 2, 3}})
	}},
	{"a candidate that has not applied a configuration", []string{"conf_safety"}, func(f *forger) {
		f.confLog(2, 1)
		f.trace(2, raft.TraceEvent{Kind: raft.TraceCandidate, Term: 9})
	}},
	{"a configuration behind one that is not applied", []string{"conf_safety"}, func(f *forger) {
		f.confLog(1, 2)
		f.propose(1, 1, 2)
	}},
	{"a change of the configuration with one result", nil, func(f *forger) {
		f.changeConf([]raft.ID{1, 2, 3, 4}, []raft.ID{1, 2, 3, 4})
	}},
	{"a change of the configuration with two results", []string{"same_conf"}, func(f *forger) {
		f.changeConf([]raft.ID{1, 2, 3, 4}, []raft.ID{1, 2, 3})
	}},
	{"another configuration after a restart", []string{"same_conf"}, func(f *forger) {
		f.view.Members[2].Raft.Conf.Voters = []raft.ID{1, 2}
		f.restart(3, fault.Killed)
	}},
	{"what Raft finds impossible", []string{"raft_contract"}, func(f *forger) {
		f.trace(1, raft.TraceEvent{Kind: raft.TraceViolation, Rule: &raft.Rule{ID: "x"}})
	}},
}

// restartIntact restarts a member without data loss.
func (f *forger) restartIntact(id raft.ID) {
	f.view.Members[id-1].Raft.Vote = 1
	f.view.Members[id-1].Raft.Commit = 0
	f.restart(id, fault.Killed)
}

// secondEntry commits another entry of n1.
func (f *forger) secondEntry() {
	f.log(1, 1, 1)
	f.propose(1, 1, 2)
	f.log(2, 1, 1)
	f.store(2, 1, 1, 2, 2)
	f.commit(1, 1, 2, 3)
}

// TestEveryInvariantCanFail runs each forgery after a valid history, on both a checker and its clone.
func TestEveryInvariantCanFail(t *testing.T) {
	tripped := map[string]bool{}
	for _, x := range forgeries {
		t.Run(x.name, func(t *testing.T) {
			f := newForger(t)
			f.committedWrite()
			if f.found != nil {
				t.Fatalf("the valid prefix violates %v", f.found)
			}
			clone := *f
			clone.c = f.c.Clone()
			clone.view.Members = slices.Clone(f.view.Members)
			for i, m := range clone.view.Members {
				c := *m
				clone.view.Members[i] = &c
			}
			x.forge(f)
			if !slices.Equal(f.found, x.want) {
				t.Errorf("violated: %v, want %v", f.found, x.want)
			}
			x.forge(&clone)
			if !slices.Equal(clone.found, x.want) {
				t.Errorf("on a clone violated: %v, want %v", clone.found, x.want)
			}
			for _, name := range f.found {
				tripped[name] = true
			}
		})
	}
	for _, x := range storeForgeries {
		tripped[x.want] = true
	}
	for _, i := range invariant.Names() {
		if !tripped[i.Name] {
			t.Errorf("no forgery violates %s", i.Name)
		}
	}
}
