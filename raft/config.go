package raft

import (
	"errors"
	"fmt"
	"math"
	"slices"
)

// defaultMaxInflight is the etcd server's limit on in-flight MsgApp messages (4096 / 8).
const defaultMaxInflight = 512

// ReadOnly specifies how a leader confirms its leadership before it serves a read.
type ReadOnly uint8

// The read-only modes.
const (
	ReadOnlySafe       ReadOnly = iota // confirm with a quorum (ReadIndex, thesis §6.4)
	ReadOnlyLeaseBased                 // rely on CheckQuorum, which detects lost leadership only after a delay
)

// Config holds the parameters of a Node. Only the rules and the timing can be changed later, with SetRules and
// SetTiming.
type Config struct {
	ID            ID
	ElectionTick  int // election timeout in ticks; also used by CheckQuorum and the leader lease
	HeartbeatTick int // heartbeat interval in ticks
	// Timeout returns the election timeout, in ticks, of member id in the given term. It is the only source of randomness
	// in this package and must be a pure function. If it is nil, every member uses ElectionTick. Results below 1 are
	// treated as 1.
	Timeout        func(id ID, term Term) int
	PreVote        bool
	CheckQuorum    bool
	OneEntryPerMsg bool // send at most one entry per MsgApp
	MaxInflight    int  // maximum number of in-flight MsgApp messages per follower; 0 means 512
	// The following limits are in bytes, and 0 means no limit. A single entry is always allowed.
	MaxSizePerMsg            uint64 // encoded size of the entries in one MsgApp
	MaxCommittedSizePerReady uint64 // encoded size of the entries returned in Ready.Committed and not yet applied
	MaxInflightBytes         uint64 // entry data in flight to one follower
	MaxUncommittedSize       uint64 // data proposed but not applied; further proposals get ErrProposalDropped

	ReadOnly ReadOnly
	// SingletonReads makes a single-voter cluster serve reads immediately, as etcd does. Otherwise they wait, like all
	// reads, for the first commit of the term. After a restart the persisted commit index may lag behind acknowledged
	// writes, so an immediate read can be stale.
	SingletonReads    bool
	StepDownOnRemoval bool // whether a leader steps down when it is no longer a voter (off in etcd)
	Rules             Switches
}

// Validate returns an error that lists every problem with the configuration, or nil.
func (c Config) Validate() error {
	var problems []error
	wrong := func(format string, args ...any) { problems = append(problems, fmt.Errorf(format, args...)) }
	if c.ID == None {
		wrong("ID is 0, which means no member: each member needs a unique nonzero ID")
	}
	if c.HeartbeatTick < 1 {
		wrong("HeartbeatTick is %d ticks: it must be at least 1", c.HeartbeatTick)
	}
	if c.ElectionTick <= c.HeartbeatTick {
		wrong("ElectionTick is %d ticks: it must be more than HeartbeatTick (%d)", c.ElectionTick, c.HeartbeatTick)
	}
	if c.MaxInflight < 0 {
		wrong("MaxInflight is %d messages: it must not be negative", c.MaxInflight)
	}
	if c.MaxInflightBytes > 0 && c.MaxInflightBytes < c.MaxSizePerMsg {
		wrong("MaxInflightBytes is %d: it must not be below MaxSizePerMsg (%d)", c.MaxInflightBytes, c.MaxSizePerMsg)
	}
	if c.ReadOnly == ReadOnlyLeaseBased && !c.CheckQuorum {
		wrong("ReadOnlyLeaseBased requires CheckQuorum: otherwise an isolated leader serves reads forever")
	}
	return errors.Join(problems...)
}

func (c *Config) maxInflight() int {
	switch {
	case c.Rules.NoInflightLimit:
		return math.MaxInt
	case c.MaxInflight == 0:
		return defaultMaxInflight
	}
	return c.MaxInflight
}

func (c *Config) preVote() bool { return c.PreVote && !c.Rules.NoPreVote }

