package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

// fileCommands holds commands that read or write the files of n1.
var fileCommands = []string{
	"defrag n1", "snapshot save copy.db --via n1", "endpoint hashkv n1", "compact now --physical --via n1",
	"get a --serializable --via n1", "put a 2 --via n1", "txn then put b 3; get a --via n1", "lease grant 9 --via n1",
	"watch a --rev 3 --via n1", "restart n2", "member add --learner", "move-leader n1", "del b --via n1",
}

var stopCommands = []string{"crash n1", "poweroff n1"}

// TestDamagedFiles damages a member's files while it is stopped or running. The member must either continue or stop
// with an error that names the damaged file. It must not panic, and no request may hang.
func TestDamagedFiles(t *testing.T) {
	first := runner{t: t, level: event.LevelSummary}
	first.start(config.Config{Nodes: 3, Seed: 1, Flags: config.Flags{SnapshotCount: 4, WALSegmentBytes: 1500}})
	first.play("until elected", "put a 1", "put b 1", "put a 2", "lease grant 60", "run 1s")
	first.play("put c 3", "put a 4", "put d 5", "run 1s")
	seen := map[string]int{}
	rapid.Check(t, func(r *rapid.T) {
		c, err := first.c.Clone()
		if err != nil {
			r.Fatal(err)
		}
		w := runner{t: t, c: c, level: event.LevelSummary}
		defer func() {
			if err := c.Close(); err != nil {
				r.Error(err)
			}
		}()
		w.damage(r, seen)
	})
	if testing.Short() {
		return // too few runs to cover every case
	}
	for _, file := range []string{"db", "wal", "snap"} {
		if seen[file+" at rest"] == 0 || seen[file+" at work"] == 0 {
			t.Errorf("damage to %s was never detected: %v", file, seen)
		}
	}
}

// damage stops n1 or gives it work, damages one of its files, and restarts it.
func (w *runner) damage(r *rapid.T, seen map[string]int) {
	when := rapid.SampledFrom([]string{"at rest", "at work"}).Draw(r, "when")
	if when == "at rest" {
		w.play(rapid.SampledFrom(stopCommands).Draw(r, "stop"))
	} else {
		w.play(
			rapid.SampledFrom(fileCommands).Draw(r, "command"),
			fmt.Sprintf("run %dms", rapid.IntRange(1, 40).Draw(r, "wait")),
		)
	}
	file, flipped := w.damageFile(r)
	w.play(rapid.SampledFrom(fileCommands).Draw(r, "next"), "run 1s")
	w.checkDownReason(r, file, when, seen)
	w.play("disk repair n1", rapid.SampledFrom(stopCommands).Draw(r, "end"), "restart n1", "run 10s")
	w.checkDownReason(r, file, when, seen)
	if flipped && file == "db" && w.c.View().Members[0].Up {
		r.Fatalf("n1 runs on a damaged db file:\n%s", w.out.String())
	}
	for _, o := range w.c.View().Ops {
		if o.State == api.OpPending && o.Kind() != opcode.ClientWatch {
			r.Fatalf("op %d, %v, is still pending:\n%s", o.ID, o.Kind(), w.out.String())
		}
	}
}

// damageFile injects a fault that damages a file of n1, either immediately or on a later write.
func (w *runner) damageFile(r *rapid.T) (file string, flipped bool) {
	file = rapid.SampledFrom([]string{"db", "wal", "snap"}).Draw(r, "file")
	faults := []string{"flip", "flip", "misdirect", "tear", "fill", "fsync-error", "lose-fsync"}
	fault := rapid.SampledFrom(faults).Draw(r, "fault")
	line := "disk " + fault + " n1 " + file
	if fault == "flip" || fault == "misdirect" {
		line += fmt.Sprint(" ", rapid.IntRange(0, 300).Draw(r, "at"))
	}
	w.play(line)
	return file, fault == "flip"
}

// checkDownReason checks that if n1 stopped by itself, its error names the damaged file.
func (w *runner) checkDownReason(r *rapid.T, file, when string, seen map[string]int) {
	switch m := w.c.View().Members[0]; {
	case file == "snap" && slices.ContainsFunc(m.Disk.Files, isBrokenSnapshot):
		seen[file+" "+when]++ // the member fell back to an older snapshot
	case m.Up || m.DownReason == state.DownCrashed || m.DownReason == state.DownPowerOff:
	case strings.Contains(m.DownReason, map[string]string{"db": "db", "wal": ".wal", "snap": ".snap"}[file]):
		seen[file+" "+when]++
	default:
		r.Fatalf("%s is damaged, but n1 stopped with %q:\n%s", file, m.DownReason, w.out.String())
	}
}

func isBrokenSnapshot(f disk.File) bool { return strings.HasSuffix(f.Name, ".snap.broken") }
