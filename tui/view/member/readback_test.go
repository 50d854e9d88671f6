package member

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

// reader reads a frame back and compares it with the member's state.
type reader struct {
	*testing.T
	f  *frame.Frame
	in *view.Input
	m  *state.MemberView
	l  *layout
}

// readBack draws the view and checks that every number on it is true, and that what is omitted is counted.
func readBack(t *testing.T, v *View, in *view.Input, w, h int) {
	t.Helper()
	r := reader{t, viewtest.Draw(t, v, in, w, h), in, in.Member(), &v.layout}
	if fresh := viewtest.Draw(t, New(), in, w, h); !fresh.Equal(r.f) {
		t.Errorf("a new view draws something else:\n%s", fresh.Trimmed())
	}
	for _, s := range v.follow(in, r.m).steps {
		if stepName(in, &s) == "" {
			t.Errorf("the step %s has no name", s.name)
		}
	}
	r.checkFields()
	shown := map[part]int{}
	for _, target := range in.Targets {
		box := part(slices.IndexFunc(r.l.boxes[:], func(b frame.Rect) bool {
			return b.Contains(target.Rect.X, target.Rect.Y)
		}))
		shown[box]++
		r.checkTarget(&target, box)
	}
	r.checkCounts(shown)
	if t.Failed() {
		t.Log("\n" + r.f.Trimmed())
	}
}

func (r *reader) text(rect frame.Rect) string {
	var lines []string
	for y := rect.Y; y < rect.Bottom(); y++ {
		lines = append(lines, r.f.PlainText(frame.Rect{X: rect.X, Y: y, W: rect.W, H: 1}))
	}
	return strings.Join(lines, "\n")
}

var patterns = map[string]*regexp.Regexp{}

// find returns the submatches of all matches of a pattern in rect.
func (r *reader) find(rect frame.Rect, pattern string) [][]string {
	if patterns[pattern] == nil {
		patterns[pattern] = regexp.MustCompile(pattern)
	}
	return patterns[pattern].FindAllStringSubmatch(r.text(rect), -1)
}

// expect checks that the first group of the pattern is want, wherever the pattern occurs in rect.
func (r *reader) expect(rect frame.Rect, pattern string, want any) {
	for _, match := range r.find(rect, pattern) {
		if match[1] != fmt.Sprint(want) {
			r.Errorf("%q: want %v", match[0], want)
		}
	}
}

func top(r frame.Rect) frame.Rect { return frame.Rect{X: r.X, Y: r.Y, W: r.W, H: min(r.H, 1)} }

func (r *reader) checkFields() {
	m, b := r.m, &r.l.boxes
	r.expect(b[boxBolt], `(?m)^[│╎] ?(?:consistent )?index (\d+)`, m.DB.ConsistentIndex)
	if !m.Up {
		return
	}
	r.expect(r.l.header, `^ n\d  \S+  (?:term|任期) (\d+)`, m.Raft.Term)
	r.expect(b[boxRaft], ` commit (\d+) `, m.Raft.Commit)
	r.expect(b[boxRaft], `n\d stable (\d+)`, m.Raft.DurableIndex)
	r.expect(b[boxApply], `applied (\d+)`, m.Raft.Applied)
	r.expect(b[boxApply], `(?:queue|排队) (\d+)`, m.PendingApplies)
	r.expect(top(b[boxIndex]), `rev (\d+)`, m.Store.Revision)
	r.expect(b[boxIndex], `(?:compacted at|已压缩至) (\d+)`, m.Store.CompactRevision)
	for _, p := range m.Raft.Progress {
		r.expect(b[boxRaft], fmt.Sprintf(`n%d match (\d+)`, p.ID), p.Match)
	}
	if bars := len(r.find(b[boxRaft], `n\d (?:stable|match) \d`)); bars < len(m.Raft.Progress) {
		if note := r.find(top(b[boxRaft]), `(\d)(?:/| of )(\d)`); len(note) != 1 || note[0][1] != strconv.Itoa(bars) {
			r.Errorf("%d of %d members have a row, but the title says %v", bars, len(m.Raft.Progress), note)
		}
	}
}

func (r *reader) checkTarget(target *view.Target, box part) {
	switch m := r.m; target.Kind {
	case view.Entry:
		e, _ := m.Raft.Entry(target.Index)
		r.checkCell(target.Rect, e.Index, e.Term)
	case view.WALRecord:
		r.checkRecord(target, box)
	case view.Key:
		if box == boxIndex {
			r.checkKey(target)
		} else {
			r.checkRow(target, box)
		}
	case view.Watcher:
		for _, w := range watchersOf(m) {
			if w.Request == uint64(target.Op) && w.CompactRevision == 0 {
				r.expect(target.Rect, `^(\w+)`, w.State)
				r.expect(target.Rect, `rev (\d+)$`, w.Position)
			}
		}
	case view.Lease:
		for _, l := range m.LeaseList(r.in.Now) {
			if int64(l.ID) == target.Lease {
				r.expect(target.Rect, ` (\d+)s$`, l.Remaining)
			}
		}
	}
}

func (r *reader) checkCell(rect frame.Rect, index raft.Index, term raft.Term) {
	r.expect(top(rect), `^ *(\S*)`, index)
	if rect.H > 1 {
		r.expect(top(rect), ` t(\d+)`, term)
	}
}

