package cluster

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// write is the progress of a proposal, derived from the cluster's state.
type write struct {
	*api.Op
	committed, overwritten bool
	onDisk, applied        []raft.ID
	revision               int64 // 0 if unknown or if the request changes no key
}

func (p *painter) inspectWrite(o *api.Op) write {
	v, w := p.in.View, write{Op: o}
	if o.Index == 0 {
		return w
	}
	w.committed = v.Committed(&raft.Entry{Term: o.Term, Index: o.Index})
	w.overwritten = !w.committed && o.Index <= p.logs.committed
	w.onDisk = membersWhere(v, func(m *state.MemberView) bool {
		e, ok := m.Raft.Entry(o.Index)
		compacted := w.committed && o.Index < m.Raft.First
		return (ok && e.Term == o.Term || compacted) && o.Index <= p.durable(m)
	})
	w.applied = membersWhere(v, func(m *state.MemberView) bool {
		return w.committed && m.Store != nil && m.Store.ConsistentIndex >= uint64(o.Index)
	})
	if value := explain.ValueOf(o); value.IsZero() || o.State == api.OpFailed {
		return w
	}
	w.revision = o.Rev
	for _, id := range w.applied {
		if store := v.Members[id-1].Store; w.revision == 0 && store.ConsistentIndex == uint64(o.Index) {
			w.revision = store.Revision
		}
	}
	return w
}

func (p *painter) writeSteps(o *api.Op) []step {
	if view.IsDroppedConfChange(p.in.View, o) {
		text := p.in.T("view.cluster.path.dropped", "index", index(o.Index))
		return []step{{label: "Raft", hue: p.c.Follower, text: text, state: failed}, p.responseStep(o)}
	}
	w := p.inspectWrite(o)
	wal := step{label: "WAL", hue: p.c.WAL, layer: view.WAL, text: p.in.T("view.cluster.path.fsync")}
	if len(w.onDisk) > 0 {
		wal.text, wal.state = p.in.T("view.cluster.path.on-disk", "members", p.memberList(w.onDisk)), done
	} else if w.committed || w.overwritten {
		wal.text, wal.state = p.in.T("view.cluster.path.on-no-disk"), skipped
	}
	steps := []step{p.raftStep(&w), wal, p.commitStep(&w), p.applyStep(&w), p.responseStep(o)}
	if p.in.Projector {
		return steps
	}
	return append(steps, p.watchStep(&w), p.backendStep(&w))
}

// memberList returns the members' names, or only their number if the list is long.
func (p *painter) memberList(ids []raft.ID) string {
	if len(ids) > 3 && len(ids) == len(p.in.View.Members) {
		return p.in.T("view.cluster.path.all", "n", number(len(ids)))
	}
	if len(ids) > 5 {
		return p.in.T("view.cluster.path.some", "n", number(len(ids)))
	}
	return names(ids)
}

func (p *painter) raftStep(w *write) step {
	s := step{label: "Raft", hue: p.c.Follower, text: p.in.T("view.cluster.path.append")}
	switch via := p.in.View.Member(uint64(w.Via)); {
	case w.Index > 0:
		s.text, s.state = p.in.T("view.cluster.path.entry", "index", index(w.Index), "term", number(w.Term)), done
	case via == nil || w.State != api.OpPending:
	case !via.Up || via.Paused:
		role, _ := p.in.RoleLabel(via)
		s.text = name(via.ID) + ": " + role
	case via.Raft.Lead == raft.None:
		s.text = p.in.T("view.cluster.path.no-leader", "who", name(via.ID))
	case via.Raft.Lead != via.ID:
		s.text = p.in.T("view.cluster.path.forward", "who", name(via.ID), "leader", name(via.Raft.Lead))
	}
	return s
}

