package inspector

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

// panel lets viewtest.Draw check the inspector like a view.
type panel struct {
	view.View
	*Inspector
}

func (p panel) Draw(f *frame.Frame, r frame.Rect, in *view.Input) { p.Inspector.Draw(f, r, in) }

// inspect draws the selection and checks that each of the given fields, a name and a value by turns, is on the screen.
func inspect(t *testing.T, in *view.Input, sel view.Selection, fields ...any) string {
	t.Helper()
	in.Selection = sel
	text := viewtest.Draw(t, panel{Inspector: &Inspector{}}, in, Width, 70).Trimmed()
	for i := 0; i < len(fields); i += 2 {
		_, rest, _ := strings.Cut(text, fmt.Sprint("┃ ", fields[i], " "))
		if words := strings.Fields(rest); len(words) == 0 || words[0] != fmt.Sprint(fields[i+1]) {
			t.Errorf("want %v = %v in\n%s", fields[i], fields[i+1], text)
		}
	}
	return text
}

func TestFieldsEqualState(t *testing.T) {
	viewtest.RunRandom(t, effort.Pick(2, 9, 60), func(t *testing.T, in *view.Input, _, _ int) {
		checkMember(t, in, in.View.Members[int(in.Pos)%len(in.View.Members)])
		for _, f := range in.View.InFlight[:min(2, len(in.View.InFlight))] {
			fields := []any{"Type", f.Type, "term", f.Term}
			switch f.Type {
			case raft.MsgApp:
				fields = append(fields, "prevLogIndex", f.Index, "prevLogTerm", f.LogTerm, "leaderCommit", f.Commit)
			case raft.MsgVote:
				fields = append(fields, "lastLogIndex", f.Index, "lastLogTerm", f.LogTerm)
			case raft.MsgAppResp:
				fields = append(fields, "success", !f.Reject, "Index", f.Index)
			}
			inspect(t, in, view.Selection{Kind: view.Message, Message: f.ID}, fields...)
		}
		if ops := in.View.Ops; len(ops) > 0 {
			inspect(t, in, view.Selection{Kind: view.Request, Op: ops[len(ops)-1].ID})
		}
		inspect(t, in, view.Selection{Kind: view.Event, Event: in.Pos})
	})
}

func checkMember(t *testing.T, in *view.Input, m *state.MemberView) {
	r := &m.Raft
	text := inspect(t, in, view.Selection{Kind: view.Member, Member: m.ID},
		"currentTerm", r.Term, "commitIndex", r.Commit, "lastApplied", r.Applied)
	for _, p := range r.Progress {
		row := fmt.Sprintf("n%d  %-10d %d ", p.ID, p.Next, p.Match)
		if m.IsLeader() && p.ID != m.ID && !strings.Contains(text, row) {
			t.Errorf("want %q in\n%s", row, text)
		}
	}
	if e, ok := r.Entry(r.Last); ok {
		inspect(t, in, view.Selection{Kind: view.Entry, Member: m.ID, Index: e.Index}, "Index", e.Index, "Term", e.Term)
	}
	if n := len(m.Disk.Records); n > 0 {
		record := m.Disk.Records[n-1]
		inspect(t, in, view.Selection{Kind: view.WALRecord, Member: m.ID, File: record.File, Offset: record.Offset})
	}
	for _, w := range m.Watchers {
		inspect(t, in, view.Selection{Kind: view.Watcher, Member: m.ID, Op: api.OpID(w.Request)},
			"start_revision", w.StartRev)
	}
	for _, l := range m.LeaseList(in.View.At) {
		inspect(t, in, view.Selection{Kind: view.Lease, Member: m.ID, Lease: int64(l.ID)}, "grantedTTL", l.TTL)
	}
	if m.Store == nil {
		return
	}
	inspect(t, in, view.Selection{Kind: view.Revision, Member: m.ID, Revision: m.Store.Revision})
	for _, key := range m.Store.Keys(1) {
		if kv, ok := m.Store.Get(key.Key, m.Store.Revision); ok {
			inspect(t, in, view.Selection{Kind: view.Key, Member: m.ID, Key: key.Key},
				"mod_revision", kv.ModRevision, "create_revision", kv.CreateRevision, "version", kv.Version)
		}
	}
}

