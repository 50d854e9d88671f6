package command

import (
	"fmt"
	"strings"

	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
)

// PredicateReference renders docs/predicates.md: how predicates are written, and every function and event.
func PredicateReference() string {
	var b strings.Builder
	b.WriteString(predicateIntro)
	group := ""
	for i := range predicate.Functions {
		f := &predicate.Functions[i]
		if f.Group == "" {
			continue
		}
		if f.Group != group {
			group = f.Group
			fmt.Fprintf(&b, "\n## %s\n\n| function | meaning | example |\n|---|---|---|\n", group)
		}
		fmt.Fprintf(&b, "| `%s` | %s | `%s` |\n", f.Usage(), f.Meaning(), f.Example)
	}
	fmt.Fprintf(&b, "\nFrom expr itself: %s. In them # is the element: `all(members(), term(#) >= 2)`.\n",
		predicate.CodeList(predicate.ExprFunctions))
	b.WriteString(filterIntro)
	for _, g := range event.NameGroups() {
		fmt.Fprintf(&b, "| %s | %s |\n", g.Title, predicate.CodeList(g.Names))
	}
	fmt.Fprintf(&b, "\n## Invariants\n\n%s\n\nThe rules that can be switched off stand in [rules.md](rules.md).\n",
		predicate.CodeList(predicate.InvariantNames()))
	return b.String()
}

const predicateIntro = `# Predicates

This page is generated from cluster/command; go test ./cluster/command -rewrite renews it.

A predicate is true or false at one moment of a run. Lesson goals, breakpoints, "run until" and "find" are
predicates. They are written in the expression language of github.com/expr-lang/expr with the functions below:
and, or, not, ==, !=, <, <=, >, >=, in, contains, +, -, *, /, lists [n1, n2], text in quotes.

    size(leaders()) == 1 and term(leader) >= 2
    resp(w).ok and kv(all, x) == "1"

**Members.** n1 to n9, and leader: the member that is up and leads the highest term. They are numbers, so
known_leader(n2) == n1 compares. Clients are numbers, too: lock(l).holder == c2.

**Words for several members** stand where a function expects a member, and make the whole comparison a statement:

| word | the comparison holds when it holds for |
|---|---|
| all, everyone | every member that is up (at least one) |
| any, anyone | at least one member that is up |
| followers | every follower that is up |
| voters | every voter that is up |
| majority | more than half of all voters; those that are down hold nothing |

The same word twice in one comparison is the same member: commit(all) == last(all). Different words are
independent. In up(...) the words range over members that are down, too. log_match(all) compares every pair.

**What does not exist** (the log of a member that is down, a key that nobody wrote, leader when there is none)
makes a comparison neither true nor false, and its negation as well. "or" with something true is still true, "and" with
something false is still false; what is left undecided counts as false. Ask has_key, up or size(leaders()) first
when absence is what you want: not has_key(n1, x).

**Words without quotes.** Keys, texts and tags may stand bare in a call when they look like a name: kv(n1, x),
resp(w). So may the words that role, progress, watch(...).state and entry(...).type answer: role(n1) == candidate.
`

const filterIntro = `
## Events

count and ticks_since take the name of an event and filters: count(append_sent, to=n3),
count(vote_rejected, reason=log).
A member alone is by: count(restart, n3), count(append_ok(n2)). All filters must match.

| filter | matches |
|---|---|
| by | the member that did it; of a command, a member that it names |
| from, to | the ends of the message; of what a member did, the peer that it is about |
| kind | the kind of the message, see docs/commands.md |
| term, index | the term and the index that it is about |
| reason | part of the id of the rule that was followed |
| text | part of the entry, the command or the note, such as "put x 1" |

| events | names |
|---|---|
`