func (p *painter) commitStep(w *write) step {
	s := step{label: p.in.T("view.cluster.step.commit"), hue: p.c.Committed}
	s.text = p.in.T("view.cluster.path.needs-quorum")
	acks := &p.subject.acks
	if acks.NumRows > 0 {
		s.tally = &tally{Tally: *acks, hue: p.c.Motion, coming: p.c.WAL}
		s.text = p.acksText(acks)
	} else if w.Index == 0 {
		s.tally = p.emptyTally() // reserve the space so that later steps do not move
	}
	switch {
	case w.committed:
		s.text, s.state = p.in.T("view.cluster.path.committed", "index", index(w.Index)), done
	case w.overwritten:
		s.text, s.state = p.in.T("view.cluster.path.overwritten", "index", index(w.Index)), failed
	case acks.NumRows == 1 && acks.Rows[0].Granted.Len() >= acks.Rows[0].Quorum:
		s.text = p.in.T("view.cluster.path.old-term")
	}
	return s
}

// acksText describes the acknowledgments that the leader has received. More members may already have the entry.
func (p *painter) acksText(acks *explain.Tally) string {
	ids, coming := counted(acks), acks.Rows[0].InFlight.Len()
	switch {
	case coming == 0 || acks.NumRows > 1:
		return p.in.T("view.cluster.path.acks", "n", number(len(ids)))
	case len(ids) == 1 && p.in.View.Members[ids[0]-1].IsLeader():
		return p.in.T("view.cluster.path.leader-only", "coming", number(coming))
	}
	return p.in.T("view.cluster.path.acks-coming", "n", number(len(ids)), "coming", number(coming))
}

func (p *painter) applyStep(w *write) step {
	s := step{label: "MVCC", hue: p.c.MVCC, layer: view.MVCC, text: p.in.T("view.cluster.path.apply")}
	switch {
	case len(w.applied) == 0:
	case w.revision > 0:
		s.text = p.in.T("view.cluster.path.revision", "rev", number(w.revision), "members", p.memberList(w.applied))
	default:
		s.text = p.in.T("view.cluster.path.applied", "members", p.memberList(w.applied))
	}
	s.state = doneIf(len(w.applied) > 0)
	return s
}

func (p *painter) watchStep(w *write) step {
	s := step{label: "Watch", hue: p.c.Watch, layer: view.Watch}
	key := explain.ValueOf(w.Op).Key
	var notified, waiting []string
	for _, o := range slices.Concat(p.watches[:]...) {
		_, seen := slices.BinarySearchFunc(o.Received, w.revision, func(e mvcc.Event, rev int64) int {
			return cmp.Compare(e.KV.ModRevision, rev)
		})
		switch {
		case key == "" || !covers(o, key):
		case seen:
			notified = append(notified, p.in.ClientName(o.Client()))
		case o.ID < w.ID && (w.revision == 0 || lastRevision(o) < w.revision):
			waiting = append(waiting, p.in.ClientName(o.Client()))
		}
	}
	switch {
	case len(waiting) > 0:
		s.text = p.in.T("view.cluster.path.watch-waits", "clients", strings.Join(waiting, " "))
	case len(notified) > 0:
		s.text, s.state = p.in.T("view.cluster.path.watch-sent", "clients", strings.Join(notified, " ")), done
	default:
		s.text, s.state = p.in.T("view.cluster.path.no-watcher"), skipped
	}
	return s
}

// covers reports whether a key is in the range of a request.
func covers(o *api.Op, key string) bool {
	first, end := string(o.Key()), o.End()
	if end == nil {
		return key == first
	}
	return key >= first && (len(end) == 0 || key < string(end))
}

func (p *painter) backendStep(w *write) step {
	s := step{label: "bbolt", hue: p.c.MVCC, layer: view.MVCC, text: p.in.T("view.cluster.path.batch")}
	saved := membersWhere(p.in.View, func(m *state.MemberView) bool {
		return w.committed && m.DB.ConsistentIndex >= uint64(w.Index)
	})
	if len(saved) > 0 {
		s.text, s.state = p.in.T("view.cluster.path.saved", "members", p.memberList(saved)), done
	}
	return s
}
