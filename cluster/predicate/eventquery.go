package predicate

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"

	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// EventNames returns the sorted event names that count and ticks_since accept.
func EventNames() []string {
	var out []string
	for _, group := range event.NameGroups() {
		out = append(out, group.Names...)
	}
	slices.Sort(out)
	return out
}

// FilterKeys are the names of filters, sorted.
var FilterKeys = []string{"by", "from", "index", "kind", "reason", "term", "text", "to"}

// eventQuery selects events by name and by optional filters, as in count(append_ok, by=n2). Its member fields hold an
// ID, leaderNode or a quantifier; see evalContext.member. A zero field matches everything.
type eventQuery struct {
	name             string
	by, from, to     int
	term, index      int
	reason, text     string
	kind             raft.MessageType
	filters, leading bool // whether any filter is set; whether a filter refers to the leader
}

// events resolves a call such as count(EVENT, filters...), folding its arguments into a constant eventQuery.
func (r *resolver) events(f *Function, n *ast.CallNode) ast.Node {
	if len(n.Arguments) == 0 {
		r.invalid(n, written(n), f.Usage())
		return n
	}
	q := &eventQuery{}
	first := n.Arguments[0]
	if call, ok := first.(*ast.CallNode); ok { // append_ok(n2) is short for append_ok, by=n2
		if name, ok := call.Callee.(*ast.IdentifierNode); ok && len(call.Arguments) == 1 {
			r.filterBy(q, call.Arguments[0])
			first = located(&ast.StringNode{Value: name.Value}, call)
		}
	}
	name, _ := r.enum(r.commandEvent(first), errdefs.Event, EventNames()).(*ast.StringNode)
	if name == nil {
		return n
	}
	q.name, r.eventNames = name.Value, append(r.eventNames, name.Value)
	for _, arg := range n.Arguments[1:] {
		r.filter(q, arg)
	}
	r.leader = r.leader || q.leading
	return r.invoke(f.Name, n, located(&ast.ConstantNode{Value: q}, n))
}

// commandEvent converts a command name or alias, such as delete or "member add", into the name of its event.
func (r *resolver) commandEvent(n ast.Node) ast.Node {
	n = r.text(n)
	if s, ok := n.(*ast.StringNode); ok && !slices.Contains(EventNames(), s.Value) {
		if name := r.table[s.Value]; name != "" {
			s.Value = strings.NewReplacer(" ", "_", "-", "_").Replace(name)
		}
	}
	return n
}

// filter parses one filter argument: by=n1, {by: n1}, "by=n1 to=n2", or a bare member.
func (r *resolver) filter(q *eventQuery, n ast.Node) {
	switch n := n.(type) {
	case *ast.BinaryNode:
		if key, ok := n.Left.(*ast.IdentifierNode); ok && n.Operator == "^" {
			r.setFilter(q, n.Left, key.Value, n.Right)
			return
		}
	case *ast.MapNode:
		for _, pair := range n.Pairs {
			p, ok := pair.(*ast.PairNode)
			if !ok {
				continue
			}
			if key, ok := p.Key.(*ast.StringNode); ok {
				r.setFilter(q, p.Key, key.Value, p.Value)
			}
		}
		return
	case *ast.StringNode:
		for _, word := range strings.Fields(n.Value) {
			key, value, _ := strings.Cut(word, "=")
			r.setFilter(q, n, key, located(&ast.IdentifierNode{Value: value}, n))
		}
		return
	case *ast.IdentifierNode:
		r.filterBy(q, n)
		return
	}
	r.unknown(n, errdefs.Filter, written(n), FilterKeys)
}

func (r *resolver) filterBy(q *eventQuery, n ast.Node) {
	r.setFilter(q, n, "by", n)
}

func (r *resolver) setFilter(q *eventQuery, at ast.Node, key string, value ast.Node) {
	q.filters = true
	switch key {
	case "by":
		q.by = r.filterMember(q, value)
	case "from":
		q.from = r.filterMember(q, value)
	case "to":
		q.to = r.filterMember(q, value)
	case "term":
		q.term = r.filterNumber(value)
	case "index":
		q.index = r.filterNumber(value)
	case "reason":
		q.reason = strings.ReplaceAll(r.filterText(value), "_", "-")
	case "text":
		q.text = r.filterText(value)
	case "kind":
		q.kind = r.kind(value)
	default:
		r.unknown(at, errdefs.Filter, key, FilterKeys)
	}
}

func (r *resolver) filterMember(q *eventQuery, n ast.Node) int {
	if id, ok := n.(*ast.IdentifierNode); ok {
		if number, isMember := memberNumber(id.Value); isMember {
			return number
		}
		if id.Value == "leader" {
			q.leading = true
			return leaderNode
		}
	}
	r.unknown(n, errdefs.Member, written(n), append(MemberNames(config.MaxNodes), "leader"))
	return 0
}

func (r *resolver) filterNumber(n ast.Node) int {
	switch n := n.(type) {
	case *ast.IntegerNode:
		return n.Value
	case *ast.IdentifierNode: // from a quoted filter string
		if v, err := strconv.Atoi(n.Value); err == nil {
			return v
		}
	}
	r.invalid(n, written(n), "term=2")
	return 0
}

