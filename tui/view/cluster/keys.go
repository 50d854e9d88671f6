package cluster

import (
	"slices"

	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// pageEntries is the number of entries by which pgup and pgdown move.
const pageEntries = 10

// Key implements [view.View]. Up and down select a member. Left, right, home, end, pgup and pgdown select an entry of
// its log. "K" selects the next key, "o" selects the next message, request or watcher, and "e" toggles enlarged logs.
func (v *View) Key(key string, in *view.Input) view.Action {
	if isEmpty(in) {
		return view.Action{}
	}
	var next view.Selection
	switch p := v.painter(nil, in); key {
	case "up", "k":
		next = p.nextMember(-1)
	case "down", "j":
		next = p.nextMember(1)
	case "left", "right", "home", "end", "pgup", "pgdown":
		next = p.nextEntry(key)
	case "K":
		next = p.nextKey()
	case "o":
		next = p.nextObject()
	case "e":
		if !in.Shows(view.Log) {
			return view.Action{}
		}
		large := v.enlarged(in)
		v.keepLarge, v.keepSmall = !large, large
		return view.Action{Handled: true}
	}
	if next.Kind == view.Nothing {
		return view.Action{}
	}
	return view.Action{Handled: true, Select: &next}
}

// Hints returns the keys that Key handles.
func (v *View) Hints(in *view.Input) []view.Hint {
	hints := []view.Hint{{Key: "down", Label: "↑↓", Text: in.T("view.cluster.key.member")}}
	if in.Shows(view.Log) {
		hints = append(hints,
			view.Hint{Key: "left", Label: "←→", Text: in.T("view.cluster.key.entry")},
			view.Hint{Key: "e", Text: in.T("view.cluster.key.enlarge")})
	}
	hints = append(hints, view.Hint{Key: "o", Text: in.T("view.cluster.key.object")})
	if in.Shows(view.MVCC) {
		hints = append(hints, view.Hint{Key: "K", Text: in.T("view.cluster.key.key")})
	}
	return hints
}

// nextMember moves the selection by one row. A selected entry or key stays selected if the next member has it.
func (p *painter) nextMember(by int) view.Selection {
	s, n := p.in.Selection, len(p.in.View.Members)
	if p.in.View.Member(uint64(s.Member)) == nil {
		return view.Selection{Kind: view.Member, Member: p.in.Member().ID}
	}
	m := p.in.View.Members[(int(s.Member)-1+by+n)%n]
	s.Member = m.ID
	if _, ok := m.Raft.Entry(s.Index); ok && s.Kind == view.Entry || s.Kind == view.Key && m.Store != nil {
		return s
	}
	return view.Selection{Kind: view.Member, Member: m.ID}
}

func (p *painter) nextEntry(key string) view.Selection {
	m := p.in.Member()
	first, last := int64(m.Raft.First), int64(m.Raft.Last)
	if !p.in.Shows(view.Log) || !hasLog(m) || last < max(first, 1) {
		return view.Selection{}
	}
	at := last
	if s := &p.in.Selection; key == "home" {
		at = first
	} else if s.Kind == view.Entry && key != "end" {
		at = int64(s.Index) + map[string]int64{"left": -1, "right": 1, "pgup": -pageEntries, "pgdown": pageEntries}[key]
	}
	return view.Selection{Kind: view.Entry, Member: m.ID, Index: raft.Index(max(first, min(at, last)))}
}

// nextKey selects the key after the selected one, in the order of the key space.
func (p *painter) nextKey() view.Selection {
	if !p.in.Shows(view.MVCC) || p.newest == nil || p.newest.Len() == 0 {
		return view.Selection{}
	}
	keys := p.newest.Keys(p.newest.Len())
	at := slices.IndexFunc(keys, func(k mvcc.KeyHistory) bool { return k.Key > p.in.Selection.Key })
	return view.Selection{Kind: view.Key, Member: p.in.Member().ID, Key: keys[max(at, 0)].Key}
}

// nextObject cycles through the messages, requests and watchers, including those that were not drawn.
func (p *painter) nextObject() view.Selection {
	var all []view.Selection
	for _, f := range p.in.View.InFlight {
		all = append(all, messageSelection(f.Message))
	}
	for _, o := range p.latest {
		all = append(all, view.Selection{Kind: view.Request, Op: o.ID})
	}
	for _, o := range slices.Concat(p.watches[:]...) {
		all = append(all, view.Selection{Kind: view.Watcher, Member: o.Via, Op: o.ID})
	}
	if len(all) == 0 {
		return view.Selection{}
	}
	return all[(slices.Index(all, p.in.Selection)+1)%len(all)]
}
