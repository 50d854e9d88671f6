package predicate

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/logentry"
	"etcdscope/raft"
)

// truncatedObject is the result of the truncated function.
type truncatedObject struct {
	Entries  int `expr:"entries"`
	Writes   int `expr:"writes"`
	Replicas int `expr:"replicas"`
}

// incidentFunctions recognize situations that cannot be expressed exactly with the other functions.
var incidentFunctions = []Function{
	{
		Name: "renewed_lease_expired", result: false, Example: "renewed_lease_expired()",
		Help: "Whether the leader proposed in the latest event to revoke an expired lease " +
			"that a client had been keeping alive and did not mean to give up.",
		call: func(s *evalContext, _ []any) (any, error) {
			e := s.env.LatestEvent()
			return e != nil && e.Kind == event.LeaseExpire && slices.ContainsFunc(s.view.Ops, func(o *api.Op) bool {
				_, keepAlive := o.Body.(*api.LeaseKeepAlive)
				return keepAlive && o.Batches > 0 && o.State != api.OpDone && slices.Contains(e.Leases, o.LeaseID())
			}), nil
		},
	},
	{
		Name: "stale_read", result: false, Example: "stale_read()",
		Help: "Whether the latest event completed a get that misses a write of its key, " +
			"although that write was acknowledged before the get was sent.",
		call: func(s *evalContext, _ []any) (any, error) { return s.staleRead(), nil },
	},
	{
		Name: "timed_out_commit", result: false, Example: "timed_out_commit()",
		Help: "Whether a write is committed although its client has timed out.",
		call: func(s *evalContext, _ []any) (any, error) {
			return slices.ContainsFunc(s.view.Ops, func(o *api.Op) bool {
				return o.State == api.OpUnknown && o.IsWrite() && o.ReturnEvent > s.since && o.Index > 0 &&
					s.view.Committed(&raft.Entry{Term: o.Term, Index: o.Index})
			}), nil
		},
	},
	{
		Name: "truncated", result: (*truncatedObject)(nil), Example: "truncated().writes >= 1",
		Help: "The conflicting entries that a follower deleted in the latest event: entries (how many), " +
			"writes (how many of them were puts or deletes), replicas (how many members had persisted the first one). " +
			"Missing if there are none.",
		call: func(s *evalContext, _ []any) (any, error) { return s.truncated() },
	},
	{
		Name: "wal_repaired", result: false, Example: "wal_repaired()",
		Help: "Whether a member started in the latest event and cut a torn record off the end of its WAL.",
		call: func(s *evalContext, _ []any) (any, error) {
			e := s.env.LatestEvent()
			return e != nil && e.Note.Code == event.WALTailRepaired, nil
		},
	},
}

func (s *evalContext) staleRead() bool {
	e := s.env.LatestEvent()
	if e == nil || e.Kind != event.ClientResponse {
		return false
	}
	ops, _ := s.view.OpsInRange(api.OpRange{First: e.Op, Last: e.Op})
	if len(ops) == 0 {
		return false
	}
	read := ops[0]
	if read.State != api.OpDone || read.ReturnEvent != e.ID || !read.IsGet() || !read.ReadsLatest() {
		return false
	}
	return slices.ContainsFunc(s.view.Ops, func(w *api.Op) bool {
		return w.CreatedRevision() && w.ReturnEvent < read.CallEvent && w.Rev > read.Rev &&
			w.MutationOf(read.Key()).Writes(read.Key())
	})
}

func (s *evalContext) truncated() (any, error) {
	e := s.env.LatestEvent()
	truncates := func(t raft.TraceEvent) bool { return t.Kind == raft.TraceTruncated }
	if e == nil || len(e.DroppedEntries) == 0 || !slices.ContainsFunc(e.Trace, truncates) {
		return nil, errMissing
	}
	t, first := &truncatedObject{Entries: len(e.DroppedEntries)}, &e.DroppedEntries[0]
	for i := range e.DroppedEntries {
		if kind := logentry.Decode(&e.DroppedEntries[i]).Kind; kind == logentry.Put || kind == logentry.Delete {
			t.Writes++
		}
	}
	for _, m := range s.view.Members {
		held, ok := m.Raft.Entry(first.Index)
		inLog := ok && held.Term == first.Term && m.Raft.DurableIndex >= first.Index
		if inLog && m.Disk.Durable >= first.Index || m.ID == e.Member && s.durableBefore(e) >= first.Index {
			t.Replicas++
		}
	}
	return t, nil
}

// durableBefore returns the last index that e's member had persisted before e. The view cannot tell, because a
// truncation lowers the durable index at once.
func (s *evalContext) durableBefore(e *event.Event) raft.Index {
	durableAt, durable := s.lastTrace(e, raft.TraceDurable)
	if truncatedAt, kept := s.lastTrace(e, raft.TraceTruncated); truncatedAt > durableAt {
		return min(durable, kept)
	}
	return durable
}

// lastTrace returns the ID of the last event before e in which e's member recorded the given kind of trace event, and
// the index that it recorded. It returns zeros if there is none.
func (s *evalContext) lastTrace(e *event.Event, kind raft.TraceKind) (uint64, raft.Index) {
	for _, earlier := range slices.Backward(s.env.EventsNamed(kind.String())) {
		i := slices.IndexFunc(earlier.Trace, func(t raft.TraceEvent) bool { return t.Kind == kind })
		if earlier.ID < e.ID && earlier.Member == e.Member && i >= 0 {
			return earlier.ID, earlier.Trace[i].Index
		}
	}
	return 0, 0
}
