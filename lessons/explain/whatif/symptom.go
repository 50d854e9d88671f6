package whatif

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// symptom is what a search explains. It must be recognizable in a replay whose events differ from the original's, so it
// is defined by time and effect, and tolerates some change in both.
type symptom interface {
	// span returns the interval of virtual time that a replay must observe.
	span() (from, until clock.Time)

	// observe is called after each event e of the replay s, and periodically within the span with a nil event.
	observe(s *session.Session, e *event.Event, seen *observation)

	// calibrate is called once, with what the replay of the unchanged run observed.
	calibrate(seen *observation)

	// present reports whether a replay has the symptom. since is the time of the fault that the replay tests.
	present(seen *observation, since clock.Time) bool

	requires() requirement

	// outcome describes a replay that lacks the symptom. The time is that of its first omitted fault.
	outcome(seen *observation, omittedAt clock.Time) Outcome
}

// requirement is what it takes for a symptom to occur at all.
type requirement uint8

const (
	noFault requirement = iota
	anyFault
	unsafeFault
)

// observation is what one replay has shown.
type observation struct {
	decided bool // whether the rest of the span need not be replayed
	present bool // whether the replay has the symptom; set when it ends

	samples []bool // for a condition, whether it held at each periodic observation
	opID    api.OpID
	op      *api.Op // for a request, its counterpart in the replay once it has ended
	stale   bool

	leader      raft.ID    // leader at the end
	electedAt   clock.Time // time of the last election, or 0
	otherLeader set        // suspects that met another leader than in the original run
}

// sampleInterval returns the time between two periodic observations.
func sampleInterval(t *config.Timing) clock.Time { return t.Ticks(t.Heartbeat) }

// electionTime returns the longest election timeout.
func electionTime(t *config.Timing) clock.Time { return t.Ticks(t.ElectionMax) }

// symptomOf returns the symptom that the situation m describes, or nil, and the last event that can have caused it.
func symptomOf(s *session.Session, at *explain.Instant, m *explain.Situation) (symptom, uint64) {
	pos, now := at.Pos, max(at.Now, at.View.At)
	if pos == s.Pos() { // time can pass without events, for example when all clocks have stopped
		now = max(now, s.Now())
	}
	e := s.Event(m.Event)
	if e != nil && e.InjectsFault() && m.Kind != explain.InvariantViolated && m.Kind != explain.LostWrite {
		return nil, 0 // the situation is the fault itself
	}
	if e != nil && m.Kind != explain.LostWrite {
		pos, now = e.ID, e.At
	}
	if op := explain.RequestOf(at.View, m); op != nil && isAboutRequest(m.Kind) {
		if op.State == api.OpPending {
			pos = s.Pos()
		}
		return newRequest(s, op, m.Kind == explain.StaleRead), max(pos, op.ReturnEvent)
	}
	t := &at.View.Config.Timing
	if c := conditionOf(at.View, m); c != nil {
		c.interval, c.until = sampleInterval(t), now
		c.from = now - min(now, 4*electionTime(t))/c.interval*c.interval
		return c, pos
	}
	if o := occurrenceOf(m, e); o != nil {
		o.from, o.until = now, now+2*electionTime(t)
		if o.event != nil {
			o.from = max(0, now-2*electionTime(t))
		}
		return o, pos
	}
	return nil, 0
}

func isAboutRequest(k explain.Kind) bool {
	switch k {
	case explain.WriteRequested, explain.Replicating, explain.CommitBlocked, explain.SlowDisk, explain.PriorTermEntry,
		explain.WriteAcknowledged, explain.WriteTimedOut, explain.ReadTimedOut, explain.RequestRejected,
		explain.AwaitingLeader, explain.ProposalLost, explain.ReadIndexPending, explain.FreshRead, explain.StaleRead,
		explain.AddRejected, explain.RemoveRejected, explain.LearnerNotReady, explain.Fenced, explain.RequestWaiting:
		return true
	}
	return false
}