func lastEntryRecord(t *testing.T, m *state.MemberView) (*wal.RecordInfo, view.Selection) {
	for _, r := range slices.Backward(m.Disk.Records) {
		if r.Type == wal.EntryType {
			return &r, view.Selection{Kind: view.WALRecord, Member: m.ID, File: r.File, Offset: r.Offset}
		}
	}
	t.Fatal("the WAL has no entry")
	return nil, view.Selection{}
}

func TestRecordShowsTheBytesOnDisk(t *testing.T) {
	in := viewtest.Start(t, config.Config{Nodes: 1}, "run 1s\nput /services/web/1 10.0.0.7:80\nrun 200ms").Input()
	m := in.View.Members[0]
	record, sel := lastEntryRecord(t, m)
	text := inspect(t, in, sel, " key", `"/services/web/1"`, " value", `"10.0.0.7:80"`)
	got := ""
	for _, row := range regexp.MustCompile(`[0-9a-f]{6} (( [0-9a-f]{2})+)`).FindAllStringSubmatch(text, -1) {
		got += row[1]
	}
	stored, _ := m.Disk.Frame(record)
	if want := fmt.Sprintf(" % x", stored.Bytes); got != want || !strings.Contains(text, "fsync has completed") {
		t.Errorf("the dump is%s, want%s:\n%s", got, want, text)
	}
}

func TestTornRecord(t *testing.T) {
	for seed := range uint64(20) {
		r := viewtest.Start(t, config.Config{Nodes: 1, Seed: seed}, "run 1s\nput big "+strings.Repeat("v", 1500)+
			"\nrun until last(n1) > stable(n1)\nrun 1ms\npoweroff n1")
		in := r.Input()
		_, in.Selection = lastEntryRecord(t, in.View.Members[0])
		if strings.Contains(strings.Join(Describe(in), "\n"), "Torn write: the 512-byte sector") {
			return
		}
	}
	t.Error("no power loss was shown as a torn write")
}

func TestPasswordsAreHidden(t *testing.T) {
	in := viewtest.Start(t, config.Config{Nodes: 1}, "run 1s\nuser add root:hunter2\nrun 500ms").Input()
	text := inspect(t, in, view.Selection{Kind: view.Entry, Member: 1, Index: in.View.Members[0].Raft.Last})
	if !strings.Contains(text, "(hidden)") || strings.Contains(text, "hunter2") {
		t.Errorf("got\n%s", text)
	}
}

func TestDumpMasksPasswords(t *testing.T) {
	password := strings.Repeat("hunter2", 10)
	for _, end := range []string{"run 500ms", "run until last(n1) > stable(n1)\nrun 1ms\npoweroff n1"} {
		for seed := range uint64(6) {
			in := viewtest.Start(t, config.Config{Nodes: 1, Seed: seed},
				"run 1s\nrule "+config.RulePasswordHashed+" off\nuser add root:"+password+"\n"+end).Input()
			_, in.Selection = lastEntryRecord(t, in.View.Members[0])
			text := strings.Join(Describe(in), "\n")
			if !strings.Contains(text, "** hides") || strings.Contains(text, fmt.Sprintf("% x", "unte")) ||
				strings.Contains(text, "hunter2") {
				t.Errorf("got\n%s", text)
			}
		}
	}
}

func TestScrollReachesTheEnd(t *testing.T) {
	in, p := viewtest.Start(t, config.Config{}, "run 1s").Input(), panel{Inspector: &Inspector{}}
	first := viewtest.Draw(t, p, in, 40, 10).Trimmed()
	for range 10 {
		p.Scroll("pgdown")
	}
	last := viewtest.Draw(t, p, in, 40, 10).Trimmed()
	if !strings.Contains(first, "lines") || strings.Contains(first, "restarts") || !strings.Contains(last, "restarts") {
		t.Errorf("first page:\n%s\nlast page:\n%s", first, last)
	}
}