func (c *Config) checkQuorum() bool { return c.CheckQuorum && !c.Rules.NoCheckQuorum }

func (c *Config) timeout(term Term) int {
	if c.Timeout == nil || c.Rules.FixedTimeout {
		return c.ElectionTick
	}
	return max(1, c.Timeout(c.ID, term))
}

// Persisted is the state that a node recovers from stable storage at startup.
type Persisted struct {
	HardState HardState
	Snapshot  SnapshotMeta // if Index is 0, there is no snapshot and Conf is the initial configuration
	Entries   []Entry      // consecutive entries starting at Snapshot.Index+1
	Applied   Index        // applied index of the state machine; entries up to it are not applied again
	// Conf is the configuration at Applied. If it is nil, it is computed from the snapshot and the configuration changes
	// up to Applied. A driver that may reject changes at apply time must set it.
	Conf *ConfState
}

// Validate returns an error that lists every inconsistency in p, or nil.
//
// The term in HardState may be lower than that of the last entry, because a torn write can lose the state record that
// follows the entries.
func (p Persisted) Validate() error { return p.validate(Switches{}) }

// validate is like Validate, but if a safety rule is disabled it tolerates decreasing terms and a lost log suffix.
// The switches that select the paper's variant of a rule do not relax the checks, because it is as safe as etcd's.
func (p Persisted) validate(rules Switches) error {
	rules.ConfigOnAppend, rules.StayCandidate, rules.KeepTimerOnNewTerm = false, false, false
	problems := p.Snapshot.Conf.problems()
	if p.Conf != nil {
		problems = append(problems, p.Conf.problems()...)
	}
	wrong := func(format string, args ...any) { problems = append(problems, fmt.Errorf(format, args...)) }
	broken := rules != Switches{}
	index, term := p.Snapshot.Index, p.Snapshot.Term
	for _, e := range p.Entries {
		if e.Index != index+1 || e.Term < term && !broken || e.Term == 0 {
			wrong("entry %d of term %d follows entry %d of term %d: indexes must grow by 1, terms must not decrease",
				e.Index, e.Term, index, term)
			break
		}
		index, term = e.Index, e.Term
	}
	last := p.Snapshot.Index + Index(len(p.Entries))
	if p.HardState.Commit > last && !broken {
		wrong("commit index is %d, but the log ends at %d", p.HardState.Commit, last)
	}
	if p.Applied > last && !broken {
		wrong("entry %d is applied, but the log ends at %d", p.Applied, last)
	}
	return errors.Join(problems...)
}

func (c ConfState) problems() []error {
	var problems []error
	check := func(name string, ids []ID) {
		if !slices.IsSorted(ids) || len(slices.Compact(slices.Clone(ids))) != len(ids) {
			problems = append(problems, fmt.Errorf("%s %v must be sorted and free of duplicates", name, ids))
		}
		if slices.Contains(ids, None) {
			problems = append(problems, fmt.Errorf("%s %v contains the invalid ID 0", name, ids))
		}
	}
	check("Voters", c.Voters)
	check("Learners", c.Learners)
	check("VotersOutgoing", c.VotersOutgoing)
	check("LearnersNext", c.LearnersNext)
	for _, id := range c.Learners {
		if slices.Contains(c.Voters, id) || slices.Contains(c.VotersOutgoing, id) {
			problems = append(problems, fmt.Errorf("member %d is in Learners and votes: it cannot be both", id))
		}
	}
	for _, id := range c.LearnersNext {
		if !slices.Contains(c.VotersOutgoing, id) {
			problems = append(problems, fmt.Errorf("member %d is in LearnersNext and not in VotersOutgoing", id))
		}
	}
	if c.AutoLeave && len(c.VotersOutgoing) == 0 {
		problems = append(problems, errors.New("AutoLeave is set without VotersOutgoing: there is nothing to leave"))
	}
	return problems
}