func (r *resolver) filterText(n ast.Node) string {
	switch n := n.(type) {
	case *ast.StringNode:
		return n.Value
	case *ast.IdentifierNode:
		return n.Value
	case *ast.IntegerNode:
		return strconv.Itoa(n.Value)
	}
	r.invalid(n, written(n), `text="x 1"`)
	return ""
}

// occurrence holds the filterable attributes of one occurrence of an event name.
type occurrence struct {
	by, from, to raft.ID
	peer         raft.ID
	term         raft.Term
	index        raft.Index
	kind         raft.MessageType
	rule         *raft.Rule
	texts        func(text string) bool // reports whether the occurrence contains text; may be nil
}

// eventsSince returns the events with the given name that count, oldest first; see Predicate.EvalSince.
func (s *evalContext) eventsSince(name string) []*event.Event {
	all := s.env.EventsNamed(name)
	return all[sort.Search(len(all), func(i int) bool { return all[i].ID > s.since }):]
}

// countAll counts the matches in the history. EventsNamed repeats an event once per occurrence, so consecutive
// duplicates are skipped.
func (q *eventQuery) countAll(s *evalContext) int {
	n, before := 0, (*event.Event)(nil)
	for _, e := range s.eventsSince(q.name) {
		if e != before {
			n += q.count(s, e)
		}
		before = e
	}
	return n
}

// count returns the number of occurrences in e that match the name and the filters.
func (q *eventQuery) count(s *evalContext, e *event.Event) int {
	n := 0
	add := func(o *occurrence) {
		if q.matches(s, o) {
			n++
		}
	}
	if e.Kind.String() == q.name {
		add(ofKind(e))
	}
	if c := e.Command(); c != nil && c.Kind.String() == q.name {
		n += q.countCommand(s, e)
	}
	for i := range e.Trace {
		if f := &e.Trace[i]; f.Kind.String() == q.name {
			add(&occurrence{
				by: e.Member, peer: f.Peer, term: f.Term, index: f.Index, rule: f.Rule, texts: textAt(s, e, f.Index),
			})
		}
	}
	for _, m := range e.Sent {
		if q.matches(s, ofMessage(m, m.From)) && event.SentName(m) == q.name {
			n++
		}
	}
	return n
}

func ofKind(e *event.Event) *occurrence {
	n := e.Numbers()
	o := &occurrence{by: e.Member, term: n.Term, index: n.Index}
	if e.Msg != nil {
		o = ofMessage(e.Msg, e.Member)
	}
	messageTexts := o.texts
	o.texts = func(text string) bool {
		return strings.Contains(e.Err, text) || strings.Contains(e.Note.String(), text) ||
			messageTexts != nil && messageTexts(text)
	}
	return o
}

func ofMessage(m *transport.Message, by raft.ID) *occurrence {
	texts := func(text string) bool {
		return slices.ContainsFunc(m.Entries, func(e raft.Entry) bool { return strings.Contains(entryText(&e), text) })
	}
	return &occurrence{by: by, from: m.From, to: m.To, term: m.Term, index: m.Index, kind: m.Type, texts: texts}
}

// textAt returns a matcher for the text of the entry at index in the current log of e's member.
func textAt(s *evalContext, e *event.Event, index raft.Index) func(string) bool {
	return func(text string) bool {
		m := s.view.Member(uint64(e.Member))
		if m == nil || index == 0 {
			return false
		}
		entry, ok := m.Raft.Entry(index)
		return ok && strings.Contains(entryText(&entry), text)
	}
}

// countCommand returns 1 if e is a command that passes the query's filters for at least one member that it affects, and
// 0 otherwise.
func (q *eventQuery) countCommand(s *evalContext, e *event.Event) int {
	c := e.Command()
	x := fault.Change{}
	if len(e.Changes) > 0 {
		x = e.Changes[0]
	}
	by := x.Members
	if len(by) == 0 {
		by = []raft.ID{x.From}
	}
	if c.ClientAction != nil {
		by = []raft.ID{c.ClientAction.Via}
	}
	for _, id := range by {
		o := occurrence{
			by: id, from: x.From, to: x.To,
			texts: func(text string) bool { return strings.Contains(c.Text, text) },
		}
		if len(x.Types) > 0 {
			o.kind = x.Types[0]
		}
		if q.matches(s, &o) {
			return 1
		}
	}
	return 0
}

// matches reports whether o passes every filter. The peer of a Raft trace event matches both from and to.
func (q *eventQuery) matches(s *evalContext, o *occurrence) bool {
	return s.same(q.by, o.by) &&
		(s.same(q.from, o.from) || o.from == 0 && s.same(q.from, o.peer)) &&
		(s.same(q.to, o.to) || o.to == 0 && s.same(q.to, o.peer)) &&
		(q.term == 0 || raft.Term(q.term) == o.term) &&
		(q.index == 0 || raft.Index(q.index) == o.index) &&
		(q.kind == 0 || q.kind == o.kind) &&
		(q.reason == "" || o.rule != nil && strings.Contains(o.rule.ID, q.reason)) &&
		(q.text == "" || o.texts != nil && o.texts(q.text))
}

// same reports whether a member filter matches id. The filter 0 matches every member.
func (s *evalContext) same(filter int, id raft.ID) bool {
	if filter == leaderNode {
		m := s.view.Leader()
		return m != nil && m.ID == id
	}
	return filter == 0 || raft.ID(filter) == id
}
