package cluster_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/cluster"
	"etcdscope/tui/view/viewtest"
)

func TestPictureMatchesState(t *testing.T) {
	v, checked := cluster.New(), map[string]int{}
	viewtest.RunRandom(t, effort.Pick(4, 18, 200), func(t *testing.T, in *view.Input, w, h int) {
		in.LargeLogs = in.Pos%7 == 0
		p := picture{t, viewtest.Draw(t, v, in, w, h), in, checked}
		p.check()
		if in.Pos%4 == 0 && !p.f.Equal(viewtest.Draw(t, cluster.New(), in, w, h)) {
			t.Errorf("the picture depends on earlier frames")
		}
		if t.Failed() {
			t.Log("\n" + p.f.Trimmed())
		}
	})
	for _, what := range []string{
		"card", "entry", "WAL", "revision", "value", "watcher", "message", "votes", "acks",
		"timer bar", "timer",
	} {
		if checked[what] == 0 {
			t.Errorf("no %s was checked", what)
		}
	}
}

func TestTenThousandKeys(t *testing.T) {
	r := viewtest.Start(t, config.Config{Nodes: 1}, "run 1s")
	r.PutKeys(10_000)
	in := r.Input()
	p := picture{t, viewtest.Draw(t, cluster.New(), in, 120, 35), in, map[string]int{}}
	p.check()
	want := fmt.Sprint("+", 10_000-p.checked["value"])
	if p.checked["value"] == 0 || !strings.Contains(p.f.Trimmed(), want) {
		t.Errorf("the other keys are not counted as %s:\n%s", want, p.f.Trimmed())
	}
}

// picture reads a frame back and compares it with the input.
type picture struct {
	*testing.T
	f       *frame.Frame
	in      *view.Input
	checked map[string]int
}

func (p *picture) text(r frame.Rect) string {
	var rows []string
	for y := r.Y; y < r.Bottom(); y++ {
		var row []rune
		for x := r.X; x < r.Right(); x++ {
			if c := p.f.Cell(x, y); c.W > 0 {
				row = append(row, c.R)
			}
		}
		rows = append(rows, string(row))
	}
	return strings.Join(rows, "\n")
}

// find returns the cell at which a text begins.
func (p *picture) find(text string) (x, y int, ok bool) {
	w, h := p.f.Size()
	for y := range h {
		for x := range w {
			if p.f.Cell(x, y).R == []rune(text)[0] && p.text(frame.Rect{X: x, Y: y, W: frame.Width(text), H: 1}) == text {
				return x, y, true
			}
		}
	}
	return 0, 0, false
}

var digits = regexp.MustCompile(`\d+`)

func numbers(text string) (list []uint64) {
	for _, s := range digits.FindAllString(text, -1) {
		n, _ := strconv.ParseUint(s, 10, 64)
		list = append(list, n)
	}
	return list
}

// abbreviates reports whether shown is whole with parts replaced by ellipses.
func abbreviates(shown, whole string) bool {
	pattern := strings.ReplaceAll(regexp.QuoteMeta(strings.TrimSpace(shown)), "…", ".*")
	return regexp.MustCompile(`^` + pattern + ` *$`).MatchString(frame.Safe(whole))
}

func (p *picture) check() {
	_, top, ok := p.find(" " + p.in.T("view.cluster.log.title"))
	if !ok {
		p.Fatalf("there is no table:\n%s", p.f.Trimmed())
	}
	newest, shown, rows := raft.Index(0), raft.Index(0), 0
	for i, target := range p.in.Targets {
		for _, other := range p.in.Targets[:i] {
			if !target.Rect.Intersect(other.Rect).Empty() {
				p.Errorf("%+v covers %+v", target, other)
			}
		}
		switch m := p.in.View.Member(uint64(target.Member)); target.Kind {
		case view.Member:
			if target.Rect.Y < top {
				p.checkCard(target.Rect, m)
				continue
			}
			rows++
			p.checkStorage(target.Rect.Y, m)
			if m.Up || len(m.Disk.Files) > 0 {
				newest = max(newest, m.Raft.Last)
			}
		case view.Entry:
			p.checkEntry(&target, m, top+1)
			shown = max(shown, target.Index)
		case view.Key:
			p.checkValue(&target, m, top+1)
		case view.Watcher:
			p.checkWatcher(&target)
		case view.Message:
			p.checkMessage(&target)
		}
	}
	holdsNewest := func(m *state.MemberView) bool { _, ok := m.Raft.Entry(newest); return ok }
	if rows != len(p.in.View.Members) || shown != newest && slices.ContainsFunc(p.in.View.Members, holdsNewest) {
		p.Errorf("%d rows show entries up to %d; the newest is %d", rows, shown, newest)
	}
	p.checkTallies(top)
	p.checkTimers(top)
}

