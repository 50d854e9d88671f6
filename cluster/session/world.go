package session

import (
	"sort"

	"etcdscope/cluster/command"
	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/state"
)

// nameIndex knows which events of a branch's whole line carry which name. It grows when a predicate asks, so that runs
// without predicates do not pay for it.
type nameIndex struct {
	built  bool
	upTo   uint64
	events map[string][]*event.Event // ascending
	buffer []string
}

// eventsNamed returns the events up to id that carry the name, oldest first.
func (b *branch) eventsNamed(name string, id uint64) []*event.Event {
	b.indexNames(id)
	list := b.names.events[name]
	if n := len(list); n == 0 || list[n-1].ID <= id {
		return list
	}
	n := sort.Search(len(list), func(i int) bool { return list[i].ID > id })
	return list[:n:n]
}

// indexNames brings the index forward to id. A branch starts with a copy of its parent's; the lists are shared
// and grow apart.
func (b *branch) indexNames(id uint64) {
	x := &b.names
	if !x.built {
		x.events, x.built = map[string][]*event.Event{}, true
		if b.parent != nil {
			b.parent.indexNames(b.forkAt)
			for name := range b.parent.names.events { // order: every list goes to its own place
				list := b.parent.eventsNamed(name, b.forkAt)
				x.events[name] = list[:len(list):len(list)]
			}
		}
		x.upTo = b.forkAt
	}
	for x.upTo < id {
		e := b.event(x.upTo + 1)
		if e == nil {
			return
		}
		x.buffer = e.Names(x.buffer[:0])
		for _, name := range x.buffer {
			x.events[name] = append(x.events[name], e)
		}
		x.upTo++
	}
}

// world is the session as predicates see it.
type world struct{ s *Session }

// World is the session as predicates see it.
func (s *Session) World() predicate.World { return world{s} }

func (w world) View() *state.View { return w.s.View() }

func (w world) Count(name string) int { return len(w.EventsNamed(name)) }

func (w world) EventsNamed(name string) []*event.Event {
	return w.s.cur.eventsNamed(name, w.s.pos)
}

func (w world) Commands(name string) int { return w.s.counted[command.SpecOf(name).Name].given }

func (w world) Answer(id string) string {
	if id == "" {
		return w.s.latest
	}
	return w.s.answers[id]
}

// lessonNames are the names under which lessons know some invariants besides their own.
var lessonNames = map[string]string{"persist_before_send": "ack_after_fsync", "commit_monotonic": "index_monotonic"}

func (w world) Violations() []string {
	var names []string
	for _, v := range w.s.Violations() {
		names = append(names, v.Name)
		if also, ok := lessonNames[v.Name]; ok {
			names = append(names, also)
		}
	}
	return names
}

// count is how often a command was given, and how often that was a fault.
type count struct{ given, faults int }

// count notes that a command was given, or with -1 taken back; one that was given before BeginStep is not counted.
func (s *Session) count(name string, fault bool, n int) {
	c := s.counted[name]
	if name == "" || c.given+n < 0 {
		return
	}
	c.given += n
	if fault {
		c.faults = max(0, c.faults+n)
	}
	s.counted[name] = c
}

// Faults is how often the user caused a fault since the counting began.
func (s *Session) Faults() (n int) {
	for _, c := range s.counted { // order: a sum has none
		n += c.faults
	}
	return n
}

// BeginStep starts counting commands anew (a lesson step begins) and forgets answers.
func (s *Session) BeginStep() {
	s.counted, s.answers, s.latest = map[string]count{}, map[string]string{}, ""
}

// SetAnswer remembers what the learner answered to question id.
func (s *Session) SetAnswer(id, answer string) {
	s.answers[id], s.latest = answer, answer
}
