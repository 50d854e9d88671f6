package revisions

import (
	"cmp"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/view"
)

// selectedKey returns the key at the cursor, or "".
//
// The cursor consists of a key, a revision or both. A cursor with both is stored as a Selection of kind Key if the key
// changed at that revision, and otherwise as a Selection of kind Revision with the Key field set.

func selectedKey(in *view.Input) string {
	if s := &in.Selection; s.Kind == view.Key || s.Kind == view.Revision {
		return s.Key
	}
	return ""
}

// selectedRevision returns the revision at the cursor, or 0 if there is none or the member has not reached it.
func selectedRevision(in *view.Input) int64 {
	if s := &in.Selection; (s.Kind == view.Key || s.Kind == view.Revision) && s.Revision <= in.Member().Store.Revision {
		return s.Revision
	}
	return 0
}

func choose(in *view.Input, key string, rev int64) view.Action {
	m := in.Member()
	s := view.Selection{Kind: view.Revision, Member: m.ID, Key: key, Revision: rev}
	if rev == 0 && key != "" {
		s.Kind = view.Key
	}
	for _, change := range m.Store.Changes(rev, rev) {
		if string(change.KV.Key) == key {
			s.Kind = view.Key
		}
	}
	if s.Kind == view.Revision && rev == 0 {
		s = view.Selection{Kind: view.Member, Member: m.ID}
	}
	return view.Action{Handled: true, Select: &s}
}

// page is the number of keys that pgup and pgdown move by.
const page = 20

// Key implements [view.View].
func (v *View) Key(key string, in *view.Input) view.Action {
	m := in.Member()
	if m.Store == nil {
		return view.Action{}
	}
	k, rev, newest := selectedKey(in), selectedRevision(in), m.Store.Revision
	oldest := min(firstRevision, newest)
	switch key {
	case "left":
		return choose(in, k, max(oldest, cmp.Or(rev, newest+1)-1))
	case "right":
		return choose(in, k, min(newest, cmp.Or(rev, newest)+1))
	case "home":
		return choose(in, k, max(oldest, m.Store.CompactRevision))
	case "end":
		return choose(in, k, newest)
	case "up", "k":
		return move(in, -1)
	case "down", "j":
		return move(in, 1)
	case "pgup":
		return move(in, -page)
	case "pgdown":
		return move(in, page)
	case "G":
		if list := watchers(in, m); len(list) > 0 {
			return view.Action{Handled: true, Select: new(watcherSelection(m, &list[0]))}
		}
	case "e", "o", "K":
		line := command(key, in)
		return view.Action{Handled: line != "", Command: line}
	}
	return view.Action{}
}

// move moves the cursor by n rows, through the keys and then the watchers. Moving above the first key selects all keys.
func move(in *view.Input, n int) view.Action {
	m, key, rev := in.Member(), selectedKey(in), selectedRevision(in)
	list := watchers(in, m)
	watcher := func(i int) view.Action {
		return view.Action{Handled: true, Select: new(watcherSelection(m, &list[min(i, len(list)-1)]))}
	}
	if i := selectedWatcher(in, list); i >= 0 {
		if i+n >= 0 {
			return watcher(i + n)
		}
		key, n = lastKeyBound, -1
	}
	if n < 0 {
		if before := m.Store.KeysBefore(key, -n); len(before) > 0 {
			return choose(in, before[0].Key, rev)
		}
		return choose(in, "", rev)
	}
	if after := m.Store.KeysFrom(key+"\x00", n); len(after) > 0 {
		return choose(in, after[len(after)-1].Key, rev)
	}
	if len(list) > 0 {
		return watcher(0)
	}
	return view.Action{Handled: true}
}

// lastKeyBound serves as an upper bound for keys. Only a key that starts with these eight 0xff bytes sorts at or after
// it.
const lastKeyBound = "\xff\xff\xff\xff\xff\xff\xff\xff"

// command returns the command line for a key press. The command applies to the selected key, or to all keys, at the
// selected revision. Compaction requires a selected revision, because it is irreversible in a real cluster.
func command(key string, in *view.Input) string {
	rev, via := selectedRevision(in), " --via "+api.MemberName(in.Member().ID)
	target := `"" --prefix`
	if k := selectedKey(in); k != "" {
		target = shellwords.Quote(k)
	}
	if rev != 0 {
		target += " --rev " + i18n.Number(rev)
	}
	switch {
	case key == "e":
		return "get " + target + via
	case key == "o":
		return "watch " + target + via
	case rev != 0:
		return "compact " + i18n.Number(rev) + via
	}
	return ""
}

// Hints implements [view.View].
func (v *View) Hints(in *view.Input) []view.Hint {
	if in.Member().Store == nil {
		return nil
	}
	hints := []view.Hint{
		{Key: "left", Label: "←→", Text: in.T("view.revisions.key.revision")},
		{Key: "down", Label: "↑↓", Text: in.T("view.revisions.key.key")},
	}
	if rev := selectedRevision(in); rev != 0 {
		n := i18n.Number(rev)
		hints = append(hints, view.Hint{Key: "e", Text: "get --rev " + n}, view.Hint{Key: "o", Text: "watch --rev " + n},
			view.Hint{Key: "K", Text: "compact " + n})
	} else {
		hints = append(hints, view.Hint{Key: "e", Text: "get"}, view.Hint{Key: "o", Text: "watch"})
	}
	if len(watchers(in, in.Member())) > 0 {
		hints = append(hints, view.Hint{Key: "G", Text: in.T("view.revisions.watchers")})
	}
	return hints
}
