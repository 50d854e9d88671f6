// Package exercise generates exercises on Figure 2 of the Raft paper, in which the learner plays one member.
//
// An [Exercise] is one delivery of a message in a random run of package raft: the receiver's state, the message, and
// the state afterwards. The correct answers are read from the receiver, so this package contains no second
// implementation of the rules. A [Drill] is an endless sequence of exercises that depends only on its seed.
//
// The members run without etcd's extensions, and deliveries in which etcd's optimizations still change the result are
// not used.
package exercise

import (
	"slices"

	"etcdscope/raft"
)

// Topic is a kind of message. The empty Topic stands for all of them.
type Topic string

// The topics, as they are named on the command line and in lessons.
const (
	Vote   Topic = "vote"   // a member receives a RequestVote
	Append Topic = "append" // a member receives an AppendEntries
	Leader Topic = "leader" // a leader receives the response to an AppendEntries
)

// Topics returns the names of the topics.
func Topics() []string { return []string{string(Vote), string(Append), string(Leader)} }

// Case identifies the rule of Figure 2 that decides an exercise or one of its questions. It is part of catalog keys.
type Case string

// The cases of whole exercises.
const (
	voteStale     Case = "vote-stale"
	voteCast      Case = "vote-cast"
	voteRepeated  Case = "vote-repeated"
	voteOlderLog  Case = "vote-older-log"
	voteShortLog  Case = "vote-short-log"
	voteNewerLog  Case = "vote-newer-log"
	voteNewTerm   Case = "vote-new-term"
	appendStale   Case = "append-stale"
	appendMissing Case = "append-missing"
	appendDiffers Case = "append-differs"
	logConflict   Case = "log-conflict"
	logAppended   Case = "log-appended"
	logKept       Case = "log-kept"
	commitCapped  Case = "commit-capped"
	leaderDeposed Case = "leader-deposed"
	nextDecrement Case = "next-decrement"
	matchLate     Case = "match-late"
	commitQuorum  Case = "commit-quorum"
	commitTooFew  Case = "commit-too-few"
	commitOldTerm Case = "commit-old-term"
)

// cases returns the cases of the topic.
func (t Topic) cases() []Case {
	switch t {
	case Vote:
		return []Case{voteStale, voteCast, voteRepeated, voteOlderLog, voteShortLog, voteNewerLog, voteNewTerm}
	case Append:
		return []Case{appendStale, appendMissing, appendDiffers, logConflict, logAppended, logKept, commitCapped}
	case Leader:
		return []Case{leaderDeposed, nextDecrement, matchLate, commitQuorum, commitTooFew, commitOldTerm}
	}
	return slices.Concat(Vote.cases(), Append.cases(), Leader.cases())
}

// State is the state of a member as Figure 2 defines it.
type State struct {
	Role                     raft.Role
	CurrentTerm              raft.Term
	VotedFor                 raft.ID
	Log                      []raft.Term // term of each entry; Log[0] is index 1
	CommitIndex, LastApplied raft.Index
	NextIndex, MatchIndex    []raft.Index // leader only; element 0 is for member 1
}

// stateOf translates a node's state. While etcd pipelines entries, its next index runs ahead of the responses; the
// paper's nextIndex is then the first entry that has not been acknowledged.
func stateOf(n *raft.Node) State {
	v := n.View()
	s := State{Role: v.Role, CurrentTerm: v.Term, VotedFor: v.Vote, CommitIndex: v.Commit, LastApplied: v.Applied}
	for i := raft.Index(1); i <= v.Last; i++ {
		e, _ := v.Entry(i)
		s.Log = append(s.Log, e.Term)
	}
	for _, p := range v.Progress {
		if p.State == raft.StateReplicate {
			p.Next = p.Match + 1
		}
		s.NextIndex, s.MatchIndex = append(s.NextIndex, p.Next), append(s.MatchIndex, p.Match)
	}
	return s
}

func (s *State) lastIndex() raft.Index { return raft.Index(len(s.Log)) }

// termAt returns the term of the entry at index i, or 0 if there is none.
func (s *State) termAt(i raft.Index) raft.Term {
	if i == 0 || i > s.lastIndex() {
		return 0
	}
	return s.Log[i-1]
}

// quorumIndex returns the highest index that a leader knows to be on a majority.
func (s *State) quorumIndex() raft.Index {
	if len(s.MatchIndex) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(s.MatchIndex))[members/2]
}

// Exercise is the delivery of one message.
type Exercise struct {
	Topic         Topic
	Case          Case
	Message       raft.Message
	Request       raft.Message // the RequestVote or AppendEntries: Message itself, or what it responds to
	Success       bool         // voteGranted or success in the response to Request
	Before, After State        // of the receiver
}

// lastNew returns the index of the last entry of the AppendEntries, or its prevLogIndex if it has no entries.
func (e *Exercise) lastNew() raft.Index { return e.Request.Index + raft.Index(len(e.Request.Entries)) }
