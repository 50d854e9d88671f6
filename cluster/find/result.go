package find

import (
	"fmt"
	"slices"
	"strconv"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/session"
	"etcdscope/raft"
)

// Result is a run in which the query's condition comes true.
type Result struct {
	Query *command.Query
	Runs  int // random runs that it took to find

	// Lines is a script that leads from the start of the search to the event after which the condition holds.
	Lines    []string
	Commands int     // number of lines that act on the cluster; the others advance time or assert
	Member   raft.ID // member that acted in the last event, or raft.None

	start position
	hash  uint64 // event hash at the end
}

// position identifies a point in a run.
type position struct {
	hash uint64
	at   clock.Time
}

func positionOf(s *session.Session) position { return position{s.EventHash(), s.Now()} }

// Immediate reports whether the condition already held where the search started.
func (r *Result) Immediate() bool { return r.hash == r.start.hash }

// Play executes the script on a new branch of s, which is named after the question, and returns the ID of the event
// after which the branch begins. Unless the search began at the start, s must be where it was when the search began.
func (r *Result) Play(s *session.Session) (from uint64, err error) {
	if r.Query.FromStart {
		if _, err := s.Exec("reset"); err != nil {
			return 0, err
		}
	}
	if positionOf(s) != r.start {
		return 0, &errdefs.CommandError{Reason: errdefs.SearchOutdated}
	}
	if err := s.Fork(r.branchName(s)); err != nil {
		return 0, err
	}
	from = s.Pos()
	for _, line := range r.Lines {
		result, err := s.Exec(line)
		if err != nil {
			return from, fmt.Errorf("%s: %w", line, err)
		}
		if result.Code == reply.Interrupted {
			return from, &errdefs.CommandError{Reason: errdefs.Aborted}
		}
	}
	if s.EventHash() != r.hash {
		return from, errDiverged
	}
	s.SetMark("found", "")
	return from, nil
}

// branchName returns an unused branch name, such as "split-vote" or "found-2".
func (r *Result) branchName(s *session.Session) string {
	stem, all := "found", s.Branches()
	if r.Query.Named != nil {
		stem = r.Query.Named.Name
	}
	name := stem
	for n := 2; slices.ContainsFunc(all, func(b session.Branch) bool { return b.Name == name }); n++ {
		name = stem + "-" + strconv.Itoa(n)
	}
	return name
}
