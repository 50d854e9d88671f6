package member

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// group identifies a list of selectable objects of one kind.
type group uint8

const (
	entries group = iota
	records
	leases
	watchers
	keys
	rows
	noGroup
)

// neighbors lists, for each direction and group, the groups to try when the selection moves out of that group.
var neighbors = map[string][noGroup][]group{
	"up":    {records: {entries}, keys: {watchers}, rows: {keys, watchers}},
	"down":  {entries: {records}, watchers: {keys, rows}, keys: {rows}},
	"left":  {leases: {entries}, watchers: {entries}, keys: {leases, entries}, rows: {records}},
	"right": {entries: {leases, keys, watchers}, records: {rows, keys}, leases: {keys, watchers}},
}

func groupOf(s *view.Selection) group {
	switch {
	case s.Kind == view.Entry:
		return entries
	case s.Kind == view.WALRecord:
		return records
	case s.Kind == view.Lease:
		return leases
	case s.Kind == view.Watcher:
		return watchers
	case s.Kind == view.Key && s.Revision == 0:
		return keys
	case s.Kind == view.Key:
		return rows
	}
	return noGroup
}

// reach is the number of items that keyboard navigation loads on each side of the selection in a list of unbounded
// length.
const reach = 10

// Key implements [view.View]. The arrow keys move the selection, "a" explains the next step, "o" selects an earlier
// request, and several other keys send requests to the member.
func (v *View) Key(key string, in *view.Input) view.Action {
	m := in.Member()
	if m == nil {
		return view.Action{}
	}
	if in.Auth {
		return v.authKey(key)
	}
	route := v.follow(in, m)
	if line := command(key, in, m, route); line != "" {
		return view.Action{Handled: true, Command: line}
	}
	var next view.Selection
	switch key {
	case "a":
		step := 1
		if route.chosen != nil {
			step = v.tour.step + 1
		}
		v.tour = newTour(in, step)
		return view.Action{Handled: true}
	case "o":
		next = olderRequest(in, m, route)
	case "j":
		next = v.move("down", in, m)
	case "k":
		next = v.move("up", in, m)
	case "up", "down", "left", "right", "pgup", "pgdown", "home", "end":
		next = v.move(key, in, m)
	default:
		return view.Action{}
	}
	next.Member = m.ID
	return view.Action{Handled: true, Select: &next}
}

// command returns the command line of the client request that a key press sends to the member, or "".
func command(key string, in *view.Input, m *state.MemberView, r *route) string {
	if !m.Up {
		return ""
	}
	name, target := api.MemberName(m.ID), r.key
	if in.Selection.Kind == view.Key {
		target = in.Selection.Key
	}
	if first := m.Store.Keys(1); target == "" && len(first) > 0 {
		target = first[0].Key
	}
	switch {
	case key == "G" && target != "":
		return "get --via " + name + " -- " + shellwords.Quote(target)
	case key == "s" && target != "":
		return "get --via " + name + " --consistency s -- " + shellwords.Quote(target)
	case key == "K" && m.Store.Revision > max(m.Store.CompactRevision, 1):
		return "compact " + i18n.Number(m.Store.Revision) + " --via " + name
	case key == "e" && hasAuth(m):
		return "show auth"
	case key == "Z":
		return "defrag " + name
	}
	return ""
}

// olderRequest selects the request that precedes the highlighted one. If the highlighted request is the oldest,
// olderRequest selects just the member, so that the view follows the newest request again.
func olderRequest(in *view.Input, m *state.MemberView, r *route) view.Selection {
	for _, op := range slices.Backward(in.View.Ops) {
		if op.Via == m.ID && op.Mode() != api.ClientSide && (r.op == nil || op.ID < r.op.ID) {
			return view.Selection{Kind: view.Request, Op: op.ID}
		}
	}
	return view.Selection{Kind: view.Member}
}

// move returns the selection after a navigation key: the adjacent item in the same list, or an item in a neighboring
// box.
func (v *View) move(key string, in *view.Input, m *state.MemberView) view.Selection {
	current := in.Selection
	current.Member = raft.None
	g := groupOf(&current)
	if g == noGroup {
		return v.enter(in, m, []group{entries, records, keys}, key)
	}
	items := v.items(g, m, &current, key)
	at := slices.Index(items, current)
	if at < 0 {
		return v.enter(in, m, []group{g, entries, records}, key)
	}
	back, forth := "up", "down"
	if g == entries || g == records {
		back, forth = "left", "right"
	}
	n := len(items)
	step := map[string]int{back: -1, forth: 1, "pgup": -reach, "pgdown": reach, "home": -n, "end": n}[key]
	if to := min(max(at+step, 0), n-1); to != at {
		return items[to]
	}
	return v.enter(in, m, neighbors[key][g], key)
}

