package stage

import (
	"slices"
	"strconv"

	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/tui/frame"
)

// mostChanges is how many changes the history shows.
const mostChanges = 12

// drawHistory draws what every revision changed, the newest below: green what a key has now, faint what it had.
func (p *Stage) drawHistory(r frame.Rect, s *Input) {
	store := s.View.Store()
	if store == nil || r.Empty() {
		return
	}
	t := &s.Theme.Stage
	p.b.f.TextIn(r.Row(0), frame.Left, plain(t.Dim), i18n.Say(s.Lang, i18n.RevisionLabel))
	_, r = r.SplitTop(2)
	changes := store.Recent(min(mostChanges, r.H))
	if store.CompactRevision > 0 {
		p.b.f.TextIn(r.Row(0), frame.Left, plain(t.Lost), i18n.Count(s.Lang, i18n.CompactedTo, int(store.CompactRevision), 0))
		_, r = r.SplitTop(1)
		changes = changes[max(0, len(changes)-r.H):]
	}
	rows, large := 1, false
	if n := max(1, len(changes)); r.H >= (smallRows+1)*n && p.allLarge(r.W, changes, s) {
		rows, large = smallRows+1, true
	} else if r.H >= 2*n {
		rows = 2
	}
	for i := range changes {
		p.drawChange(frame.Rect{X: r.X, Y: r.Y + i*rows, W: r.W, H: rows}, store, &changes[i], large, s)
	}
}

// drawChange draws one revision.
func (p *Stage) drawChange(r frame.Rect, store *mvcc.View, e *mvcc.Event, large bool, s *Input) {
	t := &s.Theme.Stage
	text, st := changed(s, e), plain(t.Dim)
	now, there := store.Get(string(e.KV.Key), 0)
	switch {
	case e.Delete:
		st = bold(t.Lost)
	case there && now.ModRevision == e.KV.ModRevision:
		st = bold(t.Safe)
	}
	number := strconv.FormatInt(e.KV.ModRevision, 10)
	if large {
		p.b.small(r.X, r.Y, plain(t.Text), number)
		p.b.small(r.X+8, r.Y, st, text)
		return
	}
	p.b.f.TextIn(frame.Rect{X: r.X, Y: r.Y, W: 4, H: 1}, frame.Right, plain(t.Text), number)
	p.b.f.TextIn(frame.Rect{X: r.X + 7, Y: r.Y, W: r.W - 7, H: 1}, frame.Left, st, text)
}

// newestChange makes the headline speak of the last change: when all is well it speaks of members, which are not drawn.
func (p *Stage) newestChange(s *Input) bool {
	store := s.View.Store()
	if store == nil {
		return false
	}
	last := store.Recent(1)
	if len(last) == 0 {
		return false
	}
	e := &last[0]
	what := changed(s, e)
	if e.Delete {
		what = cleanKey(string(e.KV.Key))
	}
	p.caption = i18n.Change(s.Lang, what, e.Delete, e.KV.ModRevision)
	return true
}

// changed is what a revision did, in a few characters.
func changed(s *Input, e *mvcc.Event) string {
	key := cleanKey(string(e.KV.Key))
	holder := claimant(s, string(e.KV.Key))
	if holder != "" {
		key = holder
	}
	switch {
	case e.Delete:
		return key + " " + i18n.Say(s.Lang, i18n.Deleted)
	case holder != "":
		return holder
	}
	return key + "=" + clean(string(e.KV.Value))
}

// claimant names the key of a lock by the client that stands in line with it: the rest of it is the number of a lease.
func claimant(s *Input, key string) string {
	for _, o := range s.View.Ops {
		if o.Contender != nil && o.Contender.Key == key && key != "" {
			return cleanKey(string(o.Key())) + ": " + s.Names.Client(s.Lang, o.Client())
		}
	}
	return ""
}

// allLarge says whether large letters have room for every change, and know its signs.
func (p *Stage) allLarge(width int, changes []mvcc.Event, s *Input) bool {
	return p.b.enlarges() && !slices.ContainsFunc(changes, func(e mvcc.Event) bool {
		text := changed(s, &e)
		return !hasLetters(text) || smallWidth(text)+8 > width
	})
}
