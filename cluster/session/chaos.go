package session

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// ChaosEvents returns the commands with which chaos has injected and removed faults, oldest first. It looks at the
// retained history up to the current position, and visits all of its milestones if chaos was ever started.
func (s *Session) ChaosEvents() (all []*event.Event) {
	isStart := func(e *event.Event) bool { return e.Command().Kind == opcode.Chaos }
	if !slices.ContainsFunc(s.CommandEvents(), isStart) && s.Oldest() == 0 {
		return nil
	}
	for id := s.cur.last(s.pos, milestones); id > s.Oldest(); id = s.cur.last(id-1, milestones) {
		if e := s.Event(id); IsChaosEvent(e) {
			all = append(all, e)
		}
	}
	slices.Reverse(all)
	return all
}

// IsChaosEvent reports whether e is a command with which chaos injected or removed a fault.
func IsChaosEvent(e *event.Event) bool {
	return e.Generated() && e.Command().ClientAction == nil && isChaosCommand(e.Command().Kind)
}

// isChaosCommand tells the cluster actions of chaos from those of a workload.
func isChaosCommand(kind opcode.Code) bool { return kind != opcode.Unwatch && kind != opcode.Unlock }
