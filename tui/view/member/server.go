package member

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc/lease"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/watch"
)

// drawAPI draws the box of the gRPC layer: the highlighted request, the admission checks, and what the request is
// waiting for.
func (p *painter) drawAPI() {
	m, note := p.m, ""
	if m.PendingRequests > 0 {
		note = p.in.T("view.member.waiting", "n", i18n.Number(m.PendingRequests))
	}
	r := p.box(boxAPI, "API", "KVServer", note, "")
	if !m.Up {
		return
	}
	row := 0
	if op := p.route.op; op != nil && (p.route.statusAt(pipeRequest) == done || r.H > 2) {
		if w := p.row(r, 0); p.route.statusAt(pipeRequest) == done {
			w.put(p.c.Text.With(frame.Bold), view.RequestLabel(&op.Request, w.room()))
		}
		row++
	} else if r.H > 2 {
		row++
	}
	p.drawAdmission(p.row(r, row))
	w := p.row(r, row+1)
	switch {
	case p.route.err != "":
		w.put(p.c.Fault.Text, view.ShortenValue(shortError(p.route.err), w.room()))
	case p.route.at(pipeResult) != nil && p.route.index != 0:
		p.field(w, "read index", p.c.Text, i18n.Number(p.route.index))
	case p.route.op != nil && p.route.index > m.Raft.Applied && p.route.op.State == api.OpPending:
		w.put(p.c.Dim, p.in.T("view.member.waits-for", "n", i18n.Number(p.route.index)))
	case m.Reads.Reads > 0:
		w.put(p.c.Dim, p.in.T("view.member.reads", "n", i18n.Number(m.Reads.Reads+m.Reads.Queued)))
	}
}

// shortError removes the "etcdserver: " and "mvcc: " prefixes from an error message.
func shortError(err string) string {
	return strings.TrimPrefix(strings.TrimPrefix(err, "etcdserver: "), "mvcc: ")
}

// drawAdmission draws the state of the admission checks: alarms, the quota and authentication.
func (p *painter) drawAdmission(w *rowWriter) {
	m := p.m
	for _, kind := range []api.AlarmKind{api.AlarmNoSpace, api.AlarmCorrupt} {
		if m.HasAlarm(kind) {
			w.put(p.c.Fault.Solid, " "+kind.String()+" ").gap(1)
		}
	}
	if p.in.Projector && p.route.err == "" {
		return
	}
	if m.Quota >= 0 {
		p.field(w, "quota", p.c.Text, apitext.Bytes(m.DB.Size)+" / "+apitext.Bytes(m.Quota))
	}
	auth := p.in.T("view.member.off")
	if m.Auth != nil && m.Auth.Enabled {
		auth = p.in.T("view.member.on")
	}
	p.field(w, "auth", p.c.Text, auth)
}

// drawApply draws the apply loop: the current or last applied entry, and the number of pending entries.
func (p *painter) drawApply() {
	r, log := p.box(boxApply, "", "apply", "", ""), p.log()
	if r.Empty() || !p.m.Up {
		return
	}
	if lines := min(r.H-2, 2); lines > 0 {
		i := log.Applied
		if p.m.PendingApplies > 0 {
			i++
		}
		if e, ok := log.Entry(i); ok {
			cell := frame.Rect{X: r.X, Y: r.Y, W: r.W, H: lines}
			onRoute := i == p.route.index && p.route.at(pipeApply) != nil
			p.drawCell(cell, p.emphasis(p.c.Committed, boxApply, onRoute), i, e.Term, &e)
		}
		r.Y, r.H = r.Y+lines, r.H-lines
	}
	p.field(p.row(r, 0), "applied", p.c.Committed.Text.With(frame.Bold), i18n.Number(log.Applied))
	p.field(p.row(r, 1), p.in.T("view.member.queue"), p.c.Text, i18n.Number(p.m.PendingApplies))
}

// leaseList caches a member's leases in order of expiry, because listing them takes time in proportion to their keys.
type leaseList struct {
	view   *lease.View
	leases []lease.Lease
}

func (l *leaseList) update(m *state.MemberView, now clock.Time) {
	if l.view != m.Leases {
		l.view, l.leases = m.Leases, m.LeaseList(now)
	}
}