func (p *picture) checkCard(r frame.Rect, m *state.MemberView) {
	p.checked["card"]++
	want := []uint64{uint64(m.ID), uint64(m.Raft.Term)}
	if !m.Up && m.Raft.Term == 0 {
		want = want[:1]
	}
	text := p.text(r)
	if got := numbers(p.text(r.Row(0))); !slices.Equal(got, want) {
		p.Errorf("card %q, want member and term %v", text, want)
	}
	if leads := m.IsLeader() && !m.Paused; strings.Contains(text, "★") != leads {
		p.Errorf("card %q of a member that leads: %v", text, leads)
	}
	if bar := barPattern.FindString(text); bar != "" && m.Up && p.in.Selection.Member != m.ID {
		p.checked["timer bar"]++
		left, _ := m.ElectionTimer()
		full, width := strings.Count(bar, "━"), frame.Width(bar)
		if full*m.Raft.Timeout < min(left, m.Raft.Timeout)*width || (full-1)*m.Raft.Timeout >= left*width {
			p.Errorf("card %q, want a timer at %d of %d", text, left, m.Raft.Timeout)
		}
	}
	if _, commit, ok := strings.Cut(text, "commit #"); ok && numbers(commit)[0] != uint64(m.Raft.Commit) {
		p.Errorf("card %q, want commit %d", text, m.Raft.Commit)
	}
}

func (p *picture) checkEntry(target *view.Target, m *state.MemberView, head int) {
	p.checked["entry"]++
	r, c := target.Rect, p.in.Colors()
	e, ok := m.Raft.Entry(target.Index)
	text := p.text(r)
	if got := numbers(text); !ok || len(got) == 0 || got[0] != uint64(e.Term) {
		p.Fatalf("%+v is drawn as %q, want term %d", target, text, e.Term)
	}
	heads := numbers(termPattern.ReplaceAllString(p.text(frame.Rect{X: 0, Y: head, W: r.Right(), H: 1}), ""))
	if heads[len(heads)-1] != uint64(e.Index) {
		p.Errorf("entry %d is under the index %d", e.Index, heads[len(heads)-1])
	}
	if r.W > 3 {
		_, label, _ := strings.Cut(p.text(r.Inset(1, 0)), fmt.Sprint("t", e.Term))
		if strings.TrimSpace(label) != "" && !abbreviates(label, view.EntryLabel(&e, 1<<20)) {
			p.Errorf("entry %q, want %q", text, view.EntryLabel(&e, 80))
		}
	}
	committed, onDisk := e.Index <= m.Raft.Commit, p.in.Connectivity.OnDisk(m, e.Index)
	written := !m.Up && isInWAL(m, &e)
	edge := p.f.Cell(r.X, r.Y)
	if written && m.DownReason == state.DownPowerOff && edge.R != '✗' { // lost if an earlier record is damaged
		onDisk = true
	}
	switch edge.BG {
	case c.Committed.Soft.BG:
		ok = committed && (r.W <= 3 || onDisk == (edge.R == ' '))
	case 0:
		ok = !m.Up && !onDisk && (!written || m.DownReason == state.DownPowerOff)
	case c.WAL.Soft.BG:
		ok = !committed && onDisk
	case c.Fault.Soft.BG:
		other, has := p.in.View.Leader().Raft.Entry(e.Index)
		ok = !has || other.Term != e.Term
	default:
		ok = !committed && !onDisk
	}
	if !ok {
		p.Errorf("%+v has the wrong color; committed: %v, on disk: %v", target, committed, onDisk)
	}
}

// isInWAL reports whether a member's disk has an intact record of an entry.
func isInWAL(m *state.MemberView, e *raft.Entry) bool {
	return slices.ContainsFunc(m.Disk.Records, func(r wal.RecordInfo) bool {
		if r.Type != wal.EntryType || r.Index != e.Index || r.Term != e.Term {
			return false
		}
		f, ok := m.Disk.Frame(&r)
		return ok && f.State == wal.Intact
	})
}