// conditionOf returns the lasting condition that m describes in the view v, or nil.
func conditionOf(v *state.View, m *explain.Situation) *condition {
	switch m.Kind {
	case explain.NoLeader, explain.PreVote, explain.Campaign, explain.SplitVote, explain.Elected, explain.SteppedDown,
		explain.CheckQuorumFailed, explain.LeaderWithoutQuorum, explain.SilentLeader, explain.TwoLeaders,
		explain.NoQuorum, explain.ElectionTimeout, explain.AwaitingHeartbeat, explain.RemovalUnknown,
		explain.CommitBlocked:
	case explain.Partitioned:
		return &condition{kind: DoesNotHappen, holds: func(v *state.View) bool {
			return explain.ConnectivityOf(v).Groups > 1
		}}
	default:
		return nil
	}
	who := m.Member
	if m.Kind == explain.TwoLeaders {
		who = m.Peer
	}
	if lead := workingLeader(v); lead != nil && who != raft.None && who != lead.ID {
		return &condition{kind: MemberFollows, member: who, holds: func(v *state.View) bool { return !takesPart(v, who) }}
	}
	return &condition{kind: LeaderStays, holds: func(v *state.View) bool { return workingLeader(v) == nil }}
}

// occurrenceOf returns the occurrence that m describes, or nil. The event e produced m, and may be nil.
func occurrenceOf(m *explain.Situation, e *event.Event) *occurrence {
	o, who := &occurrence{kind: DoesNotHappen, member: m.Member}, m.Member
	switch m.Kind {
	case explain.Crashed, explain.PowerLost, explain.Paused, explain.ShutDown, explain.Stopped, explain.DiskError,
		explain.AlreadyBootstrapped, explain.PeersUnreachable, explain.NotAMember:
		o.kind, o.needs = MemberRuns, anyFault
		o.state = func(s *session.Session) bool {
			x := s.View().Member(uint64(who))
			return x == nil || !x.Up || x.Paused
		}
	case explain.InvariantViolated:
		name := m.Violation.Name
		o.kind, o.needs = InvariantHolds, unsafeFault
		o.state = func(s *session.Session) bool {
			return slices.ContainsFunc(s.Violations(), func(v session.Violation) bool { return v.Name == name })
		}
	case explain.LostWrite:
		o.needs = unsafeFault
		o.state = func(s *session.Session) bool {
			_, lost := new(explain.Reader).LostWrite(&explain.Instant{View: s.View()})
			return lost
		}
	case explain.TwoLockHolders, explain.LockLost:
		name := m.Value.Key
		o.state = func(s *session.Session) bool { return lockFailed(s.View(), name) }
	default:
		if o.event = eventOf(m, e); o.event == nil {
			return nil
		}
	}
	return o
}

// eventOf returns a test for events like e, which produced m, or nil if m is not a symptom.
func eventOf(m *explain.Situation, e *event.Event) func(*event.Event) bool {
	who := m.Member
	switch m.Kind {
	case explain.LogTruncated, explain.EntryReplaced, explain.LogMismatch:
		return func(x *event.Event) bool { return x.Member == who && len(x.DroppedEntries) > 0 }
	case explain.SnapshotSending, explain.SnapshotInstalled:
		isSnapshot := func(msg *transport.Message) bool { return msg.Type == raft.MsgSnap && msg.To == who }
		return func(x *event.Event) bool {
			return x.Member == who && x.Kind == event.SnapshotInstall || slices.ContainsFunc(x.Sent, isSnapshot)
		}
	case explain.WALRepaired:
		return func(x *event.Event) bool { return x.Note.Code == event.WALTailRepaired && x.Note.Member == who }
	case explain.LeaseExpired, explain.LockExpired:
		return func(x *event.Event) bool {
			return e != nil && x.Kind == event.Apply && x.Applied().LeasesExpired && slices.Equal(x.Leases, e.Leases)
		}
	}
	return nil
}

// lockFailed reports whether a client has lost the named lock, or two clients believe that they hold it.
func lockFailed(v *state.View, name string) bool {
	holders := 0
	for _, o := range v.Contenders() {
		switch {
		case o.LockName() != name:
		case o.Contender.State == api.LockLost:
			return true
		case o.HoldsLock():
			holders++
		}
	}
	return holders > 1
}
