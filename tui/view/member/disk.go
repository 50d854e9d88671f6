package member

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// drawCache draws the WAL records that are written but not synced. After a power loss, it draws the lost records.
func (p *painter) drawCache() {
	set, note := &p.wal.cached, ""
	if slices.ContainsFunc(set.entries, isLost) {
		note = p.in.T("view.member.never-synced")
	}
	r := p.box(boxCache, "WAL", "page cache", note, plus(p.outside(set)))
	lines := p.cellLines(boxCache)
	p.drawRecords(r, boxCache, set, lines)
	if r.H > lines {
		p.drawHardState(r, lines, set.hardState)
	} else if len(set.entries) == 0 {
		p.drawHardState(r, 0, set.hardState)
	}
}

// outside returns the number of entries in set whose log indexes are outside the displayed range.
func (p *painter) outside(set *recordSet) (n int64) {
	for _, r := range set.entries {
		if r.Index < p.window.first || r.Index > p.window.last {
			n++
		}
	}
	return n
}

func (p *painter) drawWAL() {
	set := &p.wal.stored
	r := p.box(boxWAL, "WAL", p.in.T("view.member.file"), "", "")
	p.drawSegment()
	lines := p.cellLines(boxWAL)
	p.drawRecords(r, boxWAL, set, lines)
	row := lines
	if r.H >= lines+2 {
		p.drawReplayMark(r, lines)
		row++
	}
	p.drawHardState(r, row, set.hardState)
	if !p.in.Projector && row+1 < r.H {
		p.drawSequence(p.row(r, row+1+min(1, r.H-row-2)))
	}
}

// drawSegment writes the name and the synced size of the newest segment on the bottom border of the WAL file.
func (p *painter) drawSegment() {
	n, box := len(p.wal.records), p.boxes[boxWAL]
	if n == 0 || p.flat || p.in.Projector {
		return
	}
	at := slices.IndexFunc(p.m.Disk.Files, func(f disk.File) bool { return f.Name == p.wal.records[n-1].File })
	text := " " + disk.ShortName(p.m.Disk.Files[at].Name) + " " + apitext.Bytes(p.m.Disk.Files[at].Synced) + " "
	if x, y := box.Right()-2-len(text), box.Bottom()-1; x > box.X && p.f.Cell(x-1, y).R == '─' {
		p.f.Text(x, y, p.c.Dim, text)
	}
}

// drawRecords draws the WAL entry records in set, each in the screen column of its log index.
func (p *painter) drawRecords(r frame.Rect, box part, set *recordSet, lines int) {
	if r.Empty() {
		return
	}
	for _, rec := range set.entries {
		if rec.Index < p.window.first || rec.Index > p.window.last {
			continue
		}
		onRoute := rec.Index == p.route.index && p.route.at(pipeWrite) != nil
		style := p.emphasis(p.c.WAL, box, onRoute)
		if box == boxCache && onRoute && p.route.statusAt(pipeFsync) == active {
			style = p.c.Motion.Solid
		}
		if rec.damaged() {
			style = p.c.Fault.Solid
		}
		cell := p.window.cell(rec.Index, r.Y, lines)
		p.drawCell(cell, style, rec.Index, rec.Term, p.entryOf(rec))
		if x := cell.Right() - 1; rec.damaged() && p.f.Cell(x, r.Y).R == ' ' && p.f.Cell(x-1, r.Y).R == ' ' {
			p.f.Rune(x, r.Y, style, '✗')
		}
		p.selectable(cell, rec.selection())
	}
}

// entryOf returns the entry in a record, taking it from the Raft log if possible. It returns nil if the record is
// damaged or too large to decode in every frame.
func (p *painter) entryOf(r *record) *raft.Entry {
	if e, ok := p.m.Raft.Entry(r.Index); ok && e.Term == r.Term {
		return &e
	}
	if r.Length > verifiedBytes || r.state != wal.Intact {
		return nil
	}
	f, _ := p.m.Disk.Frame(r.RecordInfo)
	return f.Entry
}

func (p *painter) drawHardState(r frame.Rect, row int, rec *record) {
	if rec == nil || row >= r.H || p.in.Projector && p.route.index != 0 {
		return
	}
	name, value, vote := p.c.WAL.Text, p.c.Text, "-"
	if rec.damaged() {
		name, value = p.c.Fault.Text.With(frame.Strike), p.c.Fault.Text.With(frame.Strike)
	}
	if rec.Vote != raft.None {
		vote = api.MemberName(rec.Vote)
	}
	term, commit := i18n.Number(rec.Term), i18n.Number(rec.Index)
	w := p.row(r, row)
	if w.room() >= len("HardState term vote commit ")+len(term+vote+commit)+5 {
		w.put(name, "HardState").gap(1)
	}
	p.field(w, "term", value, term)
	p.field(w, "vote", value, vote)
	p.field(w, "commit", value, commit)
	p.selectable(frame.Rect{X: r.X, Y: r.Y + row, W: w.x - r.X, H: 1}, rec.selection())
}

