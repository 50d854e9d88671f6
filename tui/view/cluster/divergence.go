package cluster

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// truncationLinger is how long a truncated entry stays visible, in multiples of the network latency.
const truncationLinger = 6

// logSummary compares the members' Raft logs.
type logSummary struct {
	last      raft.Index // highest index in any log
	committed raft.Index // highest committed index, even if not all members know it
	diverges  raft.Index // first index at which two logs differ or an entry was truncated; 0 if there is none

	conflict  [config.MaxNodes]raft.Index // first entry of each log that differs from the leader's, or 0
	tails     [config.MaxNodes]walTail
	truncated []explain.DroppedEntry
	unsettled bool // whether logs diverge and the current or next leader is about to repair them
}

func summarizeLogs(in *view.Input, reader *explain.Reader) logSummary {
	var s logSummary
	v, g := in.View, in.Connectivity
	for i, m := range v.Members {
		if !hasLog(m) {
			continue
		}
		s.tails[i] = inspectTail(in, m)
		s.last, s.committed = max(s.last, m.Raft.Last), max(s.committed, commitOf(v, m))
		for _, o := range v.Members[:i] {
			if at := firstConflict(m, o); at > 0 && hasLog(o) {
				s.divergesAt(at)
				s.unsettled = s.unsettled || g.Leader == nil && g.Connected(m.ID, o.ID)
			}
		}
		if g.Leader != nil && g.Leader.Raft.Term >= m.Raft.LastTerm() {
			s.conflict[i] = firstConflict(m, g.Leader)
			s.unsettled = s.unsettled || s.conflict[i] > 0 && g.Connected(m.ID, g.Leader.ID)
		}
	}
	s.truncated = recentTruncations(in, reader)
	for i := range s.truncated {
		s.divergesAt(s.truncated[i].Index)
	}
	return s
}

func (s *logSummary) divergesAt(i raft.Index) {
	if s.diverges == 0 || i < s.diverges {
		s.diverges = i
	}
}

// hasLog reports whether a member has a Raft log. The Raft state alone does not tell, because a member that is down
// retains its last state even after its disk was wiped.
func hasLog(m *state.MemberView) bool { return m.Up || len(m.Disk.Files) > 0 }

// commitOf returns the index of the last entry in a member's log that the cluster has committed. The result exceeds the
// member's own commit index if the member has not learned of the commit or lost its commit index in a restart.
func commitOf(v *state.View, m *state.MemberView) raft.Index {
	return searchIndex(m.Raft.Commit+1, m.Raft.Last, func(i raft.Index) bool {
		e, ok := m.Raft.Entry(i)
		return !ok || !v.Committed(&e)
	}) - 1
}

// firstConflict returns the first index at which both logs have an entry and the terms differ, or 0. By the Log
// Matching Property the logs agree before that index and nowhere after it.
func firstConflict(a, b *state.MemberView) raft.Index {
	first, last := max(a.Raft.First, b.Raft.First), min(a.Raft.Last, b.Raft.Last)
	at := searchIndex(first, last, func(i raft.Index) bool {
		x, _ := a.Raft.Entry(i)
		y, _ := b.Raft.Entry(i)
		return x.Term != y.Term
	})
	if at > last {
		return 0
	}
	return at
}

// searchIndex returns the first index in [first, last] for which ok is true, or last+1. ok must be monotonic.
func searchIndex(first, last raft.Index, ok func(raft.Index) bool) raft.Index {
	for end := last + 1; first < end; {
		if mid := first + (end-first)/2; ok(mid) {
			end = mid
		} else {
			first = mid + 1
		}
	}
	return first
}

// recentTruncations returns the recently truncated entries. With Input.LargeLogs it also returns older ones.
func recentTruncations(in *view.Input, reader *explain.Reader) []explain.DroppedEntry {
	if in.Event == nil {
		return nil
	}
	window := in.Instant
	if since := in.View.At - truncationLinger*latency(in.View); !in.LargeLogs {
		window.Event = func(id uint64) *event.Event {
			if e := in.Event(id); e != nil && e.At >= since {
				return e
			}
			return nil
		}
	}
	return reader.DroppedEntries(&window)
}

// truncatedAt returns the entry that a member recently truncated from its log at index i.
func (s *logSummary) truncatedAt(id raft.ID, i raft.Index) (raft.Entry, bool) {
	at := slices.IndexFunc(s.truncated, func(t explain.DroppedEntry) bool { return t.Member == id && t.Index == i })
	if at < 0 {
		return raft.Entry{}, false
	}
	return s.truncated[at].Entry, true
}

// repairing reports whether the situation involves log repair, as in Figures 7 and 8 of the Raft paper.
func (s *summary) repairing(in *view.Input) bool {
	switch in.Situation.Kind {
	case explain.LogTruncated, explain.EntryReplaced, explain.PriorTermEntry:
		return true
	}
	return s.logs.unsettled || len(s.logs.truncated) > 0
}
