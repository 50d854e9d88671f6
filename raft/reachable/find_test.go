package reachable

import (
	"slices"
	"testing"

	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// TestFindAgainstModel enumerates all bounded states of three members. Check and Find must accept exactly those that
// the model reaches.
func TestFindAgainstModel(t *testing.T) {
	limits := []bounds{{terms: 1, log: 3}, {terms: 2, log: 1}, {terms: 2, log: 2}, {terms: 2, log: 3}, {terms: 3, log: 2}}
	for _, b := range limits[:effort.Pick(2, 3, 5)] { // the last two take ten minutes
		found, states := reachable(b)
		disks := b.disks(modelLog{})
		asked, yes := 0, 0
		for _, x := range disks {
			for _, y := range disks {
				for _, z := range disks {
					d := [nodes]disk{x, y, z}
					members := []Member{x.member(), y.member(), z.member()}
					if got := answer(members); (got == Yes) != found[d] {
						t.Fatalf("%+v: reachable is %v, got %v", members, found[d], got)
					}
					if asked++; found[d] {
						yes++
					}
				}
			}
		}
		t.Logf("%+v: %d of %d states are reachable; the model had %d", b, yes, asked, states)
	}
}

func answer(members []Member) Result {
	if Check(members).Kind != None {
		return No
	}
	a, _ := Find(members)
	return a
}

func (d disk) member() Member {
	m := Member{Term: raft.Term(d.term), Vote: raft.ID(d.vote), Commit: raft.Index(d.commit)}
	for _, term := range d.log.term[:d.log.len] {
		m.Log = append(m.Log, raft.Term(term))
	}
	return m
}

// disks returns every persisted state within the bounds whose log starts with log.
func (b bounds) disks(log modelLog) (all []disk) {
	for term := log.last(); term <= b.terms; term++ {
		for vote := range uint8(nodes + 1) {
			for commit := range log.len + 1 {
				if term > 0 || vote == 0 {
					all = append(all, disk{term, vote, commit, log})
				}
			}
		}
	}
	if log.len < b.log {
		for term := max(1, log.last()); term <= b.terms; term++ {
			all = append(all, b.disks(log.add(term))...)
		}
	}
	return all
}

// five holds the sorted logs of five members. Each character is the term of one entry.
type five [5]string

// TestFindAgainstTerms checks five members, considering only their logs. The oracle proceeds term by term like Find,
// but forwards, enumerating every leader, vote and replication.
func TestFindAgainstTerms(t *testing.T) {
	limits := []bounds{{terms: 4, log: 2}, {terms: 7, log: 2}, {terms: 5, log: 3}}
	for _, b := range limits[:effort.Pick(1, 1, 3)] {
		now := map[five]bool{{}: true}
		for term := range b.terms {
			next := map[five]bool{}
			for s := range now {
				next[s] = true
				s.elections(string('1'+rune(term)), int(b.log), next)
			}
			now = next
		}
		asked := 0
		logs := b.logs("")
		slices.Sort(logs)
		each(logs, five{}, 0, func(d five) {
			var members []Member
			for _, log := range d {
				m := Member{Term: raft.Term(b.terms), AnyVote: true}
				for _, term := range log {
					m.Log = append(m.Log, raft.Term(term-'0'))
				}
				members = append(members, m)
			}
			if got := answer(members); (got == Yes) != now[d] {
				t.Fatalf("%q: reachable is %v, got %v", d, now[d], got)
			}
			asked++
		})
		t.Logf("%+v: %d of %d are reachable", b, len(now), asked)
	}
}

// logs returns all logs within the bounds that start with log.
func (b bounds) logs(log string) []string {
	all := []string{log}
	if len(log) < int(b.log) {
		for term := '1'; term < '1'+rune(b.terms); term++ {
			if log == "" || term >= rune(log[len(log)-1]) {
				all = append(all, b.logs(log+string(term))...)
			}
		}
	}
	return all
}

// each calls f for every sorted assignment of logs to the members from index from on.
func each(logs []string, d five, from int, f func(five)) {
	if from == len(d) {
		f(d)
		return
	}
	for i, log := range logs {
		d[from] = log
		each(logs[i:], d, from+1, f)
	}
}

// elections adds to out every possible result of a term that has a leader.
func (s five) elections(term string, longest int, out map[five]bool) {
	for p := range s {
		votes := 0
		for _, log := range s {
			if !newer(log, s[p]) {
				votes++
			}
		}
		if votes <= len(s)/2 {
			continue
		}
		for log := s[p]; len(log) <= longest; log += term {
			s.copies(p, log, 0, out)
		}
	}
}

func newer(a, b string) bool {
	last := func(log string) string { return log[max(0, len(log)-1):] }
	return last(a) > last(b) || last(a) == last(b) && len(a) > len(b)
}

// copies replicates every possible prefix of the leader's log to the members from index from on. The leader itself may
// not have persisted its latest entries.
func (s five) copies(leader int, log string, from int, out map[five]bool) {
	if from == len(s) {
		slices.Sort(s[:])
		out[s] = true
		return
	}
	same := len(s[from])
	if from != leader {
		s.copies(leader, log, from+1, out)
		same = 0
		for same < min(len(log), len(s[from])) && log[same] == s[from][same] {
			same++
		}
		same++
	}
	for ; same <= len(log); same++ {
		d := s
		d[from] = log[:same]
		d.copies(leader, log, from+1, out)
	}
}
