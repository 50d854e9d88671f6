package server

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/hashing"
)

// Reasons for leaving a field out of the state hash. The hash is a check that two runs are in the same state, not a
// complete encoding of it, and adding a field invalidates all recorded sessions. A new field that affects behavior
// should nevertheless be hashed, together with a new session.EngineVersion.
const (
	isInput      = "fixed by the simulation's configuration and commands, which replay reproduces"
	forObservers = "only annotates events and views"
	inQueue      = "mirrors a scheduled task, and the Host hashes its queue"
	onDisk       = "derived from the files, which are hashed"
	inRaft       = "copied from Raft's log or state, which are hashed"
	inRequest    = "identified by a request ID or message ID that is hashed"
	// notYetHashed marks state that does affect behavior. A difference shows up only in the hash of later events.
	notYetHashed = "left out when the hash was defined; covered indirectly by the event hash"
)

// unhashed lists the fields that Server.HashInto ignores. An entry covers everything below its path.
var unhashed = map[string]string{
	"host": isInput, "config": isInput, "id": isInput, "forceNewCluster": isInput, "leaseReads": isInput,
	"dir.origin": isInput, "dir.joinExisting": isInput,
	"dir.path": "a temporary directory that differs between runs",

	"view": forObservers, "dirty": forObservers, "lastRaft": forObservers,
	"recovery": forObservers, "dir.stopped": forObservers, "dir.tornWrite": forObservers,
	"storage.repaired": forObservers, "state.lastRead": forObservers, "transport.heartbeats": forObservers,
	"raft.timerReset": forObservers, "raft.syncDoneAt": forObservers, "raft.ready.cause": forObservers,
	"applyLoop.commitEvent": forObservers, "reads.round.leader": forObservers, "metrics": forObservers,

	"raft.nextTick": inQueue, "batch.scheduled": inQueue, "watches.syncScheduled": inQueue,
	"compactor.scheduled": inQueue, "autoCompact.nextRun": inQueue, "checker.nextRun": inQueue,
	"restore.startedBy": inQueue, "defrag.run.request": inQueue,

	"storage.wal": onDisk, "restore.wal": onDisk,
	"dir.backend":    "bbolt's pages are not deterministic; the contents are hashed through state.kv",
	"dir.snapDBs.db": "identified by its index",

	"raft.ready.snapshot": inRaft, "raft.ready.hardState": inRaft, "raft.ready.entries": inRaft,

	"proposer.inflight.Request": inRequest, "proposer.inflight.data": inRequest,
	"proposer.inflight.confChange": inRequest, "proposer.inflight.err": inRequest,
	"proposer.awaitingLeader.Request": inRequest, "proposer.awaitingLeader.data": inRequest,
	"proposer.awaitingLeader.confChange": inRequest, "proposer.awaitingLeader.err": inRequest,
	"proposer.awaitingLeader.authRevision": "always 0, because a login never waits for a leader here",
	"watches.streams.Request":              "identified by its watcher in state.watchers",
	"watches.streams.watcher":              "mirrors state.watchers",

	"lock.defragmenting":     "true exactly if defrag.run is not nil",
	"defrag.run.rowsPerStep": "derived from defrag.run.total",
	"raft.panicMsg":          "empty between events, because the process ends with the event that sets it",

	"state.results": notYetHashed,

	"downReason": notYetHashed, "snapshots.memoryIndex": notYetHashed,
	"requestSeq": notYetHashed, "deferred": notYetHashed, "startedAt": notYetHashed, "dir.used": notYetHashed,
	"raft.ready.afterSync": notYetHashed, "raft.syncPoint": notYetHashed, "raft.electedAt": notYetHashed,
	"raft.lastTick": notYetHashed, "proposer.inflight.authRevision": notYetHashed,
	"applyLoop.confChangeSeq": notYetHashed, "batch.forced": notYetHashed,
	"reads.pending.inRound": notYetHashed, "reads.round.index": notYetHashed,
	"reads.round.startedAt": notYetHashed, "reads.round.sentAt": notYetHashed,
	"readiness.restarted": notYetHashed, "readiness.barrier.confirmed": notYetHashed,
	"readiness.barrier.index": notYetHashed, "readiness.sentAt": notYetHashed, "readiness.sentTerm": notYetHashed,
	"readiness.nextPublish": notYetHashed, "watches.streams.sentEvents": notYetHashed,
	"watches.noLeaderTicks": notYetHashed, "leases.parked.index": notYetHashed, "leases.parked.expired": notYetHashed,
	"expirer.leadershipCheck": notYetHashed, "expirer.leadershipConfirmed": notYetHashed,
	"maintenance.backups": notYetHashed, "compactor.physical": notYetHashed, "defrag.run.blocked": notYetHashed,
	"autoCompact.revisions": notYetHashed, "autoCompact.lastRev": notYetHashed, "autoCompact.lastSuccess": notYetHashed,
	"checker.checks[0].local": notYetHashed, "checker.checks[0].cause": notYetHashed,
	"checker.checks[0].peers": notYetHashed, "checker.checks[0].barrier": notYetHashed,
	"checker.checks[1]": notYetHashed,
}

