package whatif

import (
	"cmp"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Fault is something that a replay can leave out: a command, or a rule that was disabled from the start.
type Fault struct {
	Event uint64 // ID of the command's event, or 0 for a rule that was disabled from the start
	At    clock.Time
	Text  string // the command line, which is user input
	Rule  string // name of the rule, if Event is 0
}

// suspect is a fault that a search tests.
type suspect struct {
	Fault
	lasting bool        // whether it is still in effect, or may have left damage behind
	unsafe  bool        // whether it is outside the faults that Raft tolerates
	roles   event.Roles // the members' roles just before it
}

// A search tests the latest maxRecent faults, and older ones that are lasting, up to maxSuspects in all.
const (
	maxRecent   = 16
	maxSuspects = 32
)

// set is a set of indexes into the list of suspects.
type set uint64

func only(i int) set         { return 1 << i }
func (s set) has(i int) bool { return s&only(i) != 0 }

// Commands returns the events of all commands that a replay must issue to repeat the run s, oldest first. Chaos
// would react to an omitted fault by choosing other ones, so the list has the commands that chaos issued in place of
// those that started and stopped it.
func Commands(s *session.Session) []*event.Event {
	all := slices.DeleteFunc(s.CommandEvents(), func(e *event.Event) bool { return e.Command().Kind == opcode.Chaos })
	all = append(all, s.ChaosEvents()...)
	slices.SortFunc(all, func(a, b *event.Event) int { return cmp.Compare(a.ID, b.ID) })
	return all
}

// suspectsOf returns the faults among commands, newest first, and whether it had to leave some out. The view v is the
// state after the last command.
func suspectsOf(s *session.Session, commands []*event.Event, v *state.View) (all []suspect, partial bool) {
	active := v.Faults()
	add := func(x suspect) {
		if len(all) < maxRecent || x.lasting && len(all) < maxSuspects {
			all = append(all, x)
		} else {
			partial = true
		}
	}
	for _, e := range slices.Backward(commands) {
		if e.HasChange(fault.Reinitialized) {
			break
		}
		if roles := rolesBefore(s, e); isFault(e, roles) {
			x := suspect{Fault: Fault{Event: e.ID, At: e.At, Text: e.CommandLine()}, unsafe: isUnsafe(e), roles: roles}
			x.lasting = x.unsafe || reconfigures(e.Command()) ||
				slices.ContainsFunc(active, func(a fault.Active) bool { return a.Event == e.ID })
			add(x)
		}
	}
	if s.Oldest() > 0 {
		return all, true
	}
	for _, rule := range s.Config().Off {
		add(suspect{Fault: Fault{Text: "rule " + rule + " off", Rule: rule}, lasting: true, unsafe: isSafetyRule(rule)})
	}
	return all, partial
}

// rolesBefore returns the members' roles just before the event e.
func rolesBefore(s *session.Session, e *event.Event) event.Roles {
	if before := s.Event(e.ID - 1); before != nil {
		return before.Roles
	}
	return 0
}

// isFault reports whether the command e disturbs the cluster, as opposed to repairing it or sending it a request.
func isFault(e *event.Event, before event.Roles) bool {
	c := e.Command()
	switch o := c.Action.(type) {
	case *command.Restart:
		return !isPlainRestart(o) || slices.ContainsFunc(o.Members, func(id raft.ID) bool { return wasUp(before, id) })
	case *command.Delay:
		return o.Duration > 0
	case *command.Loss:
		return o.Percent > 0
	case *command.SlowDisk:
		return o.Duration > 0
	case *command.Clock:
		return o.Duration != 0 || o.Rate != clock.NominalRate
	case *command.Rule:
		return o.Off
	}
	switch c.Kind {
	case opcode.Repair:
		return false
	case opcode.Campaign, opcode.MoveLeader, opcode.SetTimer, opcode.Align, opcode.SlowWatch, opcode.SnapshotRestore:
		return true
	}
	return reconfigures(c) || e.InjectsFault() && !e.HasChange(fault.DiskRepaired)
}

// reconfigures reports whether c changes the membership, the flags or the rules.
func reconfigures(c *control.Command) bool {
	switch c.Kind {
	case opcode.ClientMemberAdd, opcode.ClientMemberRemove, opcode.ClientMemberSet, opcode.SetFlag, opcode.SetRule,
		opcode.SetRules:
		return true
	}
	return false
}

// isUnsafe reports whether the command e can violate an invariant even if the algorithms are correct.
func isUnsafe(e *event.Event) bool {
	return slices.ContainsFunc(e.Changes, func(x fault.Change) bool {
		switch x.Kind {
		case fault.RuleOff:
			return isSafetyRule(x.Rule)
		case fault.DiskFaulty:
			return x.Disk != fault.DiskFill && x.Disk != fault.DiskTear
		case fault.Wiped, fault.Restored, fault.LeaseReadsEnabled, fault.MessageDuplicated:
			return true
		}
		return x.ForceNewCluster || x.ReplacedData
	})
}

func isSafetyRule(name string) bool {
	r := config.RuleNamed(name)
	return r != nil && r.Safety
}

func isPlainRestart(o *command.Restart) bool { return !o.Force && o.Data == nil && o.Token == "" }

func wasUp(roles event.Roles, id raft.ID) bool {
	return roles.Of(id) != event.RoleDown && roles.Of(id) != event.RoleNone
}

// leaders returns a bit for each member that is a leader.
func leaders(roles event.Roles) (ids uint16) {
	for id := raft.ID(1); int(id) <= roles.Len(); id++ {
		if roles.Of(id) == event.RoleLeader {
			ids |= 1 << id
		}
	}
	return ids
}

// Adapt returns the command of the event e of the run s, for a replay that omits some faults; v returns its state.
// A restart would kill a member whose crash was omitted, and resuming a member whose pause was omitted is an error, so
// Adapt removes such members from the command. It returns false if nothing is left to do.
func Adapt(s *session.Session, e *event.Event, v func() *state.View) (control.Command, bool) {
	c := *e.Command()
	if c.Kind == opcode.Resume {
		now := v()
		ids := slices.DeleteFunc(slices.Clone(e.Changes[0].Members), func(id raft.ID) bool {
			m := now.Member(uint64(id))
			return m == nil || !m.Up || !m.Paused
		})
		c.Action = command.MemberCommand(opcode.Resume, ids...).Action
		return c, len(ids) > 0
	}
	o, ok := c.Action.(*command.Restart)
	if !ok || !isPlainRestart(o) {
		return c, true
	}
	before, now := rolesBefore(s, e), v()
	ids := slices.DeleteFunc(slices.Clone(o.Members), func(id raft.ID) bool {
		m := now.Member(uint64(id))
		return before != 0 && !wasUp(before, id) && m != nil && m.Up
	})
	c.Action = &command.Restart{Members: ids, StartOptions: o.StartOptions}
	return c, len(ids) > 0
}
