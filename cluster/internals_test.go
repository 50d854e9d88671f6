package cluster

import (
	"bytes"
	"slices"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft/wal"
)

// TestInternalsPredictRestart cuts the power at many moments of a run. What the view says about the disk of a member
// that is down must be what the member then finds on it.
func TestInternalsPredictRestart(t *testing.T) {
	for _, off := range [][]string{nil, {"fsync"}} {
		c := start(t, config.Config{Seed: 3, Nodes: 1, Off: off})
		w := writer{c: c}
		var e event.Event
		lost, stored := 0, int64(0)
		for i := range 400 {
			if w.step(t, &e); i%7 == 0 {
				n, rows := checkRestart(t, c)
				lost, stored = lost+n, stored+rows
			}
		}
		if lost == 0 || stored == 0 && off == nil {
			t.Errorf("off %v: %d records lost, %d rows stored; the run tests nothing", off, lost, stored)
		}
	}
}

// checkRestart returns the number of records that a power loss destroys, and the number of rows that it spares.
func checkRestart(t *testing.T, original *Cluster) (lost int, rows int64) {
	t.Helper()
	c, err := original.Clone()
	if err != nil {
		t.Fatal(err)
	}
	defer closeCluster(t, c)
	before := c.View().Members[0]
	frames := framesOf(&before.Disk)
	mustDo(t, c, opcode.Poweroff, allMembers(c))
	if !slices.EqualFunc(frames, framesOf(&before.Disk), bytes.Equal) {
		t.Fatal("the power loss changed an earlier view")
	}
	down := c.View().Members[0]
	var last wal.RecordInfo
	for _, r := range down.Disk.Records {
		if f, _ := down.Disk.Frame(&r); f.State != wal.Intact {
			lost++
		} else if lost == 0 && f.Entry != nil {
			last = r
		}
	}
	mustDo(t, c, opcode.Restart, allMembers(c))
	up := c.View().Members[0]
	if up.Recovery == nil || up.Stopped != nil || down.Stopped.Store != before.Store {
		t.Fatalf("recovery %v, stopped %v", up.Recovery, up.Stopped)
	}
	// Records that are too old to be listed may be lost as well, unless they were synced.
	allListed := down.Disk.Records[0].Offset <= before.Disk.Files[0].Synced
	if last.Index != 0 && allListed && up.Recovery.Last != last.Index {
		t.Errorf("the last intact entry was %d, but the restart read up to %d", last.Index, up.Recovery.Last)
	}
	rows = int64(len(up.Store.NewestRows(1 << 20)))
	db := down.DB
	if db.ConsistentIndex != up.Store.SavedIndex || db.Rows != rows || max(db.Revision, 1) != up.Store.Revision {
		t.Errorf("down: %+v; restarted: index %d, revision %d, %d rows", db, up.Store.SavedIndex, up.Store.Revision, rows)
	}
	return lost, rows
}

func framesOf(d *state.DiskView) (frames [][]byte) {
	for i := range d.Records {
		f, _ := d.Frame(&d.Records[i])
		frames = append(frames, f.Bytes)
	}
	return frames
}
