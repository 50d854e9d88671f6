package raft_test

import "strconv"

// fuzz gives random inputs to random members. Messages are dropped, duplicated and reordered, and disks and state
// machines lag arbitrarily. The fault rate depends on the seed.
func fuzz(s *sim) {
	faults := []int{0, 3, 10, 30}[s.rand.below(4)]
	calm := []int{0, 2, 5, 12}[s.rand.below(4)]
	unrest := []int{1, 2, 4, 10}[s.rand.below(4)]
	for range 1500 {
		if s.over() {
			return
		}
		m := s.any()
		if m.down {
			if s.rand.oneIn(10) {
				s.on(m, "restart", s.rand.below(int(m.at.Index)+1))
			}
			continue
		}
		switch dice := s.rand.below(100); {
		case dice < calm:
			s.settleSome()
		case dice < calm+unrest:
			s.disrupt(m)
		case dice < 50:
			for range min(3, len(s.flight)) {
				s.fuzzMessage(faults)
			}
		case dice < 60:
			s.on(m, "tick")
		case dice < 65:
			s.propose()
		case dice < 80:
			s.some(m, "durable", len(m.queue))
		case dice < 90:
			s.some(m, "apply", len(m.pending))
		case dice < 93:
			s.read(m)
		case dice < 98:
			s.rare(m)
		case s.rand.below(60) < faults:
			s.on(m, "crash")
		}
	}
}

// some makes a disk or a state machine do a random part of its pending work.
func (s *sim) some(m *member, verb string, all int) {
	if count := s.rand.below(all + 1); count > 0 {
		s.on(m, verb, count)
	}
}

// propose makes proposals on the leader or on a random member.
func (s *sim) propose() {
	m := s.any()
	if leader := s.leader(); leader != nil && s.rand.oneIn(2) {
		m = leader
	}
	for range 1 + s.rand.below(2)*s.rand.below(4) {
		s.do("propose", strconv.Itoa(int(m.cfg.ID)), strconv.Itoa(s.rand.below(1000)))
	}
}

// settleSome stabilizes a random subset of the members, so that the others fall behind.
func (s *sim) settleSome() {
	line := []string{"stabilize"}
	for i := range s.members {
		if !s.rand.oneIn(3) {
			line = append(line, strconv.Itoa(i+1))
		}
	}
	s.do(line...)
}

// disrupt makes a member campaign, or drops the messages sent to it.
func (s *sim) disrupt(m *member) {
	switch s.rand.below(4) {
	case 0:
		for i := range s.members {
			if id := int(m.cfg.ID); i+1 != id {
				s.do("drop", strconv.Itoa(i+1)+">"+strconv.Itoa(id))
			}
		}
	case 1:
		s.on(m, "timer", 1)
		s.on(m, "tick")
	default:
		s.on(m, "campaign")
	}
}

// fuzzMessage drops, duplicates or delivers one message. The rate of reordering depends on the seed.
func (s *sim) fuzzMessage(faults int) {
	if len(s.flight) == 0 {
		return
	}
	i := 0
	if s.rand.below(100) < 2*faults {
		i = s.rand.below(len(s.flight))
	}
	switch dice := s.rand.below(100); {
	case dice < faults:
		s.message("drop", i)
	case dice < 2*faults:
		s.message("duplicate", i)
	default:
		s.message("deliver", i)
	}
}

// rare performs an infrequent operator or driver action.
func (s *sim) rare(m *member) {
	other := 1 + s.rand.below(len(s.members))
	if s.keepGoing && s.rand.oneIn(4) {
		s.changeRule(m)
		return
	}
	switch dice := s.rand.below(16); {
	case dice == 0:
		s.on(m, "clone")
	case dice == 1:
		s.on(m, "timer", 1+s.rand.below(10))
	case dice == 2:
		s.on(m, "unreachable", other)
	case dice == 3:
		s.on(m, []string{"arrived", "failed"}[s.rand.below(2)], other)
	case dice == 4:
		s.on(m, "forget")
	case dice < 7:
		s.on(m, []string{"hold", "take"}[asInt(m.held)])
	case !s.confs:
	case dice == 7:
		s.on(m, "transfer", other)
	case dice < 12:
		s.on(m, "compact", s.rand.below(int(m.at.Index)+1))
	default:
		s.changeConf(m)
	}
}

// changeRule toggles one rule on one running member.
func (s *sim) changeRule(m *member) {
	change := switches[s.rand.below(len(switches))]
	s.do("rule", change.Name, []string{"off", "on"}[asInt(*change.Off(&m.cfg.Rules))], strconv.Itoa(int(m.cfg.ID)))
}
