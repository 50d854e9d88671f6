package reachable

// The oracle is a minimal model of Raft whose states are explored exhaustively. Messages are summarized per term and
// never removed, which models loss, delay, duplication and reordering.

const (
	nodes    = 3
	maxTerms = 4
	maxLog   = 4
)

type modelLog struct {
	len  uint8
	term [maxLog]uint8
}

func (l modelLog) last() uint8 {
	if l.len == 0 {
		return 0
	}
	return l.term[l.len-1]
}

func (l modelLog) cut(n uint8) modelLog {
	for i := n; i < l.len; i++ {
		l.term[i] = 0
	}
	l.len = min(l.len, n)
	return l
}

func (l modelLog) add(t uint8) modelLog {
	l.term[l.len] = t
	l.len++
	return l
}

const (
	follower = iota
	candidate
	leader
)

type modelMember struct {
	term, vote, role, commit uint8
	log                      modelLog
}

// sent summarizes all messages sent in a term.
type sent struct {
	asked   [nodes]bool // the candidates; at and len describe their last entries
	at, len [nodes]uint8
	votes   [nodes]uint8 // for each candidate, the bit set of granted votes
	leader  uint8        // 0 if none
	log     modelLog     // the longest log that the leader sent
	commit  uint8        // the highest commit index sent
	stored  [nodes]uint8 // acknowledged index of each member; for the leader, its durable index
	base    uint8        // length of the leader's log when it was elected
}

type model struct {
	m    [nodes]modelMember
	sent [maxTerms + 1]sent
}

// tidy clears state that can no longer matter, to reduce the state space.
func (s *model) tidy() {
	for t := range s.sent {
		x := &s.sent[t]
		over := true
		for i := range s.m {
			over = over && int(s.m[i].term) > t
			if s.m[i].role != candidate || int(s.m[i].term) != t {
				x.votes[i] = 0
			}
		}
		if over {
			*x = sent{}
			continue
		}
		if l := x.leader; l != 0 && (s.m[l-1].role != leader || int(s.m[l-1].term) != t) {
			x.stored, x.base = [nodes]uint8{}, 0
		}
	}
}

type bounds struct{ terms, log uint8 }

// steps calls f with every successor state.
func (s *model) steps(b bounds, f func(model)) {
	for i := range s.m {
		m := s.m[i]
		if m.role != leader && m.term < b.terms {
			n := *s
			n.m[i].term++
			n.m[i].vote, n.m[i].role = uint8(i+1), candidate
			x := &n.sent[m.term+1]
			x.asked[i], x.at[i], x.len[i], x.votes[i] = true, m.log.last(), m.log.len, 1<<i
			f(n)
		}
		x := s.sent[m.term]
		switch m.role {
		case candidate:
			if x.votes[i] == 3 || x.votes[i] == 5 || x.votes[i] == 6 || x.votes[i] == 7 {
				n := *s
				n.m[i].role = leader
				y := &n.sent[m.term]
				y.leader, y.log, y.base, y.commit = uint8(i+1), m.log, m.log.len, m.commit
				y.stored = [nodes]uint8{}
				y.stored[i] = m.log.len
				f(n)
			}
		case leader:
			s.leads(i, b, f)
		}
		for t := m.term; t <= b.terms; t++ {
			s.hears(i, t, f)
		}
	}
}

func (s *model) leads(i int, b bounds, f func(model)) {
	m := s.m[i]
	x := s.sent[m.term]
	if m.log.len < b.log {
		n := *s
		n.m[i].log = m.log.add(m.term)
		n.sent[m.term].log = n.m[i].log
		f(n)
	}
	if x.stored[i] < m.log.len { // the leader persists its log
		n := *s
		n.sent[m.term].stored[i] = m.log.len
		f(n)
	}
	for keep := x.stored[i]; keep <= m.log.len; keep++ { // the leader loses power
		n := *s
		n.m[i].log, n.m[i].role = m.log.cut(keep), follower
		n.m[i].commit = min(m.commit, keep)
		f(n)
	}
	for c := m.commit + 1; c <= m.log.len; c++ {
		count := 0
		for _, upTo := range x.stored {
			if upTo >= c {
				count++
			}
		}
		if count > nodes/2 && m.log.term[c-1] == m.term {
			n := *s
			n.m[i].commit, n.sent[m.term].commit = c, c
			f(n)
		}
	}
}

func (s *model) hears(i int, t uint8, f func(model)) {
	m, x := s.m[i], s.sent[t]
	if t > m.term && x.asked != ([nodes]bool{}) { // the term may spread by any message, such as a rejected pre-vote
		n := *s
		n.m[i].term, n.m[i].vote, n.m[i].role = t, 0, follower
		f(n)
	}
	for c := range x.asked {
		if !x.asked[c] || c == i {
			continue
		}
		n := *s
		v := &n.m[i]
		if t > m.term {
			v.term, v.vote, v.role = t, 0, follower
		}
		fresh := x.at[c] > m.log.last() || x.at[c] == m.log.last() && x.len[c] >= m.log.len
		if fresh && (v.vote == 0 || v.vote == uint8(c+1)) {
			v.vote = uint8(c + 1)
			n.sent[t].votes[c] |= 1 << i
		}
		f(n)
	}
	if x.leader == 0 || int(x.leader) == i+1 {
		return
	}
	for prev := uint8(0); prev <= min(x.log.len, m.log.len); prev++ {
		if x.log.cut(prev) != m.log.cut(prev) {
			break
		}
		for end := prev; end <= x.log.len; end++ {
			n := *s
			v := &n.m[i]
			if t > m.term {
				v.vote = 0
			}
			v.term, v.role = t, follower
			if end > m.log.len || x.log.cut(end) != m.log.cut(end) {
				v.log = x.log.cut(end)
			}
			if s.m[x.leader-1].role == leader && s.m[x.leader-1].term == t {
				n.sent[t].stored[i] = max(x.stored[i], end)
			}
			v.commit = max(v.commit, min(x.commit, end))
			f(n)
		}
	}
}

// disk is a member's persisted state.
type disk struct {
	term, vote, commit uint8
	log                modelLog
}

// stops records the states that the members could recover. Commit indexes are not synced, so the latest may be lost.
func stops(d [nodes]disk, i int, found map[[nodes]disk]bool) {
	if i == nodes {
		found[d] = true
		return
	}
	for commit := d[i].commit; ; commit-- {
		if d[i].commit = commit; true {
			stops(d, i+1, found)
		}
		if commit == 0 {
			return
		}
	}
}

func reachable(b bounds) (map[[nodes]disk]bool, int) {
	var begin model
	seen := map[model]bool{begin: true}
	found := map[[nodes]disk]bool{}
	todo := []model{begin}
	for len(todo) > 0 {
		s := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		var d [nodes]disk
		for i, m := range s.m {
			d[i] = disk{m.term, m.vote, m.commit, m.log}
		}
		stops(d, 0, found)
		s.steps(b, func(n model) {
			n.tidy()
			if !seen[n] {
				seen[n] = true
				todo = append(todo, n)
			}
		})
	}
	return found, len(seen)
}
