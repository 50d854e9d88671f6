package session

import (
	"sort"

	"etcdscope/cluster/command"
	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/state"
)

// nameIndex indexes the events of a branch and its ancestors by name. It is built lazily, when a predicate needs it.
type nameIndex struct {
	built  bool
	upTo   uint64
	events map[string][]*event.Event // ascending
	buffer []string
}

// eventsNamed returns the events up to id that have the given name, oldest first.
func (b *branch) eventsNamed(name string, id uint64) []*event.Event {
	b.indexNames(id)
	list := b.names.events[name]
	if n := len(list); n == 0 || list[n-1].ID <= id {
		return list
	}
	n := sort.Search(len(list), func(i int) bool { return list[i].ID > id })
	return list[:n:n]
}

// indexNames extends the branch's index of events by name up to event id. A new branch starts by sharing its parent's
// lists, which are copied on append.
func (b *branch) indexNames(id uint64) {
	x := &b.names
	if !x.built {
		x.events, x.built = map[string][]*event.Event{}, true
		if b.parent != nil {
			b.parent.indexNames(b.forkAt)
			for name := range b.parent.names.events { // order: each key is handled independently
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

// predicateState adapts a Session for evaluating predicates.
type predicateState struct{ s *Session }

// PredicateState returns the state against which predicates are evaluated. It follows the session's position.
func (s *Session) PredicateState() predicate.Env { return predicateState{s} }

func (w predicateState) View() *state.View { return w.s.View() }

func (w predicateState) Count(name string) int { return len(w.EventsNamed(name)) }

func (w predicateState) EventsNamed(name string) []*event.Event {
	return w.s.cur.eventsNamed(name, w.s.pos)
}

func (w predicateState) Commands(name string) int {
	return w.s.counted[command.SpecOf(name).Name].issued
}

func (w predicateState) Answer(id string) string {
	if id == "" {
		return w.s.latest
	}
	return w.s.answers[id]
}

// lessonNames maps invariant names to the aliases that lessons use.
var lessonNames = map[string]string{"persist_before_send": "ack_after_fsync", "commit_monotonic": "index_monotonic"}

func (w predicateState) LatestEvent() *event.Event { return w.s.Event(w.s.pos) }

func (w predicateState) Violations(since uint64) []string {
	return violatedSince(w.s.Violations(), since)
}

// violatedSince returns the names and aliases of the invariants that were violated after the event with the given ID,
// or at any time if that is 0.
func violatedSince(all []Violation, since uint64) []string {
	var names []string
	for _, v := range all {
		if since > 0 && v.Event <= since {
			continue
		}
		names = append(names, v.Name)
		if also, ok := lessonNames[v.Name]; ok {
			names = append(names, also)
		}
	}
	return names
}

// count is how often a command was issued, and how often it injected a fault.
type count struct{ issued, faults int }

// count adds n to the count of a command: 1 when it is issued, -1 when it is undone. Undoing a command issued before
// BeginLessonStep has no effect.
func (s *Session) count(name string, fault bool, n int) {
	c := s.counted[name]
	if name == "" || c.issued+n < 0 {
		return
	}
	c.issued += n
	if fault {
		c.faults = max(0, c.faults+n)
	}
	s.counted[name] = c
}

// FaultCount returns the number of faults that the user has injected since BeginLessonStep.
func (s *Session) FaultCount() (n int) {
	for _, c := range s.counted { // order: addition is commutative
		n += c.faults
	}
	return n
}

// BeginLessonStep resets the command counts and quiz answers at the start of a lesson step.
func (s *Session) BeginLessonStep() {
	s.counted, s.answers, s.latest = map[string]count{}, map[string]string{}, ""
}

// SetAnswer records the user's answer to quiz question id.
func (s *Session) SetAnswer(id, answer string) {
	s.answers[id], s.latest = answer, answer
}