// checkTimers checks the election timers in the panel, which ends at the row bottom.
func (p *picture) checkTimers(bottom int) {
	w, _ := p.f.Size()
	for _, match := range timerPattern.FindAllStringSubmatch(p.text(frame.Rect{W: w, H: bottom}), -1) {
		p.checked["timer"]++
		left, _ := p.in.View.Member(numbers(match[1])[0]).ElectionTimer()
		if want := p.in.View.Config.Timing.Ticks(left) / clock.Millisecond; numbers(match[2])[0] != uint64(want) {
			p.Errorf("timer %q, want %d ms", match[0], want)
		}
	}
}

// checkStorage checks the WAL's last durable index and the store's revision in the row y.
func (p *picture) checkStorage(y int, m *state.MemberView) {
	if x, _, ok := p.find("▸ WAL"); ok {
		p.checked["WAL"]++
		durable := raft.Index(0)
		if text := p.text(frame.Rect{X: x + 2, Y: y, W: 7, H: 1}); text[0] == '#' {
			durable = raft.Index(numbers(text)[0])
		}
		g, wiped := p.in.Connectivity, !m.Up && len(m.Disk.Files) == 0
		if durable > 0 && !g.OnDisk(m, durable) || !wiped && durable < m.Raft.Last && g.OnDisk(m, durable+1) {
			p.Errorf("n%d has entries up to %d on disk, not %d", m.ID, m.Raft.DurableIndex, durable)
		}
	}
	if x, _, ok := p.find("▸ MVCC"); ok && m.Store != nil {
		p.checked["revision"]++
		if got := numbers(p.text(frame.Rect{X: x + 2, Y: y, W: 8, H: 1})); got[0] != uint64(m.Store.Revision) {
			p.Errorf("n%d is at revision %d, not %d", m.ID, m.Store.Revision, got[0])
		}
	}
}

func (p *picture) checkValue(target *view.Target, m *state.MemberView, head int) {
	p.checked["value"]++
	r := target.Rect
	want := "–"
	if kv, ok := m.Store.Get(target.Key, 0); ok && len(kv.Value) == 0 {
		want = `""`
	} else if ok {
		want = string(kv.Value)
	}
	key, value := p.text(frame.Rect{X: r.X, Y: head, W: r.W, H: 1}), p.text(r)
	value = strings.TrimSuffix(strings.TrimSpace(value), "*")
	stale := strings.Contains(p.text(frame.Rect{X: r.X, Y: r.Y, W: r.W + 1, H: 1}), "*")
	if stale != p.isStale(m, target.Key) {
		p.Errorf("n%d's value of %q is marked as stale: %v", m.ID, target.Key, stale)
	}
	if !abbreviates(key, target.Key) || !abbreviates(value, want) {
		p.Errorf("n%d shows %q = %q, want %q = %q", m.ID, key, value, target.Key, want)
	}
}

// isStale reports whether the member with the highest revision has another value of a key.
func (p *picture) isStale(m *state.MemberView, key string) bool {
	newest := m.Store
	for _, o := range p.in.View.Members {
		if o.Store != nil && o.Store.Revision > newest.Revision {
			newest = o.Store
		}
	}
	a, hasA := m.Store.Get(key, 0)
	b, hasB := newest.Get(key, 0)
	return hasA != hasB || string(a.Value) != string(b.Value)
}

func (p *picture) checkWatcher(target *view.Target) {
	o := p.in.View.Ops[slices.IndexFunc(p.in.View.Ops, func(o *api.Op) bool { return o.ID == target.Op })]
	client, seen, _ := strings.Cut(p.text(target.Rect), " ")
	if first, second, tall := strings.Cut(seen, "\n"); tall {
		if _, key, _ := strings.Cut(first, " "); !abbreviates(key, string(o.Key())) {
			p.Errorf("%s watches %q, not %q", client, o.Key(), key)
		}
		_, seen, _ = strings.Cut(second, " ")
		if event, rev, ok := strings.Cut(seen, " rev "); ok {
			if seen = strings.TrimSuffix(event, ","); numbers(rev)[0] != uint64(o.Received[len(o.Received)-1].KV.ModRevision) {
				p.Errorf("%s has not seen revision %s", client, rev)
			}
		}
	}
	if strings.TrimSuffix(client, "△") != p.in.ClientName(o.Client()) || o.Via != target.Member {
		p.Errorf("watcher of %s at n%d, want c%d at n%d", client, target.Member, o.Client(), o.Via)
	}
	if len(o.Received) == 0 {
		return
	}
	p.checked["watcher"]++
	e := o.Received[len(o.Received)-1]
	key, value := string(e.KV.Key), string(e.KV.Value)
	ok := abbreviates(seen, key+"="+value) || abbreviates(seen, value)
	if e.Delete {
		ok = abbreviates(seen, "del "+key)
	}
	if !ok {
		p.Errorf("%s has seen %q, want %q = %q", client, seen, key, value)
	}
}

