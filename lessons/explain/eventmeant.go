package explain

import (
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// EventMeant is the event that a "why?" is about that names none: that which sent the chosen message, or else the last
// one worth a sentence of the selected member, or of any member.
func EventMeant(s *Instant, message uint64, selected raft.ID) uint64 {
	for _, f := range s.View.InFlight {
		if f.ID == message {
			return f.SentBy
		}
	}
	for _, level := range [...]event.Level{event.LevelSummary, event.LevelProtocol, event.LevelBytes} {
		if id := lastEvent(s, selected, level); id != 0 {
			return id
		}
	}
	return s.Pos
}

// meantWithin bounds how far a "why?" looks for the last event of a member that is worth a sentence.
const meantWithin = 1 << 18

func lastEvent(s *Instant, id raft.ID, level event.Level) uint64 {
	for at := s.Pos; at > 0 && s.Pos-at < meantWithin; at-- {
		if e := s.Event(at); e != nil && (id == raft.None || e.Member == id) && e.Level >= level {
			return at
		}
	}
	return 0
}
