package explain

import (
	"slices"

	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// DroppedEntry is an entry that was truncated from a member's log.
type DroppedEntry struct {
	Member raft.ID
	Event  uint64 // ID of the event that truncated the entry
	raft.Entry
}

// DroppedEntries returns the recently truncated entries, newest first, with at most one per member and index.
func (r *Reader) DroppedEntries(s *Instant) (out []DroppedEntry) {
	for id := s.Pos; s.Event != nil && id > 0 && s.Pos-id < lookBack; id-- {
		e := s.Event(id)
		if e == nil || e.HasChange(fault.Restored) || e.HasChange(fault.Reinitialized) { // the logs were replaced
			break
		}
		for _, gone := range e.DroppedEntries {
			known := func(t DroppedEntry) bool { return t.Member == e.Member && t.Index == gone.Index }
			if !slices.ContainsFunc(out, known) {
				out = append(out, DroppedEntry{e.Member, id, gone})
			}
		}
	}
	return out
}

// PendingWrite returns the uncommitted write that may still be committed. If there are several, it returns the one
// stored on the most voters. It does not require a leader.
func (r *Reader) PendingWrite(s *Instant) (Situation, bool) {
	r.follow(s)
	best, most := Situation{}, 0
	for _, m := range s.View.Members {
		if !r.conn.IsMember(m.ID) {
			continue
		}
		for i := m.Raft.Last; i > 0 && m.Raft.Last-i < newest; i-- {
			e, ok := m.Raft.Entry(i)
			if !ok || r.decided(i) {
				break
			}
			v := r.WriteOf(s.View, &e)
			if v.IsZero() || opOf(s.View, e.Term, i) == nil { // no client is waiting for this entry
				continue
			}
			w := Situation{Kind: Replicating, Value: v, Term: e.Term, Index: i}
			row := r.Replicas(&w).Rows[0]
			if n := row.Granted.Len(); n > most || n == most && n > 0 && e.Term > best.Term {
				best, most = w, n
			}
		}
	}
	return best, most > 0
}

// newest is the number of entries that PendingWrite examines at the end of each log.
const newest = 64

// decided reports whether an entry is committed at index i.
func (r *Reader) decided(i raft.Index) bool {
	v := r.conn.View
	return slices.ContainsFunc(v.Members, func(m *state.MemberView) bool {
		e, ok := m.Raft.Entry(i)
		return ok && v.Committed(&e)
	})
}

// Replicas returns the voters that store the write described by the situation m, in ID order, whether or not they have
// acknowledged it to the leader.
func (r *Reader) Replicas(m *Situation) Tally {
	g := &r.conn
	if g.Conf == nil {
		return Tally{}
	}
	var order []raft.ID
	for _, o := range g.View.Members {
		order = append(order, o.ID)
	}
	return g.rows(g.Conf, order, func(row *TallyRow, id raft.ID) {
		o := g.Member(id)
		if o == nil || !o.Up && len(o.Disk.Files) == 0 { // the member's log was deleted
			return
		}
		e, ok := o.Raft.Entry(m.Index)
		if ok && e.Term == m.Term && (!g.FsyncEnabled() || g.OnDisk(o, m.Index)) {
			row.Granted.Add(id)
		}
	})
}