// drawSequence draws the latest synced records in file order, including entries that were later overwritten.
func (p *painter) drawSequence(w *rowWriter) {
	records := p.wal.records
	for len(records) > 0 && !records[len(records)-1].synced {
		records = records[:len(records)-1]
	}
	if len(records) == 0 {
		return
	}
	w.put(p.c.Dim, p.in.T("view.member.records")).gap(1)
	first, end := p.sequenceRange(records, w.room()-len("… +99"))
	if first > 0 || records[0].Type != wal.CRCType {
		w.put(p.c.Dim, "…").gap(1)
	}
	for i := first; i < end; i++ {
		style, x := p.c.WAL.Soft, w.x
		if records[i].damaged() {
			style = p.c.Fault.Solid.With(frame.Strike)
		} else if records[i].Type == wal.EntryType {
			style = style.With(frame.Bold)
		}
		w.put(style, recordText(&records[i]))
		p.selectable(frame.Rect{X: x, Y: w.y, W: w.x - x, H: 1}, records[i].selection())
		w.gap(1)
	}
	w.put(p.c.Dim, plus(int64(len(records)-end)))
}

// sequenceRange returns the range of WAL records that fits on the screen: the latest records, or a range that starts at
// the selected record.
func (p *painter) sequenceRange(records []record, room int) (first, end int) {
	selected := len(records)
	if i := p.wal.find(&p.in.Selection); i >= 0 {
		selected = i
	}
	for first, end = len(records), len(records); first > 0; first-- {
		room -= len(recordText(&records[first-1])) + 1
		if room < 0 && first <= selected {
			break
		}
		for ; room < 0 && end > first; end-- {
			room += len(recordText(&records[end-1])) + 1
		}
	}
	return first, end
}

func recordText(r *record) string {
	switch r.Type {
	case wal.EntryType:
		return i18n.Number(r.Index)
	case wal.StateType:
		return "state"
	case wal.SnapshotType:
		return "snap"
	case wal.MetadataType:
		return "meta"
	}
	return r.Type.String()
}

// drawReplayMark draws a line from bbolt's consistent index to the WAL entry with that index. The entries after that
// one are reapplied on restart.
func (p *painter) drawReplayMark(r frame.Rect, lines int) {
	index, w := raft.Index(p.m.DB.ConsistentIndex), &p.window
	if index == 0 || index > w.last || !p.in.Shows(view.MVCC) {
		return
	}
	x, y, style := w.edge(index), r.Y+lines, p.c.MVCC.Text
	bolt := p.boxes[boxBolt]
	turn, end := bolt.X-2, p.consistentRow()
	points := []point{{x, r.Y}, {x, y}, {turn, y}, {turn, end}, {turn + 1, end}}
	if index+1 < w.first || x <= p.boxes[boxWAL].X {
		points[0], points[1] = point{r.X, y}, point{r.X, y}
	}
	p.line(style, dashed, points...)
	text := " " + p.in.T("view.member.replay-from", "n", i18n.Number(index+1)) + " "
	if from := p.boxes[boxWAL].Right(); frame.Width(text) <= turn-from {
		p.f.Text(from+(turn-from-frame.Width(text))/2, y, style, text)
	}
}

// drawSnap lists the newest snapshot files.
func (p *painter) drawSnap() {
	var files []*disk.File
	for i := range p.m.Disk.Files {
		if f := &p.m.Disk.Files[i]; strings.Contains(f.Name, ".snap") {
			files = append(files, f)
		}
	}
	// Sort the database files received from a leader last, so that they stay visible when the list is truncated.
	slices.SortStableFunc(files, func(a, b *disk.File) int {
		return strings.Count(a.Name, ".db") - strings.Count(b.Name, ".db")
	})
	if len(files) == 0 && p.collapse(boxSnap, "snap") {
		return
	}
	hidden := max(0, len(files)-p.inside(boxSnap).H)
	r := p.box(boxSnap, "", "snap", "", plus(int64(hidden)))
	for i, f := range files[hidden:] {
		style := p.c.WAL.Text
		if f.Synced < f.Written {
			style = p.c.Dim
		}
		p.row(r, i).put(style, view.ShortenKey(disk.ShortName(f.Name), r.W))
	}
}

// downText describes why a member is down and what happened to its disk. It returns "" if the member is up.
func downText(in *view.Input, m *state.MemberView, w *walState) string {
	lost := slices.IndexFunc(w.cached.entries, isLost)
	switch {
	case m.Up:
		return ""
	case m.DownReason == state.DownStopped:
		return in.T("view.member.down.stop")
	case m.DownReason != state.DownPowerOff && m.DownReason != state.DownCrashed || m.Stopped == nil:
		return i18n.DownReason(in.Lang, m.DownReason)
	case m.DownReason == state.DownCrashed:
		return in.T("view.member.down.crash")
	case slices.ContainsFunc(w.records, func(r record) bool { return r.state == wal.Torn }):
		return in.T("view.member.down.torn")
	case lost >= 0:
		return in.T("view.member.down.lost", "n", i18n.Number(w.cached.entries[lost].Index))
	}
	return in.T("view.member.down.power")
}
