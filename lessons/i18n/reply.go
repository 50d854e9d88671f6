package i18n

import (
	"fmt"
	"strings"

	"etcdscope/cluster/apitext"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/reply"
)

// replies say what a command brings, and places where the session is then.
var (
	replies = Each("result.*", reply.NumCodes)
	places  = map[reply.Code]String{}
)

func init() {
	for _, c := range []reply.Code{reply.Interrupted, reply.ConditionNotMet, reply.Marked} {
		places[c] = Text("result-more.at-event")
	}
	for _, c := range []reply.Code{reply.Undone, reply.UndoneAll, reply.Loaded} {
		places[c] = Text("result-more.on-branch")
	}
}

// Result says what a command brings, and where the session is now: one line, several for a list, or nothing.
func Result(l Lang, a *reply.Result) string {
	return inReply(l, a, replies[a.Code][l]+places[a.Code][l])
}

// ResultSummary is Reply without the place, for callers that say the place in other words.
func ResultSummary(l Lang, a *reply.Result) string {
	if a.Code == reply.Moved || a.Code == reply.SwitchedBranch {
		return ""
	}
	return inReply(l, a, replies[a.Code][l])
}

func inReply(l Lang, a *reply.Result, words string) string {
	if a.Request.RemovesOneOfTwo {
		words += Text("result-more.risk-of-two")[l]
	}
	s := &a.Snapshot
	return locale.Format(words,
		"event", Number(a.Event), "at", a.At.String(), "branch", a.Branch,
		"text", a.Text, "n", Number(a.N), "member", Member(a.Member),
		"asked", Request(l, &a.Request), "via", strings.Join(MemberNames(a.Request.Via), " "),
		"branches", branches(l, a.Branches), "members", Text("count.members").In(l, "n", Number(a.N)),
		"hash", fmt.Sprintf("%x", s.Hash), "revision", Number(s.Revision), "keys", Number(s.Keys),
		"size", apitext.Bytes(s.Size), "version", s.Version,
	)
}

// Request names a request with the words of its command, with which also its answer begins.
func Request(l Lang, r *reply.Request) string {
	words := Text("result-more.asked-once")
	if r.Last != r.First {
		words = Text("result-more.asked-often")
	}
	what := r.Command
	if r.Key != "" {
		what += " " + r.Key
	}
	return words.In(l, "first", Number(r.First), "last", Number(r.Last), "what", what)
}

// branches lists all branches, one line each, with a star before the current one.
func branches(l Lang, all []reply.Branch) string {
	lines := make([]string, len(all))
	for i, b := range all {
		words := Text("result-more.branch")[l]
		if b.Parent != "" {
			words += Text("result-more.branch-from")[l]
		}
		star := " "
		if b.Current {
			star = "*"
		}
		lines[i] = locale.Format(words,
			"star", star, "name", fmt.Sprintf("%-8s", b.Name), "end", Number(b.End), "at", b.EndAt.String(),
			"commands", Text("count.commands").In(l, "n", Number(b.Commands)), "parent", b.Parent, "fork", Number(b.ForkAt),
		)
	}
	return strings.Join(lines, "\n")
}
