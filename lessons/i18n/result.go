package i18n

import (
	"fmt"
	"strings"

	"etcdscope/cluster/apitext"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/reply"
)

// results is indexed by reply.Code. positions has the suffix that reports the new position, where one is needed.
var (
	results   = EnumTexts("result.*", reply.NumCodes)
	positions = map[reply.Code]String{}
)

func init() {
	for _, c := range []reply.Code{reply.Interrupted, reply.ConditionNotMet, reply.Marked} {
		positions[c] = Text("result-more.at-event")
	}
	for _, c := range []reply.Code{reply.Undone, reply.UndoneAll, reply.Loaded} {
		positions[c] = Text("result-more.on-branch")
	}
}

// Result describes the result of a command and the new position of the session. It returns one line, several for a
// list, or "".
func Result(l Lang, a *reply.Result) string {
	return formatResult(l, a, results[a.Code][l]+positions[a.Code][l])
}

// ResultSummary is like Result, but omits the position.
func ResultSummary(l Lang, a *reply.Result) string {
	if a.Code == reply.Moved || a.Code == reply.SwitchedBranch {
		return ""
	}
	return formatResult(l, a, results[a.Code][l])
}

func formatResult(l Lang, a *reply.Result, text string) string {
	if a.Request.RemovesOneOfTwo {
		text += Text("result-more.risk-of-two")[l]
	}
	s := &a.Snapshot
	return locale.Format(text,
		"event", Number(a.Event), "at", a.At.String(), "branch", a.Branch,
		"text", a.Text, "n", Number(a.N), "member", Member(a.Member),
		"asked", Request(l, &a.Request), "via", strings.Join(MemberNames(a.Request.Via), " "),
		"breakpoints", breakpoints(l, a.Breakpoints),
		"branches", branches(l, a.Branches), "members", Text("count.members").In(l, "n", Number(a.N)),
		"hash", fmt.Sprintf("%x", s.Hash), "revision", Number(s.Revision), "keys", Number(s.Keys),
		"size", apitext.Bytes(s.Size), "version", s.Version,
	)
}

// Request identifies a request by its number, command and key: "op 1: put a".
func Request(l Lang, r *reply.Request) string {
	text := Text("result-more.asked-once")
	if r.Last != r.First {
		text = Text("result-more.asked-often")
	}
	what := r.Command
	if r.Key != "" {
		what += " " + r.Key
	}
	return text.In(l, "first", Number(r.First), "last", Number(r.Last), "what", what)
}

// branches lists the branches, one per line, and marks the current one with a star.
func branches(l Lang, all []reply.Branch) string {
	lines := make([]string, len(all))
	for i, b := range all {
		text := Text("result-more.branch")[l]
		if b.Parent != "" {
			text += Text("result-more.branch-from")[l]
		}
		star := " "
		if b.Current {
			star = "*"
		}
		lines[i] = locale.Format(text,
			"star", star, "name", fmt.Sprintf("%-8s", b.Name), "end", Number(b.End), "at", b.EndAt.String(),
			"commands", Text("count.commands").In(l, "n", Number(b.Commands)), "parent", b.Parent, "fork", Number(b.ForkAt),
		)
	}
	return strings.Join(lines, "\n")
}

// breakpoints lists the breakpoints, one per line.
func breakpoints(l Lang, all []reply.Breakpoint) string {
	lines := make([]string, len(all))
	for i, b := range all {
		lines[i] = Text("break.line").In(l, "id", Number(b.ID), "condition", b.Condition, "n", Number(b.Hits))
	}
	return strings.Join(lines, "\n")
}
