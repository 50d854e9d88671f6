package command

import (
	"fmt"
	"strings"

	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
)

// PredicateReference renders docs/predicates.md, the reference for predicate syntax, functions and events.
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
		fmt.Fprintf(&b, "| `%s` | %s | `%s` |\n", f.Usage(), f.Description(), f.Example)
	}
	fmt.Fprintf(&b, "\nBuiltins of expr: %s. In their closures, # is the element: `all(members(), term(#) >= 2)`.\n",
		predicate.CodeList(predicate.ExprFunctions))
	b.WriteString(filterIntro)
	for _, g := range event.NameGroups() {
		fmt.Fprintf(&b, "| %s | %s |\n", g.Title, predicate.CodeList(g.Names))
	}
	b.WriteString(sequenceIntro)
	for _, q := range predicate.Questions {
		needs := []string{}
		if q.Members > 0 {
			needs = append(needs, fmt.Sprintf("%d members", q.Members))
		}
		if q.RuleOff != "" {
			needs = append(needs, "switches "+q.RuleOff+" off")
		}
		fmt.Fprintf(&b, "| %s | `%s` | %s |\n", q.Name, q.Source, strings.Join(needs, "; "))
	}
	b.WriteString(breakpointIntro)
	for _, p := range predicate.Presets {
		fmt.Fprintf(&b, "| %s | `%s` |\n", p.Name, p.Source)
	}
	fmt.Fprintf(&b, "\n## Invariants\n\n%s\n\nThe rules that can be disabled are listed in [rules.md](rules.md).\n",
		predicate.CodeList(predicate.InvariantNames()))
	return b.String()
}

const predicateIntro = `# Predicates

This page is generated. To update it, run go test ./cluster/command -rewrite.

A predicate is a boolean expression that is evaluated at one point in a run. Lesson goals, breakpoints, "run until" and
"find" use predicates. They are written in the language of github.com/expr-lang/expr, with the functions below and with
and, or, not, ==, !=, <, <=, >, >=, in, contains, +, -, *, /, lists such as [n1, n2], and quoted strings.

    size(leaders()) == 1 and term(leader) >= 2
    resp(w).ok and kv(all, x) == "1"

**Members** are n1 to n9, and leader, which is the running leader with the highest term. Members and clients are
numbers, so they can be compared: known_leader(n2) == n1, lock(l).holder == c2.

**Quantifiers** can be used wherever a function expects a member. They apply to the whole comparison:

| quantifier | the comparison must hold for |
|---|---|
| all, everyone | every running member (there must be at least one) |
| any, anyone | at least one running member |
| followers | every running follower |
| voters | every running voter |
| majority | a majority of all voters; voters that are down count as false |

A quantifier that occurs twice in a comparison refers to the same member: commit(all) == last(all). Different
quantifiers are independent. In up(...) they also include members that are down. log_match(all) compares every pair.

**Missing values**, such as the log of a member that is down, a key that does not exist, or leader when there is none,
make a comparison and its negation undefined. "true or undefined" is true and "false and undefined" is false. An
undefined predicate does not hold. To test for absence, use has_key, up or size(leaders()): not has_key(n1, x).

**Unquoted strings.** Keys, tags and other string arguments need no quotes if they are identifiers: kv(n1, x), resp(w).
Neither do the results of role, progress, watch(...).state and entry(...).type: role(n1) == candidate.
`

const filterIntro = `
## Events

count and ticks_since take an event name and optional filters: count(append_sent, to=n3),
count(vote_rejected, reason=log).
A bare member is short for the by filter: count(restart, n3), count(append_ok(n2)). All filters must match.

| filter | matches |
|---|---|
| by | the member on which the event occurred; for a command, any member that it affects |
| from, to | the sender and receiver of a message; for other Raft events, the peer involved |
| kind | the message type; see docs/commands.md |
| term, index | the term and log index of the event |
| reason | a substring of the ID of the Raft rule that was applied |
| text | a substring of the entry, command or note, such as "put x 1" |

| events | names |
|---|---|
`

const sequenceIntro = `
## Searching with find

find tries random faults and requests until a condition comes true, shortens that run and plays it on a new branch.

    find stale-read
    find figure-8 --from start
    find split_vote() then count(truncate) >= 1 --runs 500

**A then B** means that A holds, and that B holds after a later event. Only find and break accept it.

**Counting.** In find and break, count, ok, violated and timed_out_commit ignore what happened before the command. After
then, they ignore what happened until the previous predicate held. Everywhere else they cover the whole run.

The search always crashes, isolates and partitions members, starts elections and writes keys. It adds reads, power
losses, watches, leases, locks and so on if the condition mentions them, with the tags and keys that the condition uses.
The same run and the same condition always give the same result. The search is not exhaustive: "not found" is not a
proof, and a result is short but not necessarily the shortest.

A search takes a predicate literally. resp(r).rev < resp(w).rev, for example, is satisfied by a read that is sent
before the write, which is not stale. The named questions avoid such answers:

| question | condition | notes |
|---|---|---|
`

const breakpointIntro = `
## Breakpoints

break pauses the run whenever its condition changes from false to true, whether time passes by itself or through run,
next, step or tick. A breakpoint stays until unbreak removes it. It counts anew after each hit and after each jump in
the history, so count(elected) >= 1 stops at every election. Breakpoints are not saved or shared, and do not stop
scripts.

| preset | condition |
|---|---|
`
