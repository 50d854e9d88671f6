package explain

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// agreement are the rules without which two sides may decide at the same time.
var agreement = []string{
	config.RuleMajority, "one-at-a-time", "one-pending-change", "conf-needs-own-term-commit",
	"campaign-needs-applied-config", "vote-once", "persist-vote", "persist-term", "vote-after-fsync",
	"votes-of-own-term", "acks-of-own-term", "wal-sync-vote", config.RuleWipedStaysOut,
}

// lasting are the rules without which a write that is committed may be lost.
var lasting = []string{
	config.RuleMajority, config.RuleFsync, "log-check-on-vote", "last-term-first", "one-at-a-time",
	"commit-current-term-only",
}

// rests names for a moment the rules without which its usual reason is false, and all that is said of it beside what
// one sees.
var rests = [kinds][]string{
	Partitioned: agreement, TwoLeaders: agreement,
	Elected: {config.RuleMajority, "vote-once", "persist-vote"}, Campaign: {"vote-once", "persist-vote"},
	Leading: {config.RuleMajority}, Replicating: {config.RuleFsync}, PowerLost: {config.RuleFsync},
	Committed: lasting, WriteAcknowledged: lasting, FreshRead: lasting, LogTruncated: lasting, EntryReplaced: lasting,
	Restarted: {config.RuleFsync, "persist-vote", "persist-term"},
}

// unguarded is the first rule that is off and on which rests what is said of a kind of moment, or "".
func (g *Connectivity) unguarded(k Kind) string {
	if c := g.View.Config; c != nil && len(c.Off) > 0 {
		for _, rule := range rests[k] {
			if !c.On(rule) {
				return rule
			}
		}
	}
	return ""
}

// without is the reason that takes the place of the usual one while a rule is off on which that rests.
func (q *answerer) without(k Kind) Reason {
	rule := q.g.unguarded(k)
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

// loss is what a member did not find on its disk when it started again.
type loss struct {
	who   raft.ID
	cut   uint64     // the power cut that took it
	from  raft.Index // the log ended here then
	to    raft.Index // and here before; 0: nothing is known to be lost
	value Value      // the newest write of a client among it
}

// forgot compares what a member wrote last before its newest restart with where its log began again.
func (q *answerer) forgot(who raft.ID) loss {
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

// truncates says whether a member threw away a part of its log, after which its length says nothing.
func truncates(e *event.Event, who raft.ID) bool {
	return e.Member == who && slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool { return f.Kind == raft.TraceTruncated })
}

// newestOf is the newest write of a client behind one entry and up to another.
func (q *answerer) newestOf(from, to raft.Index) (best Value) {
	var at raft.Index
	for _, o := range q.g.View.Ops {
		if v := ValueOf(o); o.Index > max(from, at) && o.Index <= to && !v.IsZero() {
			best, at = v, o.Index
		}
	}
	return best
}

// back shows what a member lost that started again.
func (q *answerer) back() {
	l := q.forgot(q.a.Situation.Who)
	if l.to == 0 {
		return
	}
	q.a.Reason, q.a.Situation.Value, q.a.Situation.N = LostValue, l.value, int(l.to-l.from)
	if l.value.IsZero() {
		q.a.Reason = LostEntries
	}
	q.rulesOff()
	one := Members{}
	one.add(l.who)
	q.group(Fails, LostPower, &one)
}

// emptied shows the power cut that emptied the log of a member before it broke a promise, if one did, and what was
// lost with it.
func (q *answerer) emptied(who raft.ID) bool {
	l := q.forgot(who)
	if l.to == 0 || l.cut > q.a.Situation.Event {
		return false
	}
	one := Members{}
	one.add(who)
	q.group(Plain, LostPower, &one)
	fact := ValueMissing
	if l.value.IsZero() {
		fact = EntriesMissing
	}
	q.add(Fails, fact, Evidence{Who: who, Value: l.value, N: int(l.to - l.from)})
	return true
}

// robbed is the newest power cut that took entries from a member whose log matters to a broken promise; 0: none did.
func (q *answerer) robbed() (cut uint64) {
	b := &q.a.Situation
	for _, m := range q.g.View.Members {
		l := q.forgot(m.ID)
		if l.to > 0 && (b.Kind == LostWrite || m.ID == b.Violation.Member && l.cut < b.Event) {
			cut = max(cut, l.cut)
		}
	}
	return cut
}
