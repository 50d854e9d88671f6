package explain

import (
	"slices"
	"strings"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// Diagnosis is the cause of an invariant violation, if only one fault in the history can have violated it. Telling
// several apart takes the replays of package whatif. The zero value means that no search was made.
type Diagnosis struct {
	Cause    Cause
	Member   raft.ID
	Rule     string
	From, To int64  // for RevisionRolledBack, the revisions before and after the restore
	Event    uint64 // ID of the event that introduced Cause, or 0 if it was present from the start
}

// Cause is a type of fault or setting that can lead to an invariant violation.
type Cause uint8

// The causes.
const (
	NoCause             Cause = iota
	RevisionRolledBack        // a restore rolled the revision back from From to To
	InconsistentRestore       // a restore gave members different data
	RequestDuplicated         // a command duplicated a request in flight
	RuleDisabled              // Rule was disabled
	FsyncIgnored              // the disk of Member acknowledged an fsync without persisting the data
	DiskCorrupted             // the disk of Member corrupted stored data
	SyncFailed                // an fsync of Member failed
	DataWiped                 // Member restarted with an empty disk
	DataReplaced              // Member restarted with a different data directory
	ForcedNewCluster          // Member was started with --force-new-cluster
	LeaseRead                 // leaders serve lease-based reads
	Ambiguous                 // several causes apply
	Unexplained               // no known cause applies
	NumCauses                 // number of Cause values
)

// causeScope lists the invariants that each cause can violate. An empty string means any invariant.
var causeScope = [NumCauses]string{
	RevisionRolledBack: "watch_ordered watch_complete", RequestDuplicated: "write_once", LeaseRead: "linearizable",
}

// ruleScope lists, by rule name prefix, the invariants that can be violated when a rule is disabled. Disabling a rule
// that is not listed can violate any invariant.
var ruleScope = []struct{ rules, promises string }{
	{"lock-", "lock_fencing"},
	{"session-", "lock_fencing lease_keys"},
	{"lease-", "lease_lifetime lease_keys lease_remaining lock_fencing same_state"},
	{"watch-", "watch_ordered watch_complete"},
	{"auth-", "write_rights same_state"},
	{"password-", "write_rights same_state"},
}

// mayViolate reports whether x can have violated the named invariant.
func (x *Diagnosis) mayViolate(name string) bool {
	promises := causeScope[x.Cause]
	for _, r := range ruleScope {
		if strings.HasPrefix(x.Rule, r.rules) {
			promises = r.promises
		}
	}
	return promises == "" || slices.Contains(strings.Fields(promises), name)
}

// diagnose searches the history up to the violation in m for what can have violated the named invariant.
func (s *Instant) diagnose(name string, m *Situation) Diagnosis {
	only := Diagnosis{Cause: Unexplained}
	for _, x := range s.hypotheses(m.Violation.Event) {
		switch {
		case !x.tookEffect || !x.mayViolate(name):
		case only.Cause == Unexplained, x.Rule != "" && x.Rule == only.Rule:
			only = x.Diagnosis
		case x.Event != only.Event || x.Rule != only.Rule:
			return Diagnosis{Cause: Ambiguous}
		case x.Member == m.Violation.Member && x.Cause == only.Cause: // one command affected several members
			only = x.Diagnosis
		}
	}
	return only
}

// hypotheses returns all possible causes up to the event until, oldest first.
func (s *Instant) hypotheses(until uint64) (all []hypothesis) {
	newest := int64(0)
	if c := s.View.Config; c != nil {
		for _, rule := range c.Off {
			all = append(all, hypothesis{Diagnosis: Diagnosis{Cause: RuleDisabled, Rule: rule}, tookEffect: true})
		}
	}
	for id := uint64(1); id <= s.Pos; id++ {
		e := s.Event(id)
		switch {
		case e == nil: // no longer in the history
			continue
		case id > until: // events after the violation are read only to learn which rules were enabled
			all = slices.DeleteFunc(all, func(x hypothesis) bool { return x.Event == 0 && switches(e, fault.RuleOff, x.Rule) })
			continue
		case e.Kind == event.Apply:
			newest = max(newest, e.Applied().Rev)
		}
		for i := range all {
			all[i].follow(e)
		}
		for i := range e.Changes {
			all = append(all, hypothesesOf(e, &e.Changes[i], newest)...)
		}
	}
	return slices.DeleteFunc(all, func(x hypothesis) bool { return x.Cause == RuleDisabled && !isSafetyRule(x.Rule) })
}

// isSafetyRule reports whether disabling the rule can lead to an invariant violation.
func isSafetyRule(rule string) bool {
	return slices.ContainsFunc(config.Rules(), func(r config.Rule) bool { return r.Name == rule && r.Safety })
}

// hypothesesOf returns the possible causes introduced by the change c. newest is the highest revision applied before
// it.
func hypothesesOf(e *event.Event, c *fault.Change, newest int64) (out []hypothesis) {
	x := Diagnosis{Event: e.ID}
	switch c.Kind {
	case fault.RuleOff:
		x.Cause, x.Rule = RuleDisabled, c.Rule
	case fault.Restored:
		if c.Divergent {
			out = append(out, hypothesis{Diagnosis: Diagnosis{Cause: InconsistentRestore, Event: e.ID}, tookEffect: true})
		}
		if c.Rev < newest {
			x.Cause, x.From, x.To = RevisionRolledBack, newest, c.Rev
		}
	case fault.MessageDuplicated:
		x.Cause = RequestDuplicated
	case fault.DiskFaulty:
		x.Cause = diskCauses[c.Disk]
	case fault.Wiped:
		x.Cause = DataWiped
	case fault.Started:
		x.Cause = startCause(c)
	case fault.LeaseReadsEnabled:
		x.Cause = LeaseRead
	}
	if x.Cause == NoCause {
		return out
	}
	worked := !later[x.Cause] || c.Kind == fault.Started && e.Err == ""
	for _, id := range c.Members {
		x.Member = id
		out = append(out, hypothesis{Diagnosis: x, tookEffect: worked})
	}
	if len(c.Members) == 0 {
		out = append(out, hypothesis{Diagnosis: x, tookEffect: worked})
	}
	return out
}

// diskCauses maps disk faults to causes.
var diskCauses = map[fault.DiskOp]Cause{
	fault.DiskLoseFsync: FsyncIgnored, fault.DiskMisdirect: DiskCorrupted, fault.DiskFlip: DiskCorrupted,
	fault.DiskFsyncError: SyncFailed,
}

// startCause returns the cause introduced by starting a member with unusual options, or NoCause.
func startCause(c *fault.Change) Cause {
	switch {
	case c.ForceNewCluster:
		return ForcedNewCluster
	case c.ReplacedData:
		return DataReplaced
	}
	return NoCause
}

// diagnosis returns the diagnosis for the violation in m. The result is cached, because the search scans the whole run.
func (r *Reader) diagnosis(s *Instant, m *Situation) Diagnosis {
	if m.Violation.Name == "" {
		return Diagnosis{}
	}
	name := m.Violation.Name
	if m.Kind == LostWrite {
		name = lostWrites
	}
	b := diagnosisCache{s.Event(m.Violation.Event), name, Diagnosis{}}
	if b.event != r.blamed.event || name != r.blamed.invariant {
		b.diagnosis = s.diagnose(name, m)
		r.blamed = b
	}
	return r.blamed.diagnosis
}

// lostWrites is the name of the invariant that acknowledged writes are never lost.
const lostWrites = "durability"

// diagnosisCache caches the last result of Reader.diagnosis.
type diagnosisCache struct {
	event     *event.Event
	invariant string
	diagnosis Diagnosis
}