// checkRecord compares a record with the bytes of the file. It must be in the file box only if it is synced.
func (r *reader) checkRecord(target *view.Target, box part) {
	d := &r.m.Disk
	at := slices.IndexFunc(d.Records, func(x wal.RecordInfo) bool {
		return x.File == target.File && x.Offset == target.Offset
	})
	rec := d.Records[at]
	f, _ := d.Frame(&rec)
	synced := r.m.Up || !slices.ContainsFunc(d.Records[:at+1], func(x wal.RecordInfo) bool {
		f, _ := d.Frame(&x)
		return f.State == wal.Missing || f.State == wal.Torn
	})
	for _, file := range d.Files {
		synced = synced && (file.Name != rec.File || rec.Offset+rec.Length <= file.Synced)
	}
	if synced != (box == boxWAL) {
		r.Errorf("record %+v is in the wrong box", rec)
	}
	switch {
	case f.State != wal.Intact:
	case f.Entry != nil:
		r.checkCell(target.Rect, f.Entry.Index, f.Entry.Term)
	case f.HardState != nil:
		r.expect(target.Rect, `term (\d+)`, f.HardState.Term)
		r.expect(target.Rect, `vote n(\d+)`, uint64(f.HardState.Vote))
		r.expect(target.Rect, `commit (\d+)`, f.HardState.Commit)
	}
}

// shortens reports whether text is all of full, or its beginning or end with an ellipsis.
func shortens(text, full string) bool {
	full = frame.Safe(full)
	if end, ok := strings.CutPrefix(text, "…"); ok {
		return strings.HasSuffix(full, end)
	}
	if begin, ok := strings.CutSuffix(text, "…"); ok {
		return strings.HasPrefix(full, begin)
	}
	return text == full
}

func (r *reader) checkKey(target *view.Target) {
	if !shortens(r.text(target.Rect), target.Key) {
		r.Errorf("key %q is shown as %q", target.Key, r.text(target.Rect))
	}
	k, _ := storeOf(r.m).Key(target.Key)
	var want []string
	for _, g := range k.Generations {
		for _, rev := range g.Revisions {
			want = append(want, rev.String())
		}
		if g.Tombstone {
			want[len(want)-1] += "†"
		}
	}
	x := target.Rect.Right()
	got := strings.Fields(r.text(frame.Rect{X: x, Y: target.Rect.Y, W: r.l.inside(boxIndex).Right() - x, H: 1}))
	if len(got) > 0 && got[0][0] == '+' {
		hidden, _ := strconv.Atoi(got[0])
		got, want = got[1:], want[min(hidden, len(want)):]
	}
	if !slices.Equal(got, want) {
		r.Errorf("key %q has revisions %v, want %v", target.Key, got, want)
	}
}

func (r *reader) checkRow(target *view.Target, box part) {
	store := storeOf(r.m)
	match := r.find(target.Rect, `^[ ✗](?:rev )?([\d.]+)  ?(.*)`)
	if len(match) != 1 {
		r.Fatalf("cannot read the row %q", r.text(target.Rect))
	}
	var rev mvcc.Revision
	_, _ = fmt.Sscanf(match[0][1], "%d.%d", &rev.Main, &rev.Sub) // the sub revision is optional
	row, ok := store.Row(rev)
	if !ok || string(row.KV.Key) != target.Key || row.State == mvcc.Deleted {
		r.Fatalf("there is no row %v of key %q", rev, target.Key)
	}
	if r.m.Up && (row.State == mvcc.Buffered) != (box == boxBuffer) {
		r.Errorf("row %v is in the wrong box", rev)
	}
	key, value, hasValue := strings.Cut(strings.TrimSuffix(match[0][2], " †"), "=")
	if !shortens(key, target.Key) || hasValue && !shortens(value, string(row.KV.Value)) {
		r.Errorf("row %v is shown as %q, want %q=%q", rev, match[0][2], row.KV.Key, row.KV.Value)
	}
}

// checkCounts checks that the items in each box and the count on its border add up.
func (r *reader) checkCounts(shown map[part]int) {
	m := r.m
	want := map[part]int{boxBolt: int(m.DB.Rows)}
	if m.Up {
		want[boxRaft] = int(m.Raft.Last + 1 - m.Raft.First)
		want[boxIndex], want[boxBuffer] = m.Store.Len(), m.Store.Pending-m.Store.PendingRows
		want[boxWatch], want[boxLessor] = len(watchersOf(m)), m.Leases.Len
		newest := view.Selection{Kind: view.Entry, Member: m.ID, Index: m.Raft.Last}
		visible := slices.ContainsFunc(r.in.Targets, func(t view.Target) bool { return t.Selection == newest })
		if !visible && want[boxRaft] > 0 && r.in.Selection.Kind == view.Nothing {
			r.Error("the newest entry is not visible")
		}
	}
	for box, total := range want {
		got := shown[box]
		for _, match := range r.find(top(r.l.boxes[box]), `\+(\d+)`) {
			n, _ := strconv.Atoi(match[1])
			got += n
		}
		if got != total && !r.l.boxes[box].Empty() {
			r.Errorf("box %d accounts for %d items, want %d", box, got, total)
		}
	}
}
