package exercise

import (
	"slices"

	"etcdscope/raft"
)

// The functions in this file name the case of a delivery from the rules that the node cited. They return "" for a
// delivery that teaches nothing, or that etcd handles differently from the paper.

func traced(trace []raft.TraceEvent, kind raft.TraceKind) bool {
	return slices.ContainsFunc(trace, func(t raft.TraceEvent) bool { return t.Kind == kind })
}

func cited(trace []raft.TraceEvent, rule string) bool {
	return slices.ContainsFunc(trace, func(t raft.TraceEvent) bool { return t.Rule != nil && t.Rule.ID == rule })
}

// voteCase accepts only requests in which a single rule is tempting to get wrong.
func (e *Exercise) voteCase(trace []raft.TraceEvent) Case {
	m, s := &e.Message, &e.Before
	switch {
	case cited(trace, "vote-lower-term"):
		return voteStale
	case cited(trace, "vote-once"):
		return voteCast
	case cited(trace, "vote-log-term") && m.Index >= s.lastIndex():
		return voteOlderLog
	case cited(trace, "vote-log-length"):
		return voteShortLog
	case !e.Success:
		return ""
	case m.Index < s.lastIndex():
		return voteNewerLog
	case m.Term == s.CurrentTerm && s.VotedFor == m.From:
		return voteRepeated
	case m.Term > s.CurrentTerm && s.VotedFor != raft.None:
		return voteNewTerm
	}
	return ""
}

func (e *Exercise) appendCase(trace []raft.TraceEvent) Case {
	switch {
	case e.Message.Term < e.Before.CurrentTerm:
		return appendStale
	case cited(trace, "append-below-commit"):
		return ""
	case cited(trace, "append-entry-missing"):
		return appendMissing
	case cited(trace, "append-term-differs"):
		return appendDiffers
	case traced(trace, raft.TraceTruncated):
		return logConflict
	case e.After.lastIndex() > e.lastNew():
		return logKept
	case e.After.CommitIndex > e.Before.CommitIndex && e.After.CommitIndex < e.Message.Commit:
		return commitCapped
	case e.After.lastIndex() > e.Before.lastIndex():
		return logAppended
	}
	return ""
}

func (e *Exercise) leaderCase(trace []raft.TraceEvent) Case {
	m, s := &e.Message, &e.Before
	if s.Role != raft.Leader || e.Request.Type != raft.MsgApp || e.Request.Term != s.CurrentTerm {
		return ""
	}
	switch {
	case m.Term > s.CurrentTerm:
		return leaderDeposed
	case e.Success && m.Index != e.lastNew(): // etcd acknowledged its commit index instead
		return ""
	case e.Success && m.Index < s.MatchIndex[m.From-1]:
		return matchLate
	case e.Request.Index != s.NextIndex[m.From-1]-1: // pipelined
		return ""
	case traced(trace, raft.TraceBacktrack) && e.After.NextIndex[m.From-1] == e.Request.Index:
		return nextDecrement
	case !traced(trace, raft.TraceMatch):
		return ""
	case traced(trace, raft.TraceCommit):
		return commitQuorum
	case traced(trace, raft.TraceCommitHeld):
		return commitOldTerm
	case m.Index > s.CommitIndex && e.After.quorumIndex() <= s.CommitIndex:
		return commitTooFew
	}
	return ""
}
