package session

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// ChaosEvents returns the commands with which chaos has injected and removed faults, oldest first. It looks at the
// retained history up to the current position, and takes time in proportion to its length if chaos was ever started.
func (s *Session) ChaosEvents() (all []*event.Event) {
	isStart := func(e *event.Event) bool { return e.Command().Kind == opcode.Chaos }
	if !slices.ContainsFunc(s.CommandEvents(), isStart) && s.Oldest() == 0 {
		return nil
	}
	for id := s.Oldest() + 1; id <= s.pos; id++ {
		if e := s.Event(id); e.Generated() && e.Command().ClientAction == nil && isChaosCommand(e.Command().Kind) {
			all = append(all, e)
		}
	}
	return all
}

// isChaosCommand tells the cluster actions of chaos from those of a workload.
func isChaosCommand(kind opcode.Code) bool { return kind != opcode.Unwatch && kind != opcode.Unlock }
