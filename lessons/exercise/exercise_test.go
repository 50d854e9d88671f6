package exercise

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// server is a model of Figure 2, written from the paper. It uses only the fields that the learner sees.
type server struct {
	State
	id raft.ID
}

func (s *server) observe(term raft.Term) {
	if term > s.CurrentTerm {
		s.CurrentTerm, s.VotedFor, s.Role = term, raft.None, raft.Follower
	}
}

func (s *server) requestVote(m raft.Message) bool {
	if m.Term < s.CurrentTerm || s.VotedFor != raft.None && s.VotedFor != m.From {
		return false
	}
	if last := s.Log[len(s.Log)-1]; m.LogTerm < last || m.LogTerm == last && int(m.Index) < len(s.Log) {
		return false
	}
	s.VotedFor = m.From
	return true
}

func (s *server) appendEntries(m raft.Message) bool {
	prev := int(m.Index)
	if m.Term < s.CurrentTerm || prev > len(s.Log) || prev > 0 && s.Log[prev-1] != m.LogTerm {
		return false
	}
	for i, e := range m.Entries {
		if prev+i < len(s.Log) && s.Log[prev+i] != e.Term {
			s.Log = s.Log[:prev+i]
		}
		if prev+i == len(s.Log) {
			s.Log = append(s.Log, e.Term)
		}
	}
	if m.Commit > s.CommitIndex {
		s.CommitIndex = min(m.Commit, raft.Index(prev+len(m.Entries)))
	}
	return true
}

func (s *server) appendResponse(request raft.Message, success bool) {
	peer := request.To - 1
	if !success {
		s.NextIndex[peer]--
		return
	}
	s.MatchIndex[peer] = max(s.MatchIndex[peer], request.Index+raft.Index(len(request.Entries)))
	s.NextIndex[peer] = s.MatchIndex[peer] + 1
	for n := s.CommitIndex + 1; int(n) <= len(s.Log); n++ {
		replicas := 1
		for i, match := range s.MatchIndex {
			if raft.ID(i+1) != s.id && match >= n {
				replicas++
			}
		}
		if 2*replicas > len(s.MatchIndex) && s.Log[n-1] == s.CurrentTerm {
			s.CommitIndex = n
		}
	}
}

// solve returns the model's answers by field.
func solve(e *Exercise) map[string]string {
	s := server{e.Before, e.Message.To}
	s.Log, s.NextIndex, s.MatchIndex = slices.Clone(s.Log), slices.Clone(s.NextIndex), slices.Clone(s.MatchIndex)
	s.observe(e.Message.Term)
	answers := map[string]string{"nextIndex": stepsDown}
	switch {
	case e.Topic == Vote:
		answers["voteGranted"] = fmt.Sprint(s.requestVote(e.Message))
	case e.Topic == Append:
		answers["success"] = fmt.Sprint(s.appendEntries(e.Message))
	case s.Role == raft.Leader:
		s.appendResponse(e.Request, e.Success)
		answers["nextIndex"] = fmt.Sprint(s.NextIndex[e.Message.From-1])
		answers["matchIndex"] = fmt.Sprint(s.MatchIndex[e.Message.From-1])
	}
	answers["currentTerm"], answers["votedFor"] = fmt.Sprint(s.CurrentTerm), memberName(s.VotedFor)
	answers["log"], answers["commitIndex"] = fmt.Sprint(s.Log), fmt.Sprint(s.CommitIndex)
	return answers
}

func TestAnswersFollowFigure2(t *testing.T) {
	seen := map[Case]int{}
	for seed := range uint64(effort.Pick(300, 3000, 30_000)) {
		r, err := newRun(dice(seed, 0, 1))
		if err != nil {
			t.Fatal(err)
		}
		for range maxSteps {
			e := r.step()
			if e == nil {
				continue
			}
			seen[e.Case]++
			want := solve(e)
			for _, q := range e.Questions() {
				if q.Options[q.Correct] != want[q.Field] || len(q.Options) < 2 {
					t.Fatalf("seed %d: %+v, want %s and a choice\n%+v", seed, q, want[q.Field], e)
				}
			}
		}
	}
	for _, c := range Topic("").cases() {
		if seen[c] == 0 {
			t.Errorf("case %s never occurred", c)
		}
	}
	t.Log(seen)
}

// play answers every question of n exercises with the first wrong option, and returns the cases and the pages.
func play(t *testing.T, seed uint64, topic Topic, n int) (cases []Case, pages []Page) {
	t.Helper()
	d, err := NewDrill(seed, topic)
	for ; err == nil && d.Number <= n; err = d.Next() {
		if len(cases) < d.Number {
			cases = append(cases, d.Exercise.Case)
		}
		if p := d.Page(i18n.English); p.Rule != "" || p.Verdict != "" {
			t.Fatalf("an open question shows its answer: %+v", p)
		}
		q := d.Question()
		if d.Answer(len(q.Options)) || !d.Answer((q.Correct+1)%len(q.Options)) || d.Answer(q.Correct) || d.Correct > 0 {
			t.Fatalf("%+v must accept exactly one valid answer", q)
		}
		pages = append(pages, d.Page(i18n.English), d.Page(i18n.Chinese))
	}
	if err != nil {
		t.Fatal(err)
	}
	return cases, pages
}

func TestDrillIsBalancedAndExplained(t *testing.T) {
	for _, topic := range []Topic{"", Vote, Append, Leader} {
		want := slices.Sorted(slices.Values(topic.cases()))
		cases, pages := play(t, 1, topic, effort.Pick(1, 3, 30)*len(want))
		for round := range slices.Chunk(cases, len(want)) {
			if got := slices.Sorted(slices.Values(round)); !slices.Equal(got, want) {
				t.Errorf("topic %q: a round has the cases %v, want %v", topic, got, want)
			}
		}
		for _, p := range pages {
			texts := []string{p.Question, p.Verdict, p.Rule, p.Overlooked, p.Blocks[0].Title, p.Blocks[1].Title}
			if slices.Contains(texts, "") || strings.Contains(strings.Join(texts, ""), "{") {
				t.Errorf("incomplete text: %q", texts)
			}
		}
	}
}

func TestDrillDependsOnlyOnSeed(t *testing.T) {
	_, first := play(t, 2, Vote, 2)
	_, again := play(t, 2, Vote, 2)
	_, other := play(t, 3, Vote, 2)
	if !reflect.DeepEqual(first, again) || reflect.DeepEqual(first[0].Blocks, other[0].Blocks) {
		t.Error("equal seeds must give equal exercises, and different seeds different ones")
	}
}
