package i18n

import (
	"strconv"

	"etcdscope/cluster/locale"
	"etcdscope/raft"
)

// deeds say what a member did, behind its name. They are found by the name of the fact with its rule, then with what
// distinguishes it (variant), then alone.
var deeds = Texts("raft-trace.*")

// TraceEvent says what the member self did, behind its name: "votes for n3 in term 4".
func TraceEvent(l Lang, self raft.ID, f *raft.TraceEvent) string {
	vote, refuses := Text("event-more.vote"), Text("event-more.does-not-vote")
	if f.PreVote {
		vote, refuses = Text("event-more.pre-vote"), Text("event-more.would-not-vote")
	}
	return locale.Format(deeds[deedKey(f)][l],
		"peer", Member(f.Peer), "known", Member(raft.ID(f.Old)), "voted", votedFor(l, self, raft.ID(f.Old)),
		"term", strconv.FormatUint(uint64(f.Term), 10), "index", strconv.FormatUint(uint64(f.Index), 10),
		"next", strconv.FormatUint(uint64(f.Index+1), 10), "old", strconv.FormatUint(f.Old, 10),
		"n", strconv.Itoa(f.N), "of", strconv.Itoa(f.Of),
		"entries", entriesOf(l, f), "message", letters[raft.MessageType(f.N).String()][l],
		"vote", vote[l], "refuses", refuses[l],
	)
}

// deedKey finds the words of a fact.
func deedKey(f *raft.TraceEvent) string {
	kind, rule := f.Kind.String(), ""
	if f.Rule != nil {
		rule = f.Rule.ID
	}
	for _, key := range []string{kind + "." + rule, kind + "." + variant(f, rule)} {
		if !deeds[key].Empty() {
			return key
		}
	}
	return kind
}

// variant is what distinguishes facts of one kind beside their rule.
func variant(f *raft.TraceEvent, rule string) string {
	switch {
	case f.Kind == raft.TraceStepDown && raft.Role(f.Old) == raft.Leader:
		return "leader"
	case f.Kind == raft.TraceVoteCounted && f.Old != 0:
		return "no"
	case f.Kind == raft.TraceAppended && f.N == 0 && f.Old > 0 && rule != "rule-switched-off":
		return "kept"
	case f.Kind == raft.TraceAppended && f.N == 0:
		return "same"
	case f.Kind == raft.TraceConfig && f.Of > 0:
		return "joint"
	case f.Kind == raft.TraceConfig && f.Old > 0:
		return "learners"
	case f.Kind == raft.TraceProgress && raft.ProgressState(f.N) == raft.Probe:
		return "probe"
	}
	return "-"
}

// votedFor names the candidate that a member voted for: often that is the member itself.
func votedFor(l Lang, self, id raft.ID) string {
	if id == self {
		return Text("event-more.itself")[l]
	}
	return l.Pad() + Member(id)
}

// entriesOf are the entries that a fact is about.
func entriesOf(l Lang, f *raft.TraceEvent) string {
	switch f.Kind {
	case raft.TraceAppended:
		return span(l, f.Index-raft.Index(f.N)+1, f.Index)
	case raft.TraceCompacted:
		return span(l, raft.Index(f.Old), f.Index)
	case raft.TraceCommit:
		return span(l, raft.Index(f.Old)+1, f.Index)
	}
	return span(l, f.Index+1, raft.Index(f.Old))
}

// span names the entries between two places of the log.
func span(l Lang, first, last raft.Index) string {
	from, to := strconv.FormatUint(uint64(first), 10), strconv.FormatUint(uint64(last), 10)
	words := Text("word.entries")
	if first == last {
		words = Text("word.entry")
	}
	return words.In(l, "first", from, "last", to)
}
