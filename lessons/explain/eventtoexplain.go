package explain

import (
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// EventToExplain returns the event that "why?" refers to by default: the event that sent the given in-flight message,
// or else the latest significant event of the selected member. If selected is raft.None, any member qualifies.
func EventToExplain(s *Instant, message uint64, selected raft.ID) uint64 {
	for _, f := range s.View.InFlight {
		if f.ID == message {
			return f.SendEvent
		}
	}
	for _, level := range [...]event.Level{event.LevelSummary, event.LevelProtocol, event.LevelBytes} {
		if id := lastEvent(s, selected, level); id != 0 {
			return id
		}
	}
	return s.Pos
}

// searchLimit is the maximum number of events that lastEvent examines.
const searchLimit = 1 << 18

func lastEvent(s *Instant, id raft.ID, level event.Level) uint64 {
	for at := s.Pos; at > 0 && s.Pos-at < searchLimit; at-- {
		if e := s.Event(at); e != nil && (id == raft.None || e.Member == id) && e.Level >= level {
			return at
		}
	}
	return 0
}