const (
	immutable   = "never modified in place"
	copyOnWrite = "copied before each modification"
)

// shared lists the fields whose memory Server.Clone does not copy, by path or by type.
var shared = map[string]string{
	"host": "replaced by the argument of Clone",
	"view": "a cache that Clone clears",

	"*api.Request": immutable, "*transport.Message": immutable,
	"config": immutable, "dir.origin": immutable, "dir.stopped": immutable, "recovery": immutable,
	"lastRaft": immutable, "state.lastRead": immutable, "snapshots.saving": immutable,
	"raft.ready.snapshot": immutable, "raft.ready.hardState": immutable, "raft.ready.entries": immutable,
	"raft.ready.afterSync": immutable, "raft.syncPoint": immutable,
	"proposer.inflight.data": immutable, "proposer.inflight.confChange": immutable,
	"proposer.awaitingLeader.data": immutable, "proposer.awaitingLeader.confChange": immutable,

	"dir.snapDBs": copyOnWrite, "state.cluster": copyOnWrite, "state.alarms": copyOnWrite,
	"readiness.held": copyOnWrite, "maintenance.backups": copyOnWrite, "autoCompact.revisions": copyOnWrite,
	"defrag.run.blocked": copyOnWrite,
}

func TestEveryFieldIsHashed(t *testing.T) {
	base := startedServer(t)
	hash := func(s *Server) uint64 {
		var h hashing.Hasher
		s.HashInto(&h)
		return uint64(h)
	}
	for _, problem := range checkHashed(func() *Server { return filledClone(t, base) }, hash, unhashed) {
		t.Error(problem)
	}
}

func TestEveryFieldIsCloned(t *testing.T) {
	s := filledClone(t, startedServer(t))
	for _, problem := range checkCloned(s, cloneServer(t, s), shared) {
		t.Error(problem)
	}
}

// TestComponentsDoNotReferToServer checks that a component can reach the Server only through a handler interface.
func TestComponentsDoNotReferToServer(t *testing.T) {
	walk(startedServer(t), func(f field) bool {
		if typ := f.value.Type(); typ == reflect.TypeFor[*Server]() || typ == reflect.TypeFor[*process]() {
			t.Errorf("%s has type %v; use a handler interface", f.path, typ)
		}
		return true
	})
}

// faulty has one instance of each mistake that the checks must detect.
type faulty struct {
	hashed, forgotten int
	items             []faultyItem
	aliased           []int
	dropped           []int
	index             map[int]int
	link              *int
}

type faultyItem struct{ hashed, forgotten bool } //nolint:unused // forgotten is set only by reflection

func newFaulty() *faulty {
	f := &faulty{index: map[int]int{}}
	f.link = &f.hashed
	fill(f)
	return f
}

func TestFieldChecksDetectMistakes(t *testing.T) {
	hash := func(f *faulty) uint64 {
		h := hashing.Hasher(f.hashed + len(f.aliased) + len(f.dropped))
		h.Bool(f.items[0].hashed)
		return uint64(h)
	}
	problems := checkHashed(newFaulty, hash, map[string]string{"hashed": "stale", "renamed": "stale"})
	wantProblems(t, problems, "forgotten", "hashed", "index", "items.forgotten", "renamed")

	original := newFaulty()
	clone := *original
	clone.items, clone.dropped, clone.forgotten = slices.Clone(original.items), nil, 0
	problems = checkCloned(original, &clone, map[string]string{"renamed": "stale"})
	wantProblems(t, problems, "aliased", "dropped", "forgotten", "index", "link", "renamed")
}

func wantProblems(t *testing.T, problems []string, paths ...string) {
	t.Helper()
	var got []string
	for _, p := range problems {
		got = append(got, strings.Fields(p)[0])
	}
	if slices.Sort(got); !slices.Equal(got, paths) {
		t.Errorf("got problems with %v, want %v:\n%s", got, paths, strings.Join(problems, "\n"))
	}
}

func startedServer(t *testing.T) *Server { return newTestCluster(t, config.Config{}).servers[1] }

func cloneServer(t *testing.T, s *Server) *Server {
	t.Helper()
	c, err := s.Clone(s.host)
	must(t, err)
	t.Cleanup(func() { must(t, c.Close()) })
	return c
}

// filledClone returns a clone of s in which no field has its zero value, so that all conditional state is present.
func filledClone(t *testing.T, s *Server) *Server {
	c := cloneServer(t, s)
	c.restore.wal = c.storage.wal.Clone(c.dir.disk)
	fill(c)
	return c
}
