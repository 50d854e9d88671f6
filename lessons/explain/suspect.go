package explain

import (
	"slices"
	"strings"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// Suspect is what most likely broke a promise. The zero value means that it was not looked for.
type Suspect struct {
	Cause    Cause
	Who      raft.ID
	Rule     string
	From, To int64  // revisions
	Event    uint64 // that brought it; 0: the run began so
}

// Cause is what may break a promise.
type Cause uint8

// The deeds, those first that explain most where they explain anything.
const (
	NoCause             Cause = iota
	RevisionRolledBack        // a restore took the revision back from From to To
	InconsistentRestore       // it gave members different data
	RequestDuplicated         // a command doubled a request on its way
	RuleDisabled              // Rule was off
	FsyncIgnored              // the disk of Who said that it had stored what it had not
	DiskCorrupted             // it damaged what it had stored
	SyncFailed                // an fsync of Who failed
	DataWiped                 // Who started again with an empty disk
	DataReplaced              // Who started on other data than it had left
	ForcedNewCluster          // Who was made a cluster of its own
	LeaseRead                 // leaders answer reads by their lease
	Unexplained               // nothing that happened explains it
	NumCauses                 // how many there are
)

// only are the deeds that break certain promises and no others.
var only = [NumCauses]string{
	RevisionRolledBack: "watch_ordered watch_complete", RequestDuplicated: "write_once", LeaseRead: "linearizable",
}

// reach says what rules can break that keep one service of the store, by how their names begin. All others reach far.
var reach = []struct{ rules, promises string }{
	{"lock-", "lock_fencing"},
	{"session-", "lock_fencing lease_keys"},
	{"lease-", "lease_lifetime lease_keys lease_remaining lock_fencing same_state"},
	{"watch-", "watch_ordered watch_complete"},
	{"auth-", "write_rights same_state"},
	{"password-", "write_rights same_state"},
}

// mayBreak says whether a suspect can have broken a promise.
func (x *Suspect) mayBreak(promise string) bool {
	promises := only[x.Cause]
	for _, r := range reach {
		if strings.HasPrefix(x.Rule, r.rules) {
			promises = r.promises
		}
	}
	return promises == "" || slices.Contains(strings.Fields(promises), promise)
}

// suspect searches what happened in a run up to an event for what broke a promise there.
func (s *Instant) suspect(promise string, m *Situation) Suspect {
	var best suspicion
	for _, x := range s.charges(m.Violation.Event) { // the newest of those that weigh the same
		if x.worked && x.mayBreak(promise) && (best.Cause == NoCause || x.compare(&best, m) >= 0) {
			best = x
		}
	}
	if best.Cause == NoCause {
		return Suspect{Cause: Unexplained}
	}
	return best.Suspect
}

// charges lists all that may break a promise, oldest first.
func (s *Instant) charges(until uint64) (all []suspicion) {
	newest := int64(0)
	if c := s.View.Config; c != nil {
		for _, rule := range c.Off {
			all = append(all, suspicion{Suspect: Suspect{Cause: RuleDisabled, Rule: rule}, worked: true})
		}
	}
	for id := uint64(1); id <= s.Pos; id++ {
		e := s.Event(id)
		switch {
		case e == nil: // it is forgotten
			continue
		case id > until: // it only tells which rules were on then
			all = slices.DeleteFunc(all, func(x suspicion) bool { return x.Event == 0 && switches(e, fault.RuleOff, x.Rule) })
			continue
		case e.Kind == event.Apply:
			newest = max(newest, e.Applied().Rev)
		}
		for i := range all {
			all[i].follow(e)
		}
		for i := range e.Changes {
			all = append(all, suspicious(e, &e.Changes[i], newest)...)
		}
	}
	return slices.DeleteFunc(all, func(x suspicion) bool { return x.Cause == RuleDisabled && !safety(x.Rule) })
}

// safety says whether a cluster may break its promises without a rule.
func safety(rule string) bool {
	return slices.ContainsFunc(config.Rules(), func(r config.Rule) bool { return r.Name == rule && r.Safety })
}

// suspicious is what a change may be blamed for, when the newest revision was so.
func suspicious(e *event.Event, c *fault.Change, newest int64) (out []suspicion) {
	x := Suspect{Event: e.ID}
	switch c.Kind {
	case fault.RuleOff:
		x.Cause, x.Rule = RuleDisabled, c.Rule
	case fault.Restored:
		if c.Divergent {
			out = append(out, suspicion{Suspect: Suspect{Cause: InconsistentRestore, Event: e.ID}, worked: true})
		}
		if c.Rev < newest {
			x.Cause, x.From, x.To = RevisionRolledBack, newest, c.Rev
		}
	case fault.MessageDuplicated:
		x.Cause = RequestDuplicated
	case fault.DiskFaulty:
		x.Cause = spoils[c.Disk]
	case fault.Wiped:
		x.Cause = DataWiped
	case fault.Started:
		x.Cause = startsOtherwise(c)
	case fault.LeaseReadsEnabled:
		x.Cause = LeaseRead
	}
	if x.Cause == NoCause {
		return out
	}
	worked := !later[x.Cause] || c.Kind == fault.Started && e.Err == ""
	for _, id := range c.Members {
		x.Who = id
		out = append(out, suspicion{Suspect: x, worked: worked})
	}
	if len(c.Members) == 0 {
		out = append(out, suspicion{Suspect: x, worked: worked})
	}
	return out
}

// spoils says what a disk may be blamed for that was made to fail.
var spoils = map[fault.DiskVerb]Cause{
	fault.DiskLoseFsync: FsyncIgnored, fault.DiskMisdirect: DiskCorrupted, fault.DiskFlip: DiskCorrupted,
	fault.DiskFsyncError: SyncFailed,
}

// startsOtherwise is what a start may be blamed for.
func startsOtherwise(c *fault.Change) Cause {
	switch {
	case c.ForceNewCluster:
		return ForcedNewCluster
	case c.ReplacedData:
		return DataReplaced
	}
	return NoCause
}

// blames finds the suspect of a broken promise, once: looking for it costs a look at the whole run.
func (r *Reader) blames(s *Instant, m *Situation) Suspect {
	if m.Violation.Name == "" {
		return Suspect{}
	}
	promise := m.Violation.Name
	if m.Kind == LostWrite {
		promise = lostWrites
	}
	b := blamed{s.Event(m.Violation.Event), promise, Suspect{}}
	if b.event != r.blamed.event || promise != r.blamed.promise {
		b.suspect = s.suspect(promise, m)
		r.blamed = b
	}
	return r.blamed.suspect
}

// lostWrites is the promise that a write which is done is never lost.
const lostWrites = "durability"

// blamed is the suspect that was found last, and what for.
type blamed struct {
	event   *event.Event
	promise string
	suspect Suspect
}
