package pane

import (
	"strings"
	"testing"

	"etcdscope/cluster/disk"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/tui/frame"
)

// TestDiskOfADownMember says what a restart will find: after kill -9, after a power cut that tore a write, and where
// it does not start.
func TestDiskOfADownMember(t *testing.T) {
	w := classroom(t)
	s := w.everything()
	d := &w.member(5).Disk
	s.Selected = 5
	d.Files = []disk.File{{Name: "0000000000000000-0000000000000000.wal", Size: 64_000_000, Written: 1000, Synced: 880}}
	golden(t, "disk-killed", draw(NewDisk(), s, 80, 8))
	d.Torn, d.Files[0].Synced = true, 1000
	golden(t, "disk-torn", draw(NewDisk(), s, 80, 8))
	d.Torn, w.member(5).DownReason = false, "WAL: 0-0.wal:88: corrupt: the checksum does not match"
	golden(t, "disk-damaged", draw(NewDisk(), s, 80, 8))
}

// TestDiskDanger cuts the power in every situation that makes a difference. In the classroom n2 has all but entry 8 on
// its disk.
func TestDiskDanger(t *testing.T) {
	for _, c := range []struct {
		name    string
		off     []string
		synced  int64
		durable raft.Index
		state   wal.RecordInfo // the last record
		want    string
	}{
		{name: "an entry", synced: 420, durable: 7, want: "can lose x=8. Nobody was told that it is stored."},
		{name: "entries", synced: 180, durable: 4, want: "can lose x=5, no-op, x=7, +1, its vote for n2."},
		{name: "nothing", synced: 480, durable: 8, want: "now loses nothing."},
		{name: "a rule is off", off: []string{"fsync"}, synced: 420, durable: 8, want: "x=8. The rule fsync is off"},
		{name: "a lie", synced: 300, durable: 8, want: "can lose no-op, x=7, x=8. n2 takes it for stored"},
		{
			name: "only what is committed", synced: 420, durable: 8,
			state: wal.RecordInfo{Type: wal.StateType, Term: 3, Vote: 2, Index: 7}, want: "loses no entry and no vote.",
		},
		{
			name: "a vote", synced: 240, durable: 8,
			state: wal.RecordInfo{Type: wal.StateType, Term: 3, Vote: 2, Index: 7}, want: "its vote for n2. n2",
		},
	} {
		w := classroom(t)
		s, m := w.everything(), w.member(2)
		w.view.Config.Off, m.Disk.Files[1].Synced, m.Disk.Durable = c.off, c.synced, c.durable
		if c.state.Type != 0 {
			last := &m.Disk.Records[len(m.Disk.Records)-1]
			c.state.File, c.state.Offset, c.state.Length = last.File, last.Offset, last.Length
			*last = c.state
		}
		if got := danger(s, m); !strings.Contains(got, c.want) {
			t.Errorf("%s: want %q in %q", c.name, c.want, got)
		}
	}
}

// TestDiskColours holds that an entry that can be lost stands out from those that are stored.
func TestDiskColours(t *testing.T) {
	s, f := classroom(t).everything(), frame.New(80, 7)
	Draw(f, f.Bounds(), NewDisk(), s, true)
	if got := styleOf(t, f, 3, "page cache", 0); got != s.Theme.Warn {
		t.Errorf("entry 8 can be lost and has the style %+v", got)
	}
	if got := styleOf(t, f, 4, "on disk", 0); got != s.Theme.Synced {
		t.Errorf("entry 7 is stored and has the style %+v", got)
	}
}

// TestDiskCursor goes down to the oldest record, and back.
func TestDiskCursor(t *testing.T) {
	s := classroom(t).everything()
	p := NewDisk()
	p.Key("end", s)
	golden(t, "disk-oldest", draw(p, s, 60, 9))
	p.Key("home", s)
	if got := draw(p, s, 60, 9); !strings.Contains(got, "entry 8") {
		t.Errorf("home does not show the newest record:\n%s", got)
	}
}

func TestSize(t *testing.T) {
	for n, want := range map[int64]string{
		0: "0 B", 1023: "1023 B", 1024: "1.0 KiB", 64_000_000: "61.0 MiB", 2 << 30: "2.0 GiB", 5 << 40: "5120.0 GiB",
	} {
		if got := string(line(nil).size(n)); got != want {
			t.Errorf("%d bytes are written %q, want %q", n, got, want)
		}
	}
}

// TestDiskFaults draws every fault, on a member that runs and in the facts of another pane.
func TestDiskFaults(t *testing.T) {
	w := classroom(t)
	s := w.everything()
	w.member(2).Disk.Faults = []disk.Fault{
		{Kind: disk.Slow, N: 200_000, File: "wal"},
		{Kind: disk.Full, N: 120},
		{Kind: disk.SyncError},
		{Kind: disk.LostSync, File: "snap"},
		{Kind: disk.Torn, N: -1},
		{Kind: disk.Misdirect, N: 4096},
	}
	golden(t, "disk-faults", draw(NewDisk(), s, 80, 22))
	golden(t, "disk-faults-logs", draw(NewLogs(), s, 100, 20))
	s.Lang = i18n.Chinese
	golden(t, "disk-faults-zh", draw(NewDisk(), s, 60, 22))
}