func (p *picture) checkMessage(target *view.Target) {
	flights := slices.Clone(p.in.View.InFlight)
	for id := p.in.Pos; id > 0 && p.in.Pos-id < 200; id-- {
		if e := p.in.Event(id); e.Kind == event.Lost {
			flights = append(flights, transport.InFlight{Message: e.Msg})
		}
	}
	m := flights[slices.IndexFunc(flights, func(f transport.InFlight) bool { return f.ID == target.Message })]
	label, _, _ := strings.Cut(p.text(target.Rect), "×")
	got := numbers(label)
	if len(got) == 0 {
		return
	}
	p.checked["message"]++
	want := []uint64{uint64(m.Index)}
	switch n := len(m.Entries); {
	case n > 0:
		want = slices.Compact([]uint64{uint64(m.Entries[0].Index), uint64(m.Entries[n-1].Index)})
	case m.Type == raft.MsgApp:
		want[0] = uint64(m.Commit)
	case m.Type == raft.MsgSnap:
		want[0] = uint64(m.Snapshot.Meta.Index)
	case !strings.Contains(label, "#"):
		want[0] = uint64(m.Term)
	}
	if !slices.Equal(got, want) {
		p.Errorf("%v is labeled %q", m.Message.Message, label)
	}
}

var (
	countPattern  = regexp.MustCompile(` (\d)/(\d)\b`)
	barPattern    = regexp.MustCompile(`[━╌]+`)
	timerPattern  = regexp.MustCompile(`n(\d) [━╌]+ +(\d+) ms`)
	termPattern   = regexp.MustCompile(`t\d+`)
	memberPattern = regexp.MustCompile(`\bn(\d)\b`)
)

// checkTallies compares each tally in the panel, which ends at the row bottom, with the Raft state that it counts.
func (p *picture) checkTallies(bottom int) {
	w, _ := p.f.Size()
	width := min(max(w*38/100, 34), 64)
	lines := strings.Split(p.text(frame.Rect{X: w - width, W: width, H: bottom}), "\n")
	for y, line := range lines {
		count := countPattern.FindStringSubmatch(line)
		if count == nil || count[1] == "0" || strings.Contains(line, "C-") || bottom < 7 {
			continue
		}
		got := int(count[1][0] - '0')
		above := strings.Join(lines[:y], "\n")
		if _, entry, ok := strings.Cut(above, "● Raft"); ok && strings.Contains(above, "WAL") {
			p.checkAcks(numbers(entry), got)
		} else if who := memberPattern.FindStringSubmatch(caption(lines[:y])); who != nil && !strings.Contains(above, "●") {
			p.checked["votes"]++
			r := &p.in.View.Members[who[1][0]-'1'].Raft
			want := len(slices.DeleteFunc(slices.Clone(r.Votes), func(v raft.Vote) bool {
				return !v.Granted || !slices.Contains(r.Conf.Voters, v.ID)
			}))
			if got != want || count[2] != strconv.Itoa(len(r.Conf.Voters)) {
				p.Errorf("%s has %d of %d votes, not %s", who[0], want, len(r.Conf.Voters), count[0])
			}
		}
	}
}

// caption returns the last line that is not the upper edge of the seats.
func caption(lines []string) string {
	lines = slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return strings.Contains(line, "▄") })
	return lines[len(lines)-1]
}

// checkAcks checks that a leader has counted got acknowledgements for the entry with the given index and term.
func (p *picture) checkAcks(entry []uint64, got int) {
	p.checked["acks"]++
	for _, m := range p.in.View.Members {
		want := 0
		for _, peer := range m.Raft.Progress {
			if uint64(peer.Match) >= entry[0] && slices.Contains(m.Raft.Conf.Voters, peer.ID) {
				want++
			}
		}
		if e, ok := m.Raft.Entry(raft.Index(entry[0])); m.IsLeader() && ok && uint64(e.Term) == entry[1] && want == got {
			return
		}
	}
	p.Errorf("no leader has %d acknowledgements for entry %d of term %d", got, entry[0], entry[1])
}