// enter moves the selection into the first of the given groups that has any items. It selects the first item in a group
// of keys, leases or watchers, and the latest item in any other group.
func (v *View) enter(in *view.Input, m *state.MemberView, groups []group, key string) view.Selection {
	for _, g := range groups {
		items := v.items(g, m, &view.Selection{}, "")
		hidden := !in.Shows([...]part{boxRaft, boxWAL, boxLessor, boxWatch, boxIndex, boxBolt}[g].layer())
		switch {
		case len(items) == 0 || hidden:
		case g == keys || g == leases || g == watchers && key != "up":
			return items[0]
		default:
			return items[len(items)-1]
		}
	}
	return in.Selection
}

// items returns the selectable items of a group. For a group of unbounded size, it returns only the items near the
// current selection and the items that the pressed key can jump to.
func (v *View) items(g group, m *state.MemberView, current *view.Selection, key string) (items []view.Selection) {
	switch g {
	case entries:
		return entryItems(&m.Raft, current.Index)
	case records:
		for i := range v.wal.records {
			items = append(items, v.wal.records[i].selection())
		}
	case leases:
		for i := range v.leases.leases {
			items = append(items, view.Selection{Kind: view.Lease, Lease: int64(v.leases.leases[i].ID)})
		}
	case watchers:
		for _, w := range watchersOf(m) {
			items = append(items, view.Selection{Kind: view.Watcher, Op: api.OpID(w.Request)})
		}
	default:
		return storeItems(g, m, current, key)
	}
	return items
}

func entryItems(log *raft.View, current raft.Index) (items []view.Selection) {
	for i := log.First; i <= log.Last; i++ {
		if i > log.First && i+reach < current {
			i = min(current-reach, log.Last)
		} else if i > current+reach {
			i = log.Last
		}
		items = append(items, view.Selection{Kind: view.Entry, Index: i})
	}
	return items
}

func storeItems(g group, m *state.MemberView, current *view.Selection, key string) (items []view.Selection) {
	store := storeOf(m)
	if store == nil {
		return nil
	}
	if g == keys {
		before, after := reach, reach+1
		if key == "home" || key == "end" {
			before, after = store.Len(), store.Len()
		}
		for _, k := range append(store.KeysBefore(current.Key, before), store.KeysFrom(current.Key, after)...) {
			items = append(items, view.Selection{Kind: view.Key, Key: k.Key})
		}
		return items
	}
	first := int64(0)
	if current.Revision == 0 {
		first = store.Revision
	}
	for _, r := range store.Rows(first, store.Revision) {
		items = append(items, view.Selection{Kind: view.Key, Key: string(r.KV.Key), Revision: r.Revision.Main})
	}
	return slices.Compact(items)
}

// Hints returns the keys that Key handles now.
func (v *View) Hints(in *view.Input) []view.Hint {
	m := in.Member()
	if m == nil {
		return nil
	}
	if in.Auth {
		return []view.Hint{{Key: "e", Text: in.T("view.auth.hint-back")}}
	}
	hints := []view.Hint{{Key: "down", Label: "←↑↓→", Text: in.T("view.member.hint.select")}}
	if in.Paused && m.Up {
		hints = append(hints, view.Hint{Key: "a", Text: in.T("view.member.hint.tour")})
	}
	for _, h := range []view.Hint{
		{Key: "e", Text: in.T("view.auth.hint")},
		{Key: "G", Text: in.T("view.member.hint.get")},
		{Key: "s", Text: in.T("view.member.hint.serializable")},
		{Key: "K", Text: in.T("view.member.hint.compact")},
		{Key: "Z", Text: in.T("view.member.hint.defrag")},
	} {
		if command(h.Key, in, m, &route{}) != "" {
			hints = append(hints, h)
		}
	}
	return append(hints, view.Hint{Key: "o", Text: in.T("view.member.hint.older")})
}
