package raft_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"etcdscope/raft"
)

// prng is a SplitMix64 generator, so that a schedule depends only on its seed.
type prng uint64

func (c *prng) below(n int) int {
	*c += 0x9e3779b97f4a7c15
	z := uint64(*c)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return int((z ^ z>>31) % uint64(n))
}

// oneIn returns true with probability 1/n.
func (c *prng) oneIn(n int) bool { return c.below(n) == 0 }

// sim is a random schedule. A generator writes a script one command at a time, based on the current state of the
// cluster. The script can be replayed, minimized and saved in testdata.
type sim struct {
	*env
	rand      prng
	lines     [][]string
	confs     bool // whether to include configuration changes, transfers and snapshots
	reads     int
	keepGoing bool // whether to continue after a violation
}

// generator is a strategy for generating schedules.
type generator struct {
	name string
	play func(*sim)
}

var generators = []generator{{"fuzz", fuzz}, {"swarm", swarm}}

// newSim starts the cluster for a seed, with the named rules disabled. Every other seed sends one entry per MsgApp.
func newSim(seed int, off ...string) *sim {
	s := &sim{env: newEnv(), rand: prng(seed)*7919 + 1}
	s.mute, s.off = true, off
	s.confs = !s.rand.oneIn(3)
	nodes := 1 + s.rand.below(5)
	args := []string{"nodes", "", "manual", "inflight=" + strconv.Itoa(1+s.rand.below(4))}
	if s.confs {
		learners, spare := s.rand.below(2), s.rand.below(3)
		nodes += learners + spare
		args = append(args, fmt.Sprint("learners=", learners), fmt.Sprint("spare=", spare))
		if s.rand.oneIn(8) {
			args = append(args, "off=config-on-apply") // the paper's variant is equally safe
		}
	} else if s.rand.oneIn(8) {
		nodes = 7
	}
	args[1] = strconv.Itoa(nodes)
	if seed%2 == 0 {
		args = append(args, "oneentry")
	}
	// The stepdown option is excluded, because a demoted leader can then leave the cluster unable to elect another (see
	// testdata/interaction/conf_stepdown_stuck).
	for _, option := range []string{"prevote", "checkquorum"} {
		if s.rand.oneIn(2) {
			args = append(args, option)
		}
	}
	s.do(args...)
	return s
}

// over reports whether the schedule should stop: on any violation, or only on a livelock if keepGoing is set.
func (s *sim) over() bool {
	if s.keepGoing {
		return slices.Contains(s.checker.violatedNames(), "Livelock")
	}
	return len(s.checker.violations) > 0
}

// do runs a command and records it.
func (s *sim) do(args ...string) {
	s.lines = append(s.lines, args)
	s.run(args)
}

// on runs a command that targets one member.
func (s *sim) on(m *member, verb string, args ...int) {
	line := make([]string, 2, 4)
	line[0], line[1] = verb, strconv.Itoa(int(m.cfg.ID))
	for _, n := range args {
		line = append(line, strconv.Itoa(n))
	}
	s.do(line...)
}

// message runs a command on the in-flight message at the given position.
func (s *sim) message(verb string, at int) {
	m, nth := &s.flight[at], 1
	for i := range at {
		if other := &s.flight[i]; other.From == m.From && other.To == m.To {
			nth++
		}
	}
	link := strconv.Itoa(int(m.From)) + ">" + strconv.Itoa(int(m.To))
	if nth > 1 || verb == "drop" { // without a number, drop would drop all messages on the link
		link += "#" + strconv.Itoa(nth)
	}
	s.do(verb, link)
}

// any returns a random member.
func (s *sim) any() *member { return s.members[s.rand.below(len(s.members))] }

// read starts a read.
func (s *sim) read(m *member) {
	s.reads++
	s.on(m, "read", s.reads)
}

// changeConf proposes a plausible configuration change.
func (s *sim) changeConf(m *member) {
	var words []string
	for range 1 + s.rand.below(2) {
		words = append(words, fmt.Sprintf("%c%d", "vvrl"[s.rand.below(4)], 1+s.rand.below(len(s.members))))
	}
	words = append(words, [][]string{nil, {"implicit"}, {"explicit"}}[s.rand.below(3)]...)
	if s.rand.oneIn(3) {
		words = nil
	}
	if c := parseConf(words); m.conf.Joint() || keepsMajority(m.conf, c) {
		s.do(append([]string{"conf", strconv.Itoa(int(m.cfg.ID))}, words...)...)
	}
}

// keepsMajority reports whether a change is valid and leaves at least two voters. With one, the rest of the schedule
// would depend on that member.
func keepsMajority(conf raft.ConfState, c raft.ConfChange) bool {
	next, err := conf.Change(c)
	return err == nil && len(next.Voters) > 1
}

func inConf(c raft.ConfState, id raft.ID) bool {
	return slices.Contains(c.Voters, id) || slices.Contains(c.VotersOutgoing, id) || slices.Contains(c.Learners, id)
}

// script formats commands as a script.
func script(lines [][]string) string {
	var text strings.Builder
	for _, line := range lines {
		text.WriteString(strings.Join(line, " ") + "\n")
	}
	return text.String()
}

// shrink removes lines as long as the same invariant is violated (ddmin). Every command is valid in every state.
func shrink(lines [][]string, name string, off ...string) [][]string {
	tries := 0
	fails := func(lines [][]string) bool {
		if tries++; tries > 2000 {
			return false
		}
		e := newEnv()
		e.mute, e.off = true, off
		for _, line := range lines {
			e.run(line)
			if slices.Contains(e.checker.violatedNames(), name) {
				return true
			}
		}
		return false
	}
	for size := len(lines) / 2; size > 0; {
		shorter := false
		for at := 1; at < len(lines); { // the first line starts the cluster
			less := slices.Delete(slices.Clone(lines), at, min(at+size, len(lines)))
			if fails(less) {
				lines, shorter = less, true
			} else {
				at += size
			}
		}
		if !shorter {
			size /= 2
		}
	}
	return lines
}
