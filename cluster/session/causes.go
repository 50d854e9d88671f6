package session

import "etcdscope/cluster/event"

// CausalChain returns up to limit transitive causes of event id, nearest first. If an event has two causes, the chain
// follows the more informative one. Deliver events are omitted, because the events that send and handle a message
// already describe it.
func (s *Session) CausalChain(id uint64, limit int) []*event.Event {
	var chain []*event.Event
	e := s.Event(id)
	for e != nil && len(chain) < limit {
		e = s.mainCause(e)
		if e == nil {
			break
		}
		if e.Kind != event.Deliver {
			chain = append(chain, e)
		}
	}
	return chain
}

// mainCause returns the more informative cause of e, or nil if e has none.
func (s *Session) mainCause(e *event.Event) *event.Event {
	first, second := s.earlier(e, 0), s.earlier(e, 1)
	switch {
	case first == nil:
		return second
	case second == nil || weight(first) >= weight(second):
		return first
	}
	return second
}

// earlier returns cause i of e. It returns nil unless the cause precedes e, which guarantees that chains end.
func (s *Session) earlier(e *event.Event, i int) *event.Event {
	if id := e.Causes[i]; id < e.ID {
		return s.Event(id)
	}
	return nil
}

// weight ranks an event by how informative it is as a cause. A message delivery ranks highest, because it always
// explains why the message was handled. Other events rank by their level.
func weight(e *event.Event) int {
	switch {
	case e.Kind == event.Deliver:
		return int(event.LevelSummary)
	case e.Kind == event.Tick && len(e.Trace) == 0:
		return -1
	}
	return int(e.Level)
}
