package exercise

import (
	"cmp"
	"fmt"
	"slices"

	"etcdscope/raft"
)

// The cases that decide only a single question.
const (
	termAdopted    Case = "term-adopted"
	termKept       Case = "term-kept"
	votedGranted   Case = "voted-granted"
	votedCleared   Case = "voted-cleared"
	votedKept      Case = "voted-kept"
	appendMatches  Case = "append-matches"
	logRejected    Case = "log-rejected"
	commitRejected Case = "commit-rejected"
	commitFollows  Case = "commit-follows"
	commitKept     Case = "commit-kept"
	nextAdvanced   Case = "next-advanced"
	matchAdvanced  Case = "match-advanced"
	matchRejected  Case = "match-rejected"
)

// stepsDown is the option for nextIndex that says that the member is no longer the leader.
const stepsDown = "steps-down"

// Question asks for one field of the response or of the member's new state.
type Question struct {
	Field   string // as named in Figure 2
	Options []string
	Correct int // index into Options
	Case    Case
}

// ask returns a question whose options are the correct value and typical mistakes. They are sorted, so that their
// order reveals nothing.
func ask[T any](field string, why Case, format func(T) string, correct T, mistakes ...T) Question {
	q := Question{Field: field, Case: why, Options: []string{format(correct)}}
	for _, m := range mistakes {
		if text := format(m); !slices.Contains(q.Options, text) && len(q.Options) < 4 {
			q.Options = append(q.Options, text)
		}
	}
	slices.SortFunc(q.Options, func(a, b string) int {
		return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
	})
	q.Correct = slices.Index(q.Options, format(correct))
	return q
}

func show[T any](v T) string { return fmt.Sprint(v) }

func memberName(id raft.ID) string {
	if id == raft.None {
		return "null"
	}
	return fmt.Sprint("n", id)
}

// Questions returns the questions of the exercise in the order in which they are asked.
func (e *Exercise) Questions() []Question {
	switch {
	case e.Topic == Vote:
		granted := ask("voteGranted", e.Case, show, e.Success, !e.Success)
		return []Question{granted, e.termQuestion(), e.votedForQuestion()}
	case e.Topic == Append:
		why := e.Case
		if e.Success {
			why = appendMatches
		}
		all := []Question{ask("success", why, show, e.Success, !e.Success)}
		if e.Message.Term != e.Before.CurrentTerm {
			all = append(all, e.termQuestion())
		}
		return append(all, e.logQuestion(), e.followerCommitQuestion())
	case e.Case == leaderDeposed:
		return []Question{e.nextQuestion(), e.termQuestion(), e.votedForQuestion()}
	}
	return e.leaderQuestions()
}

func (e *Exercise) termQuestion() Question {
	own, theirs, why := e.Before.CurrentTerm, e.Message.Term, termKept
	if e.After.CurrentTerm != own {
		why = termAdopted
	}
	return ask("currentTerm", why, show, e.After.CurrentTerm, own, theirs, max(own, theirs)+1)
}

func (e *Exercise) votedForQuestion() Question {
	why := votedKept
	switch {
	case e.Success:
		why = votedGranted
	case e.After.CurrentTerm != e.Before.CurrentTerm:
		why = votedCleared
	}
	return ask("votedFor", why, memberName, e.After.VotedFor, e.Before.VotedFor, e.Message.From, raft.None)
}

func (e *Exercise) logQuestion() Question {
	why := e.Case
	switch {
	case !e.Success:
		why = logRejected
	case why == commitCapped && e.After.lastIndex() == e.Before.lastIndex():
		why = logKept
	case why == commitCapped:
		why = logAppended
	}
	var sent []raft.Term
	for _, entry := range e.Message.Entries {
		sent = append(sent, entry.Term)
	}
	log := e.Before.Log
	prefix := func(i raft.Index) []raft.Term { return log[:min(int(i), len(log))] }
	truncated := slices.Concat(prefix(e.Message.Index), sent)
	overwritten := slices.Concat(truncated, log[len(prefix(e.lastNew())):])
	return ask("log", why, show, e.After.Log, log, truncated, overwritten, slices.Concat(log, sent), log[:len(log)-1])
}

func (e *Exercise) followerCommitQuestion() Question {
	old, now, why := e.Before.CommitIndex, e.After.CommitIndex, commitFollows
	switch {
	case !e.Success:
		why = commitRejected
	case e.Message.Commit <= old:
		why = commitKept
	case now < e.Message.Commit:
		why = commitCapped
	}
	return ask("commitIndex", why, show, now, old, e.Message.Commit, e.After.lastIndex(), e.lastNew(), now+1)
}

func (e *Exercise) nextQuestion() Question {
	peer, why := e.Message.From-1, e.Case
	if e.Success && why != matchLate {
		why = nextAdvanced
	}
	old, correct := e.Before.NextIndex[peer], stepsDown
	if e.After.Role == raft.Leader {
		correct = show(e.After.NextIndex[peer])
	}
	return ask("nextIndex", why, show, correct, stepsDown, show(old), show(old-1), show(e.lastNew()+1), show(old+1))
}

func (e *Exercise) leaderQuestions() []Question {
	peer, why := e.Message.From-1, matchAdvanced
	switch e.Case {
	case nextDecrement:
		why = matchRejected
	case matchLate:
		why = matchLate
	}
	all := []Question{e.nextQuestion(), ask("matchIndex", why, show, e.After.MatchIndex[peer],
		e.Before.MatchIndex[peer], e.lastNew(), e.Before.lastIndex(), e.Request.Index)}
	if why == matchAdvanced {
		all = append(all, ask("commitIndex", e.Case, show, e.After.CommitIndex,
			e.Before.CommitIndex, e.After.quorumIndex(), e.lastNew(), e.Before.lastIndex(), e.Before.CommitIndex+1))
	}
	return all
}