// scroll returns the index of the first item to show when only n of total items fit, chosen so that the item at index
// focus is visible.
func scroll(total, n, focus int) int { return max(0, min(focus-n+1, total-n)) }

// drawLessor lists the leases in order of expiry. Leases count down only on the leader.
func (p *painter) drawLessor() {
	leases, n := p.leases.leases, p.inside(boxLessor).H
	if len(leases) == 0 && p.collapse(boxLessor, "lessor") {
		return
	}
	first := scroll(len(leases), n, slices.IndexFunc(leases, func(l lease.Lease) bool {
		return p.in.Selection.Kind == view.Lease && int64(l.ID) == p.in.Selection.Lease
	}))
	r := p.box(boxLessor, "", "lessor", "", plus(int64(len(leases)-n)))
	for i := 0; i < r.H && first+i < len(leases); i++ {
		l, w, style := &leases[first+i], p.row(r, i), p.c.Text
		left := l.Remaining
		if l.Expiry == lease.Forever {
			style = p.c.Dim
		} else if left = int64(max(0, clock.Time(l.Expiry)-p.m.Clock.At(p.in.Now)) / clock.Second); left == 0 {
			style = p.c.Candidate.Text
		}
		if slices.Contains(p.m.Expiring, l.ID) {
			style = p.c.Fault.Text.With(frame.Bold)
		}
		ttl, name := i18n.Number(left)+"s", apitext.LeaseID(l.ID)
		if len(l.Keys) > 0 {
			name = l.Keys[0]
		}
		w.put(p.c.Text, view.ShortenKey(name, w.room()-len(ttl)-1))
		w.gap(max(0, w.room()-len(ttl))).put(style, ttl)
		p.selectable(frame.Rect{X: r.X, Y: w.y, W: r.W, H: 1}, view.Selection{Kind: view.Lease, Lease: int64(l.ID)})
	}
}

// watchersOf returns the watchers of m, followed by those canceled by a compaction. If m is down, it returns the
// watchers that m had when it stopped.
func watchersOf(m *state.MemberView) []watch.Watcher {
	if m.Stopped != nil {
		return m.Stopped.Watchers
	}
	watchers := slices.Clip(m.Watchers)
	for _, w := range m.Cancelled {
		if w.CompactRevision != 0 {
			watchers = append(watchers, w)
		}
	}
	return watchers
}

// drawWatchers lists the watchers with their group and the revision that they have reached.
func (p *painter) drawWatchers() {
	watchers, n, focus := watchersOf(p.m), p.inside(boxWatch).H, p.in.Selection.Op
	if p.in.Selection.Kind != view.Watcher && p.route.watch != nil {
		focus = p.route.watch.ID
	}
	first := scroll(len(watchers), n, slices.IndexFunc(watchers, func(w watch.Watcher) bool {
		return w.Request == uint64(focus)
	}))
	name := fitting(p.boxes[boxWatch].W-8, "watchableStore", "watchers", "watch")
	if len(watchers) == 0 && p.collapse(boxWatch, name) {
		return
	}
	r := p.box(boxWatch, "", name, "", plus(int64(len(watchers)-n)))
	for i := 0; i < r.H && first+i < len(watchers); i++ {
		x, w := &watchers[first+i], p.row(r, i)
		hue := [...]frame.Style{p.c.Watch.Text, p.c.Candidate.Text, p.c.Fault.Text, p.c.Dim}[x.State]
		group, position := x.State.String(), "rev "+i18n.Number(x.Position)
		if w.room() < len(group+position)+8 {
			position = ""
		}
		key, room := watchedKeys(x), w.room()-len(group+position)-min(len(position), 1)-1
		onRoute := p.route.watch != nil && x.Request == uint64(p.route.watch.ID)
		w.put(hue, group).gap(1).put(p.emphasis(p.c.Watch, boxWatch, onRoute), view.ShortenKey(key, room))
		w.gap(max(0, w.room()-len(position))).put(p.c.Dim, position)
		p.selectable(frame.Rect{X: r.X, Y: w.y, W: r.W, H: 1}, view.Selection{Kind: view.Watcher, Op: api.OpID(x.Request)})
	}
}

// watchedKeys returns a watcher's key, followed by ".." if it is the beginning of a range.
func watchedKeys(w *watch.Watcher) string {
	if w.End != nil {
		return string(w.Key) + ".."
	}
	return string(w.Key)
}
