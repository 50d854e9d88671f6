package explain

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// agreementRules are the rules that prevent two partitions from both making decisions.
var agreementRules = []string{
	config.RuleMajority, "one-at-a-time", "one-pending-change", "conf-needs-own-term-commit",
	"campaign-needs-applied-config", "vote-once", "persist-vote", "persist-term", "vote-after-fsync",
	"votes-of-own-term", "acks-of-own-term", "wal-sync-vote", config.RuleRejectWipedMember,
}

// durabilityRules are the rules that prevent committed writes from being lost.
var durabilityRules = []string{
	config.RuleMajority, config.RuleFsync, "log-check-on-vote", "last-term-first", "one-at-a-time",
	"commit-current-term-only",
}

// assumedRules lists, for each Kind, the rules on which its usual explanation depends.
var assumedRules = [kinds][]string{
	Partitioned: agreementRules, TwoLeaders: agreementRules,
	Elected: {config.RuleMajority, "vote-once", "persist-vote"}, Campaign: {"vote-once", "persist-vote"},
	Leading: {config.RuleMajority}, Replicating: {config.RuleFsync}, PowerLost: {config.RuleFsync},
	Committed: durabilityRules, WriteAcknowledged: durabilityRules, FreshRead: durabilityRules,
	LogTruncated: durabilityRules, EntryReplaced: durabilityRules,
	Restarted: {config.RuleFsync, "persist-vote", "persist-term"},
}

// disabledAssumption returns the first disabled rule on which the usual explanation of k depends, or "".
func (g *Connectivity) disabledAssumption(k Kind) string {
	if c := g.View.Config; c != nil && len(c.Off) > 0 {
		for _, rule := range assumedRules[k] {
			if !c.On(rule) {
				return rule
			}
		}
	}
	return ""
}

// without returns the Reason to report instead of the standard explanation when a rule that the explanation assumes is
// disabled.
func (q *explainer) without(k Kind) Reason {
	rule := q.g.disabledAssumption(k)
	if rule == "" {
		return DefaultReason
	}
	q.add(Fails, RuleOff, Evidence{Text: rule})
	switch rule {
	case config.RuleMajority:
		return QuorumRuleOff
	case config.RuleFsync:
		return FsyncRuleOff
	}
	return OtherRuleOff
}

// loss describes the entries that a member was missing after a restart.
type loss struct {
	who   raft.ID
	cut   uint64     // ID of the power loss event
	from  raft.Index // last index after the restart
	to    raft.Index // last index before the restart, or 0 if no loss is known
	value Value      // latest client write among the lost entries
}

// lostEntries compares a member's last WAL write before its latest restart with the end of its log afterwards.
func (q *explainer) lostEntries(who raft.ID) loss {
	m := q.g.Member(who)
	if m == nil || !m.Up {
		return loss{}
	}
	out, back := loss{who: who, from: m.Raft.Last}, false
	for id := q.s.Pos; id > 0; id-- {
		e := q.event(id)
		if e == nil || !back && truncates(e, who) {
			return loss{}
		}
		switch saved := e.WALSave(); {
		case e.HasMemberChange(who, fault.Started):
			back = true
		case e.HasMemberChange(who, fault.PowerLost):
			if back && out.cut == 0 {
				out.cut = id
			}
		case saved.Last == 0 || e.Member != who:
		case !back:
			out.from = saved.PrevIndex
		case out.cut == 0 || saved.Last <= out.from:
			return loss{}
		default:
			out.to = saved.Last
			out.value = q.newestOf(out.from, out.to)
			return out
		}
	}
	return loss{}
}

// truncates reports whether the member truncated its log in the event e. After a truncation, a shorter log does not
// prove that entries were lost.
func truncates(e *event.Event, who raft.ID) bool {
	return e.Member == who && slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool {
		return f.Kind == raft.TraceTruncated
	})
}

// newestOf returns the latest client write with an index in (from, to].
func (q *explainer) newestOf(from, to raft.Index) (best Value) {
	var at raft.Index
	for _, o := range q.g.View.Ops {
		if v := ValueOf(o); o.Index > max(from, at) && o.Index <= to && !v.IsZero() {
			best, at = v, o.Index
		}
	}
	return best
}

// restarted explains what a restarted member lost.
func (q *explainer) restarted() {
	l := q.lostEntries(q.a.Situation.Member)
	if l.to == 0 {
		return
	}
	q.a.Reason, q.a.Situation.Value, q.a.Situation.N = LostValue, l.value, int(l.to-l.from)
	if l.value.IsZero() {
		q.a.Reason = LostEntries
	}
	q.rulesOff()
	one := Members{}
	one.Add(l.who)
	q.group(Fails, LostPower, &one)
}

// emptied adds evidence for a power loss that destroyed a member's log entries before the violation. It reports whether
// there was such a power loss.
func (q *explainer) emptied(who raft.ID) bool {
	l := q.lostEntries(who)
	if l.to == 0 || l.cut > q.a.Situation.Event {
		return false
	}
	one := Members{}
	one.Add(who)
	q.group(Neutral, LostPower, &one)
	stmt := ValueMissing
	if l.value.IsZero() {
		stmt = EntriesMissing
	}
	q.add(Fails, stmt, Evidence{Member: who, Value: l.value, N: int(l.to - l.from)})
	return true
}

// lossEvent returns the latest power loss that destroyed entries relevant to the violation, or 0.
func (q *explainer) lossEvent() (cut uint64) {
	b := &q.a.Situation
	for _, m := range q.g.View.Members {
		l := q.lostEntries(m.ID)
		if l.to > 0 && (b.Kind == LostWrite || m.ID == b.Violation.Member && l.cut < b.Event) {
			cut = max(cut, l.cut)
		}
	}
	return cut
}
