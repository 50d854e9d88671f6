package interop

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/lease"
	"go.etcd.io/etcd/server/v3/storage/schema"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// replayed is a data directory opened by both implementations, with all committed entries applied.
type replayed struct {
	outcome
	ours *mvcc.Store
	etcd *etcdStore
}

// replay recovers a data directory as a member does: it opens the WAL and the database, and applies the entries from
// the consistent index to the commit index. Each implementation gets its own copy, because opening a WAL may repair it.
func replay(t *testing.T, c *cluster.Cluster, member raft.ID, what string) replayed {
	t.Helper()
	mine, dir := filepath.Join(t.TempDir(), "ours"), filepath.Join(t.TempDir(), "etcd")
	check(t, c.Export(member, mine))
	check(t, c.Export(member, dir))
	d, err := wal.OpenDir(walOf(mine))
	check(t, err)
	_, ours := openOurs(t, d, wal.Options{})
	check(t, d.Close())
	w, etcd := openEtcd(walOf(dir))
	if _, err := compareOutcomes(ours, etcd); err != nil || w == nil {
		t.Fatalf("%s: WAL: %v, ours %v\netcd %v", what, err, ours, etcd)
	}
	check(t, w.Close())
	checkFile(t, dbOf(dir))
	r := replayed{outcome: ours, ours: openOurStore(t, t.TempDir(), dbOf(mine))}
	r.etcd = openEtcdStore(dbOf(dir))
	index, term := schema.ReadConsistentIndex(r.etcd.backend.ReadTx())
	if index != r.ours.ConsistentIndex() || term != r.ours.ConsistentTerm() {
		t.Fatalf("%s: etcd reads consistent index %d/t%d", what, index, term)
	}
	for i := range etcd.entries {
		if e := &etcd.entries[i]; uint64(e.Index) > index && e.Index <= etcd.state.Commit {
			r.apply(t, e)
		}
	}
	return r
}

// apply applies an entry to both stores.
func (r *replayed) apply(t *testing.T, e *raft.Entry) {
	t.Helper()
	var req etcdserverpb.InternalRaftRequest
	check(t, proto.Unmarshal(e.Data, &req))
	ours, etcd := r.ours.Write(), r.etcd.write()
	switch {
	case req.Put != nil:
		ours.Put(req.Put.Key, req.Put.Value, req.Put.Lease, false)
		etcd.Put(req.Put.Key, req.Put.Value, lease.LeaseID(req.Put.Lease))
	case req.DeleteRange != nil:
		end := req.DeleteRange.RangeEnd
		switch {
		case len(end) == 0:
			end = nil
		case len(end) == 1 && end[0] == 0:
			end = []byte{}
		}
		ours.DeleteRange(req.DeleteRange.Key, end, false)
		etcd.DeleteRange(req.DeleteRange.Key, end)
	case len(e.Data) > 0:
		t.Fatalf("entry %d holds %v", e.Index, &req)
	}
	etcd.End()
	ours.End()
}

func (r *replayed) close(t *testing.T) {
	t.Helper()
	r.etcd.close(t)
	check(t, r.ours.Backend().Close())
}

// compareView compares a member's view with etcd's store, for every key at every revision that both have.
func (r *replayed) compareView(t *testing.T, v *mvcc.View, what string) (read int) {
	t.Helper()
	keys := v.Keys(1 << 20)
	for rev := int64(1); rev <= min(v.Revision, r.etcd.kv.Rev()); rev++ {
		for _, k := range keys {
			kv, ok := v.Get(k.Key, rev)
			res, err := rangeEtcd(r.etcd.kv, []byte(k.Key), nil, mvcc.RangeOptions{Rev: rev})
			check(t, err)
			if ok != (len(res.KVs) == 1) || ok && !sameKV(kv, res.KVs[0]) {
				t.Fatalf("%s: %s at %d is %+v, etcd reads %+v", what, k.Key, rev, kv, res.KVs)
			}
			read++
		}
	}
	return read
}

// workload is a cluster under continuous client writes.
type workload struct {
	*cluster.Cluster
	rounds int
}

func (w *workload) do(t *testing.T, cmd control.Command) {
	t.Helper()
	var e event.Event
	check(t, w.Do(cmd, &e))
}

// steps runs n events, with one write every ten.
func (w *workload) steps(t *testing.T, n int) {
	t.Helper()
	var e event.Event
	for i := range n {
		if i%10 == 0 {
			w.rounds++
			line := fmt.Sprintf("put k%d '%s'", w.rounds%13, strings.Repeat(fmt.Sprintf("%d.", w.rounds), w.rounds%200))
			if w.rounds%7 == 0 {
				line = fmt.Sprintf("del k%d k5", w.rounds%13)
			}
			call, err := command.Parse(line, 3, 0)
			check(t, err)
			w.do(t, *call.Command)
		}
		if !w.Step(&e) {
			t.Fatal("nothing happens any more")
		}
	}
}

// TestExport exports the data directories at arbitrary events of a run with crashes and power losses. etcd must read
// each WAL and database and, after replay, have the same keys at every revision.
func TestExport(t *testing.T) {
	c, err := cluster.New(config.Config{
		Seed: 7, Nodes: 3, Flags: config.Flags{WALSegmentBytes: 20_000},
	}, t.TempDir())
	check(t, err)
	w := &workload{Cluster: c}
	read, repaired := 0, 0
	for round := range 12 * min(scale(), 10) {
		w.steps(t, 257)
		victim := raft.ID(round%3 + 1)
		switch round % 4 {
		case 1:
			w.do(t, command.MemberCommand(opcode.Crash, victim))
		case 2:
			w.do(t, command.MemberCommand(opcode.Poweroff, 1, 2, 3))
		}
		for id := raft.ID(1); id <= 3; id++ {
			what := fmt.Sprintf("event %d, member %d", c.Events(), id)
			r := replay(t, c, id, what)
			if r.metadata != (wal.Metadata{NodeID: uint64(id), ClusterID: 7}) {
				t.Errorf("%s: %+v", what, r.metadata)
			}
			if r.class == torn {
				repaired++
			}
			if m := c.View().Member(uint64(id)); m.Store != nil {
				read += r.compareView(t, m.Store, what)
			}
			read += compareAll(t, r.ours, r.etcd)
			r.close(t)
		}
		w.do(t, command.MemberCommand(opcode.Restart, 1, 2, 3))
	}
	check(t, c.Close())
	t.Logf("%d reads, %d torn tails", read, repaired)
	if read < 1000 {
		t.Error("the run shows nothing")
	}
}
