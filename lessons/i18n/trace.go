package i18n

import (
	"strconv"

	"etcdscope/cluster/locale"
	"etcdscope/raft"
)

// traceTexts is indexed by traceKey.
var traceTexts = Texts("raft-trace.*")

// TraceEvent describes what the member self did, as a phrase that follows its name: "votes for n3 in term 4".
func TraceEvent(l Lang, self raft.ID, f *raft.TraceEvent) string {
	vote, refuses := Text("event-more.vote"), Text("event-more.does-not-vote")
	if f.PreVote {
		vote, refuses = Text("event-more.pre-vote"), Text("event-more.would-not-vote")
	}
	return locale.Format(traceTexts[traceKey(f)][l],
		"peer", Member(f.Peer), "known", Member(raft.ID(f.Aux)), "voted", votedFor(l, self, raft.ID(f.Aux)),
		"term", strconv.FormatUint(uint64(f.Term), 10), "index", strconv.FormatUint(uint64(f.Index), 10),
		"next", strconv.FormatUint(uint64(f.Index+1), 10), "old", strconv.FormatUint(f.Aux, 10),
		"n", strconv.Itoa(f.N), "of", strconv.Itoa(f.Total),
		"entries", entriesOf(l, f), "message", messageNames[raft.MessageType(f.N).String()][l],
		"vote", vote[l], "refuses", refuses[l],
	)
}

// traceKey returns the catalog key of f without its prefix. It prefers a text for the rule that was applied, then one
// for the variant, then the one for the kind.
func traceKey(f *raft.TraceEvent) string {
	kind, rule := f.Kind.String(), ""
	if f.Rule != nil {
		rule = f.Rule.ID
	}
	for _, key := range []string{kind + "." + rule, kind + "." + traceVariant(f, rule)} {
		if !traceTexts[key].Empty() {
			return key
		}
	}
	return kind
}

// traceVariant distinguishes trace events of the same kind and rule.
func traceVariant(f *raft.TraceEvent, rule string) string {
	switch {
	case f.Kind == raft.TraceStepDown && raft.Role(f.Aux) == raft.Leader:
		return "leader"
	case f.Kind == raft.TraceVoteCounted && f.Aux != 0:
		return "no"
	case f.Kind == raft.TraceAppended && f.N == 0 && f.Aux > 0 && rule != "rule-switched-off":
		return "kept"
	case f.Kind == raft.TraceAppended && f.N == 0:
		return "same"
	case f.Kind == raft.TraceConfig && f.Total > 0:
		return "joint"
	case f.Kind == raft.TraceConfig && f.Aux > 0:
		return "learners"
	case f.Kind == raft.TraceProgress && raft.ProgressState(f.N) == raft.StateProbe:
		return "probe"
	}
	return "-"
}

// votedFor names the candidate that self voted for, which may be self.
func votedFor(l Lang, self, id raft.ID) string {
	if id == self {
		return Text("event-more.itself")[l]
	}
	return l.Pad() + Member(id)
}

// entriesOf describes the range of entries that f is about.
func entriesOf(l Lang, f *raft.TraceEvent) string {
	switch f.Kind {
	case raft.TraceAppended:
		return entryRange(l, f.Index-raft.Index(f.N)+1, f.Index)
	case raft.TraceCompacted:
		return entryRange(l, raft.Index(f.Aux), f.Index)
	case raft.TraceCommit:
		return entryRange(l, raft.Index(f.Aux)+1, f.Index)
	}
	return entryRange(l, f.Index+1, raft.Index(f.Aux))
}

// entryRange describes the entries from first to last, inclusive.
func entryRange(l Lang, first, last raft.Index) string {
	from, to := strconv.FormatUint(uint64(first), 10), strconv.FormatUint(uint64(last), 10)
	text := Text("word.entries")
	if first == last {
		text = Text("word.entry")
	}
	return text.In(l, "first", from, "last", to)
}
