package raft_test

import (
	"slices"

	"etcdscope/raft"
)

// tickTime is the tick interval of a clock without drift, in the swarm's time units.
const tickTime = 10

// timed is a swarm test: a cluster whose links, disks and clocks run at individual speeds. The seed enables or disables
// each class of faults for the whole run.
type timed struct {
	*sim
	now     int
	due     []int // arrival times of the in-flight messages
	parts   []part
	island  int // bit set of the members on one side of a partition
	oneWay  bool
	latency int

	partitions, crashes, stalls, skew, pauses, loss, doubles, operator bool
}

// part is the timing state of one member.
type part struct {
	tick, period    int // time of the next tick, and the tick interval
	synced, stall   int // when the current write completes, and when a disk stall ends
	applies         int
	paused, comesUp int
}

func swarm(s *sim) {
	w := &timed{sim: s, parts: make([]part, len(s.members)), latency: 1 + s.rand.below(3*tickTime)>>s.rand.below(5)}
	for _, class := range []*bool{
		&w.partitions, &w.crashes, &w.stalls, &w.skew, &w.pauses, &w.loss, &w.doubles, &w.operator,
	} {
		*class = s.rand.oneIn(2)
	}
	for i := range w.parts {
		w.parts[i].period = tickTime
		if w.skew {
			w.parts[i].period += s.rand.below(8) - 3
		}
		w.parts[i].tick = s.rand.below(w.parts[i].period)
	}
	for w.now < 120*tickTime && !w.over() {
		w.step()
		w.now++
	}
}

// step advances time by one unit.
func (w *timed) step() {
	for i, m := range w.members {
		p := &w.parts[i]
		if m.down && w.now >= p.comesUp {
			w.on(m, "restart", w.rand.below(int(m.at.Index)+1))
		}
		if !m.down && w.now >= p.paused {
			w.work(m, p)
		}
	}
	w.move()
	if w.rand.oneIn(4) {
		w.client()
	}
	if w.rand.oneIn(5 * tickTime) {
		w.fault()
	}
}

// work runs a member's tasks that are due.
func (w *timed) work(m *member, p *part) {
	if w.now >= p.tick {
		w.on(m, "tick")
		p.tick = w.now + p.period
	}
	switch {
	case len(m.queue) == 0 || w.now < p.stall:
		p.synced = 0
	case p.synced == 0:
		p.synced = w.now + 1 + w.rand.below(2)
	case w.now >= p.synced:
		w.on(m, "durable", 1+w.rand.below(len(m.queue)))
		p.synced = 0
	}
	if len(m.pending) > 0 && w.now >= p.applies {
		w.on(m, "apply", 1+w.rand.below(len(m.pending)))
		p.applies = w.now + w.rand.below(3)
	}
}

// move assigns arrival times to new messages and delivers those that are due.
func (w *timed) move() {
	for at := 0; at < len(w.due) || at < len(w.flight); {
		for len(w.due) < len(w.flight) {
			w.due = append(w.due, w.now+1+w.rand.below(w.latency))
			if w.rand.oneIn(20) {
				w.due[len(w.due)-1] += w.rand.below(6 * w.latency)
			}
		}
		if w.due[at] > w.now {
			at++
			continue
		}
		if w.doubles && w.rand.oneIn(20) {
			w.message("duplicate", at)
		}
		verb := "deliver"
		if msg := w.flight[at]; w.cut(msg) || w.loss && w.rand.oneIn(10) {
			verb = "drop"
		}
		w.due = slices.Delete(w.due, at, at+1)
		w.message(verb, at)
	}
}

// cut reports whether a partition separates the sender from the recipient.
func (w *timed) cut(m raft.Message) bool {
	from, to := w.island>>(m.From-1)&1, w.island>>(m.To-1)&1
	return from != to && (!w.oneWay || from == 1)
}

// client issues writes, reads and operator actions on random members.
func (w *timed) client() {
	m := w.any()
	switch dice := w.rand.below(60); {
	case dice < 10:
		w.propose()
	case m.down:
	case dice < 20:
		for _, other := range w.members { // several members may believe that they are the leader
			if v := w.checker.seen[other.cfg.ID]; w.rand.oneIn(2) && v != nil && v.Role == raft.Leader && !other.down {
				m = other
			}
		}
		w.read(m)
	case w.operator && dice < 24:
		w.rare(m)
	}
}

// fault starts or ends a fault.
func (w *timed) fault() {
	i := w.rand.below(len(w.members))
	m, p, long := w.members[i], &w.parts[i], w.rand.below(15*tickTime)
	if leader := w.leader(); leader != nil && w.rand.oneIn(2) { // faults on the leader are the most disruptive
		i = int(leader.cfg.ID) - 1
		m, p = leader, &w.parts[i]
	}
	switch w.rand.below(5) {
	case 0, 1:
		if w.partitions {
			w.island, w.oneWay = w.rand.below(1<<len(w.members)), w.rand.oneIn(3)
			if w.rand.oneIn(2) {
				w.island = w.rand.below(2) << i // no partition, or one isolated member
			}
		}
	case 2:
		if w.crashes && !m.down {
			w.on(m, "crash")
			p.comesUp = w.now + long
		}
	case 3:
		if w.stalls {
			p.stall = w.now + long
		}
	default:
		if w.pauses {
			p.paused = w.now + long
		}
	}
}
