package member

import (
	"strings"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/logentry"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// window is the range of log indexes on display. An index has the same column in the log, the page cache and the file.
type window struct {
	first, last raft.Index
	newest      raft.Index // highest index in the log, the page cache or the file
	x, width    int        // position and width of the first column, excluding the gap
	long        bool       // whether keys and values need a line each
}

func (p *painter) newWindow() window {
	long := hasLongEntries(p.log(), 8)
	n, width := p.columns(long || p.cellLines(boxWAL) == 1 && hasLongEntries(p.log(), 6))
	w := window{x: p.inside(boxRaft).X, width: width, long: long}
	w.newest = max(p.log().Last, p.wal.cached.last(), p.wal.stored.last())
	w.last = w.newest
	if i := p.selectedIndex(); i != 0 && i+raft.Index(n) <= w.last {
		w.last = i + raft.Index(n) - 1
	}
	w.first = w.last - min(w.last, raft.Index(n)) + 1
	return w
}

// hasLongEntries reports whether one of the newest entries is a put whose label takes more than narrow cells.
func hasLongEntries(log *raft.View, narrow int) bool {
	const newest = 8
	for i := log.Last; i+newest > log.Last && i > 0; i-- {
		if e, ok := log.Entry(i); ok {
			if info := logentry.Decode(&e); info.Kind == logentry.Put && len(info.Key)+1+len(info.Value) > narrow {
				return true
			}
		}
	}
	return false
}

// log returns the member's Raft state, or an empty log if the member is down and has no saved state.
func (p *painter) log() *raft.View {
	if !p.m.Up && p.m.Stopped == nil {
		return &raft.View{First: 1}
	}
	return &p.m.Raft
}

// selectedIndex returns the index of the selected entry or entry record, or 0.
func (p *painter) selectedIndex() raft.Index {
	switch s := &p.in.Selection; s.Kind {
	case view.Entry:
		return s.Index
	case view.WALRecord:
		if i := p.wal.find(s); i >= 0 {
			return p.wal.records[i].entryIndex()
		}
	}
	return 0
}

// cell returns the screen rectangle, starting at row y, of the log entry at index i.
func (w *window) cell(i raft.Index, y, lines int) frame.Rect {
	return frame.Rect{X: w.x + int(i-w.first)*(w.width+1), Y: y, W: w.width, H: lines}
}

// edge returns the screen column just after the log entry at index i, clamped to the displayed range of indexes.
func (w *window) edge(i raft.Index) int {
	return w.x + int(min(max(i+1, w.first), w.last+1)-w.first)*(w.width+1) - 1
}

// drawCell draws an entry's index, term and label. e is nil if the entry's content is unknown.
func (p *painter) drawCell(r frame.Rect, st frame.Style, index raft.Index, term raft.Term, e *raft.Entry) {
	p.f.Clear(r, st)
	if r.W >= 9 {
		r.X, r.W = r.X+1, r.W-1
	}
	head := p.row(r, 0).put(st.With(frame.Bold), i18n.Number(index))
	if r.H == 1 {
		if e != nil && head.gap(1).room() > 1 {
			head.put(st, cellLabel(e, head.room(), 1)[0])
		}
		return
	}
	head.gap(1).put(frame.Style{FG: st.FG, BG: st.BG, Attrs: st.Attrs &^ frame.Bold}, "t"+i18n.Number(term))
	if e != nil {
		for i, text := range cellLabel(e, r.W, r.H-1) {
			p.row(r, 1+i).put(st, text)
		}
	}
}

// cellLabel describes an entry in one or two lines. If a put does not fit on a single line, the value is omitted.
func cellLabel(e *raft.Entry, width, lines int) []string {
	const long = 64
	label := view.EntryLabel(e, long)
	if frame.Width(label) <= width {
		return []string{label}
	}
	info := logentry.Decode(e)
	switch first, rest, _ := strings.Cut(label, " "); {
	case info.Kind == logentry.Put && lines > 1:
		return []string{view.ShortenKey(string(info.Key), width), "=" + view.ShortenValue(info.Value, width-1)}
	case info.Kind == logentry.Put:
		return []string{view.ShortenKey(string(info.Key), width)}
	case info.Kind == logentry.Delete && lines > 1:
		return []string{view.ShortenValue(first, width), view.ShortenKey(rest, width)}
	case info.Kind == logentry.Compact && lines > 1:
		return []string{view.ShortenValue(first, width), fitting(width, rest)}
	case info.Kind == logentry.Compact:
		return []string{view.ShortenValue(first, width)}
	case lines > 1 && rest != "":
		return []string{view.ShortenValue(first, width), view.ShortenValue(rest, width)}
	}
	return []string{view.EntryLabel(e, width)}
}

// stage is the progress of a log entry from unstable to applied.
type stage uint8

const (
	unstable stage = iota
	stable
	committed
	applied
)

func stageOf(log *raft.View, i raft.Index) stage {
	switch {
	case i <= log.Applied:
		return applied
	case i <= log.Commit:
		return committed
	case i <= log.DurableIndex:
		return stable
	}
	return unstable
}

func (p *painter) drawRaft() {
	log, w := p.log(), &p.window
	count := plus(int64(w.first) - int64(log.First))
	if count != "" && p.boxes[boxRaft].W >= 44 && log.Last <= w.last {
		count = p.in.T("view.member.earlier", "n", count) + " "
	}
	if later := int64(log.Last) - int64(w.last); later > 0 {
		count = strings.TrimSpace(count + " >" + plus(later))
	}
	peers := p.peers()
	lines, stages, bars := p.raftRows(len(peers))
	layer, name, note := "Raft", p.in.T("view.member.log"), ""
	if shown, all := i18n.Number(bars), i18n.Number(len(peers)); bars < len(peers) {
		room := p.boxes[boxRaft].W - frame.Width(count) - len("| Raft log  --  |")
		if note = fitting(room, p.in.T("view.member.some-members", "n", shown, "all", all)); note == "" {
			layer, name, note = "", "Raft", shown+"/"+all
		}
	}
	r := p.box(boxRaft, layer, name, note, count)
	if r.Empty() {
		return
	}
	for i := w.first; i <= min(w.last, log.Last); i++ {
		p.drawEntry(w.cell(i, r.Y, lines), i)
	}
	if stages > 0 {
		p.drawStages(r.Y + lines)
	}
	r.Y, r.H = r.Bottom()-bars, bars
	p.drawPeers(r, peers)
	p.drawCommit(r)
}

// raftRows divides the height of the Raft box. It returns the number of rows for the log entries, for the brackets that
// mark entries as unstable, stable, committed or applied, and for the members' match index bars.
func (p *painter) raftRows(members int) (entries, stages, bars int) {
	rows := p.inside(boxRaft).H
	entries = min(max(rows-members-1, 1), 3)
	if rows >= 5 {
		entries = max(entries, 2)
	}
	if !p.window.long {
		entries = min(entries, 2)
	}
	if rows-entries > min(members, 4) {
		stages = 1
	}
	return entries, stages, max(0, rows-entries-stages)
}

func (p *painter) drawEntry(r frame.Rect, i raft.Index) {
	log := p.log()
	e, ok := log.Entry(i)
	if !ok {
		p.row(r, 0).put(p.c.Dim, i18n.Number(i))
		if i+1 == log.First {
			p.row(r, 1).put(p.c.Dim, view.ShortenValue(p.in.T("view.member.in-snapshot"), r.W))
		}
		return
	}
	hue := p.c.Committed
	switch stageOf(log, i) {
	case unstable:
		hue = p.c.Neutral
	case stable:
		hue = p.c.WAL
	}
	style := p.emphasis(hue, boxRaft, i == p.route.index && p.route.at(pipeWrite) != nil)
	p.drawCell(r, style, i, e.Term, &e)
	p.selectable(r, view.Selection{Kind: view.Entry, Index: i})
}

// drawStages brackets the entries that are applied, committed, stable and unstable.
func (p *painter) drawStages(y int) {
	log, w := p.log(), &p.window
	names := [...]string{
		p.in.T("view.member.unstable"), p.in.T("view.member.stable"),
		p.in.T("view.member.committed"), p.in.T("view.member.applied"),
	}
	styles := [...]frame.Style{p.c.Neutral.Text, p.c.WAL.Text, p.c.Committed.Text, p.c.Committed.Text}
	for first, end := w.first, min(w.last, log.Last); first <= end; {
		s, last := stageOf(log, first), first
		for last < end && stageOf(log, last+1) == s {
			last++
		}
		from, to := w.cell(first, y, 1).X, w.edge(last)
		name := fitting(to-from-2, " "+names[s]+" ")
		if name == "" {
			name = view.ShortenValue(names[s], to-from)
		} else {
			p.line(styles[s], frame.Rounded, point{from, y}, point{to - 1, y})
			p.f.Rune(from, y, styles[s], '╰')
			p.f.Rune(to-1, y, styles[s], '╯')
		}
		p.f.Text(from+(to-from-frame.Width(name))/2, y, styles[s], name)
		first = last + 1
	}
}

// drawCommit marks the commit index with a vertical line across the match index bars in r, and labels the line on the
// border below.
func (p *painter) drawCommit(r frame.Rect) {
	log, w, box := p.log(), &p.window, p.boxes[boxRaft]
	if p.flat || log.Last == 0 {
		return
	}
	x, y, style := w.edge(log.Commit), box.Bottom()-1, p.c.Committed.Text
	if p.route.statusAt(pipeCommit) == active {
		style = p.c.Strong
	}
	if log.Commit >= w.first && log.Commit <= w.last {
		for row := r.Y; row < y; row++ {
			if c := p.f.Cell(x, row); x > r.X+barText(log) && (c.R == ' ' || c.R == '━' || c.R == '·') {
				p.f.Rune(x, row, style, '│')
			}
		}
		if p.f.Cell(x, y).R == '─' {
			p.f.Rune(x, y, style, '┴')
		}
	}
	text, s := " commit "+i18n.Number(log.Commit)+" ", p.route.at(pipeCommit)
	width := len(text)
	if s != nil {
		width += 3
	}
	begin := box.X + 1
	for i := begin; i < box.X+box.W/2; i++ {
		if c := p.f.Cell(i, y).R; c != '─' && c != '┴' {
			begin = i + 1 // start after any step label
		}
	}
	at := &rowWriter{p.f, x - width, y, box.Right() - 1}
	if at.x < begin {
		at.x = max(min(x+1, at.end-width), begin)
	}
	if s != nil && width <= at.room() {
		p.badge(at, s, true)
	}
	x = at.x
	at.put(style, text)
	p.in.AddArea(frame.Rect{X: x, Y: y, W: at.x - x, H: 1}, cue.PartCommit, p.m.ID)
}
