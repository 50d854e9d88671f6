package inspector

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// storeOf returns a member's store or, if the member is down, its last store. The result may be nil.
func storeOf(m *state.MemberView) *mvcc.View {
	if m.Store == nil && m.Stopped != nil {
		return m.Stopped.Store
	}
	return m.Store
}

// key shows the bbolt row of a key as of a revision (0 for the newest), and the key's entry in the treeIndex.
func (s *sheet) key(m *state.MemberView, key string, rev int64) bool {
	store := storeOf(m)
	if store == nil {
		return false
	}
	history, indexed := store.Key(key)
	row, found := rowAt(store, &history, key, rev)
	s.title = s.in.T("inspector.key.title", "key", view.ShortenKey(key, s.width/2), "who", memberName(m.ID))
	s.hue = s.c.MVCC
	if found {
		s.row(m, &row)
	} else {
		s.missingKey(m, key, cmp.Or(rev, store.Revision))
	}
	if indexed && m.Up {
		s.generations(history.Generations)
	}
	return true
}

// missingKey adds a note that a member has no row for a key at a revision, and lists the members that have the key.
func (s *sheet) missingKey(m *state.MemberView, key string, rev int64) {
	s.text(s.c.Text, s.in.T("inspector.key.missing", "who", memberName(m.ID), "rev", i18n.Number(rev)))
	for _, other := range s.in.View.Members {
		if other.Store == nil {
			continue
		}
		if kv, ok := other.Store.Get(key, 0); ok {
			s.field(memberName(other.ID), quoted(kv.Value), "mod_revision "+i18n.Number(kv.ModRevision))
		}
	}
}

func rowAt(store *mvcc.View, history *mvcc.KeyHistory, key string, rev int64) (mvcc.Row, bool) {
	for _, g := range slices.Backward(history.Generations) {
		for _, r := range slices.Backward(g.Revisions) {
			if rev == 0 || r.Main <= rev {
				return store.Row(r)
			}
		}
	}
	for _, row := range slices.Backward(store.Removed()) {
		if string(row.KV.Key) == key && row.Revision.Main == rev {
			return row, true
		}
	}
	return mvcc.Row{}, false
}

func (s *sheet) row(m *state.MemberView, row *mvcc.Row) {
	in := s.in
	switch {
	case !m.Up && row.Revision.Main > m.DB.Revision:
		s.text(s.c.Fault.Text, in.T("inspector.row.lost"))
	case row.State == mvcc.Buffered && m.Up:
		s.text(s.c.Candidate.Text, in.T("inspector.row.buffered"))
	case row.State == mvcc.Compacted:
		s.text(s.c.Dim, in.T("inspector.row.compacted"))
	case row.State == mvcc.Deleted:
		s.text(s.c.Dim, in.T("inspector.row.deleted"))
	default:
		s.text(s.c.Committed.Text, in.T("inspector.row.stored"))
	}
	key, value := row.Encode()
	s.heading(in.T("inspector.row.key"))
	s.field("main", row.Revision.Main, "")
	s.field("sub", row.Revision.Sub, "")
	if row.Delete {
		s.styled("'t'", s.c.Fault.Text, "tombstone", "")
	}
	style := func(int) frame.Style { return s.c.MVCC.Soft }
	s.dump(key, len(key), 0, style)
	s.heading(in.T("inspector.row.value"))
	s.field("key", quoted(row.KV.Key), "")
	if !row.Delete {
		s.field("value", quoted(row.KV.Value), "")
		s.field("create_revision", row.KV.CreateRevision, "")
		s.field("mod_revision", row.KV.ModRevision, "")
		s.field("version", row.KV.Version, "")
		s.field("lease", fmt.Sprintf("%x", row.KV.Lease), "")
	}
	s.dump(value, len(value), 0, style)
}

func (s *sheet) generations(all []mvcc.Generation) {
	s.heading("treeIndex: keyIndex")
	shown, countRest := limited(s, all)
	for i, g := range shown {
		var revisions []string
		older := max(0, len(g.Revisions)-maxItems)
		if older > 0 {
			revisions = append(revisions, fmt.Sprint("+", older))
		}
		for _, r := range g.Revisions[older:] {
			revisions = append(revisions, r.String())
		}
		note := ""
		if g.Tombstone {
			note = s.in.T("inspector.key.tombstone")
		}
		s.field(fmt.Sprintf("generations[%d]", i), strings.Join(revisions, " "), note)
	}
	countRest()
}

// revision lists the changes of one main revision.
func (s *sheet) revision(m *state.MemberView, rev int64) bool {
	store := storeOf(m)
	if store == nil || rev > store.Revision {
		return false
	}
	s.title = s.in.T("inspector.revision.title", "rev", i18n.Number(rev), "who", memberName(m.ID))
	s.hue = s.c.MVCC
	if rev < store.CompactRevision {
		s.text(s.c.Dim, s.in.T("inspector.revision.compacted", "rev", i18n.Number(store.CompactRevision)))
	}
	rows, countRest := limited(s, store.Rows(rev, rev))
	for _, row := range rows {
		if row.Delete {
			s.styled(row.Revision.String(), s.c.Fault.Text, "DELETE "+quoted(row.KV.Key), "")
		} else {
			s.field(row.Revision.String(), "PUT "+quoted(row.KV.Key)+" "+quoted(row.KV.Value), "")
		}
	}
	if countRest(); len(s.lines) == 0 {
		s.text(s.c.Text, s.in.T("inspector.revision.empty"))
	}
	return true
}
