package command

import (
	"slices"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
	"etcdscope/raft/reachable"
)

// sceneSpecs are the commands that reinitialize the simulation.
var sceneSpecs = []*Spec{
	{
		Name:    "scene logs",
		Usage:   "scene logs n1=TERMS n2=TERMS... [commit=N] [term=N] [vote=n2:n1]",
		Example: "scene logs n1=1,1,1,4 n2=1,1,2 n3=1,1 commit=2", parse: parseScene,
		slots: []slot{anything},
	},
}

// SetInitialState restarts the simulation with the given Raft logs, terms and votes. It implements "scene logs".
type SetInitialState struct{ State *control.InitialState }

// sceneParser parses the arguments of "scene logs".
type sceneParser struct {
	*lineParser
	scene *control.InitialState
	given []bool // whether each member's log has been specified
}

// parseScene parses the logs first, because they determine the number of members, and then commit, term and vote.
func parseScene(p *lineParser) *Call {
	s := &sceneParser{lineParser: p, scene: &control.InitialState{}}
	var rest []shellwords.Word
	for first := true; first || p.more(); first = false {
		w := p.take()
		name, text, ok := strings.Cut(w.Text, "=")
		switch {
		case p.err != nil:
		case !ok:
			p.invalid(w, p.spec.Usage)
		case name == "commit" || name == "term" || name == "vote":
			rest = append(rest, w)
		default:
			s.log(w, name, text)
		}
	}
	if i := slices.Index(s.given, false); i >= 0 {
		p.fail(p.peek(), &errdefs.CommandError{Reason: errdefs.Missing, Hint: api.MemberName(raft.ID(i+1)) + "="})
	}
	for _, w := range rest {
		name, text, _ := strings.Cut(w.Text, "=")
		switch name {
		case "commit":
			s.numbers(w, text, s.commit)
		case "term":
			s.numbers(w, text, s.term)
		case "vote":
			s.votes(w, text)
		}
	}
	return actionCall(opcode.SetInitialState, &SetInitialState{s.scene})
}

// member returns the zero-based index of the named member in a cluster whose size is most. If there is no such member,
// it records an error and returns -1.
func (s *sceneParser) member(w shellwords.Word, name string, most int) int {
	known := predicate.MemberNames(most)
	i := slices.Index(known, name)
	if i < 0 {
		s.unknown(shellwords.Word{Text: name, Col: w.Col}, errdefs.Member, known)
	}
	return i
}

// log parses a member's log, such as n1=1,1:y=5,2.
func (s *sceneParser) log(w shellwords.Word, name, text string) {
	i := s.member(w, name, config.MaxNodes)
	if i < 0 {
		return
	}
	for len(s.given) <= i {
		s.given = append(s.given, false)
		s.scene.Members = append(s.scene.Members, reachable.Member{AnyTerm: true, AnyVote: true})
	}
	if s.given[i] {
		s.fail(w, &errdefs.CommandError{Reason: errdefs.Duplicate, Member: raft.ID(i + 1)})
		return
	}
	s.given[i] = true
	if text == "" {
		return
	}
	for j, text := range strings.Split(text, ",") {
		number, value, hasValue := strings.Cut(text, ":")
		term := raft.Term(s.numberIn(w, number, 1, MaxTerm))
		s.scene.Members[i].Log = append(s.scene.Members[i].Log, term)
		if hasValue {
			s.value(w, control.InitialEntry{Term: term, Index: raft.Index(j + 1)}, value)
		}
	}
}

// MaxTerm is the highest term allowed in an initial state.
const MaxTerm = 1_000_000

// value parses an entry's payload, such as y=5 or noop. Entries with the same index and term must have the same payload
// in all logs.
func (s *sceneParser) value(w shellwords.Word, v control.InitialEntry, text string) {
	var ok bool
	if v.Key, v.Value, ok = strings.Cut(text, "="); text == control.Noop {
		v.Key = ""
	} else if !ok || v.Key == "" {
		s.invalid(shellwords.Word{Text: text, Col: w.Col}, "y=5")
		return
	}
	all := &s.scene.Values
	i, found := slices.BinarySearchFunc(*all, v, control.InitialEntry.Compare)
	if !found {
		*all = slices.Insert(*all, i, v)
	} else if (*all)[i] != v {
		s.fail(w, &errdefs.CommandError{Reason: errdefs.ConflictingEntry, N: int64(v.Index), Limit: int64(v.Term)})
	}
}

// numbers parses either a single number that applies to all members, or a per-member list such as n1:3,n2:2. It calls
// set with each member's index, or with index -1 for the single number.
func (s *sceneParser) numbers(w shellwords.Word, text string, set func(i int, n uint64)) {
	for _, text := range strings.Split(text, ",") {
		name, number, single := strings.Cut(text, ":")
		i := -1
		if !single {
			number = name
		} else if i = s.member(w, name, len(s.scene.Members)); i < 0 {
			return
		}
		if n := s.numberIn(w, number, 0, MaxTerm); s.err == nil {
			set(i, uint64(n))
		}
	}
}

func (s *sceneParser) commit(i int, n uint64) {
	if i < 0 {
		s.scene.Members = reachable.WithCommit(s.scene.Members, raft.Index(n))
		return
	}
	s.scene.Members[i].Commit = raft.Index(n)
}

func (s *sceneParser) term(i int, n uint64) {
	for j := range s.scene.Members {
		if m := &s.scene.Members[j]; i < 0 || i == j {
			m.Term, m.AnyTerm = raft.Term(n), false
		}
	}
}

// votes parses a list such as n2:n1,n3:none.
func (s *sceneParser) votes(w shellwords.Word, text string) {
	for _, text := range strings.Split(text, ",") {
		name, vote, ok := strings.Cut(text, ":")
		if !ok {
			s.invalid(shellwords.Word{Text: text, Col: w.Col}, "n2:n1")
			return
		}
		i := s.member(w, name, len(s.scene.Members))
		whom := -1
		if vote != control.NoVote {
			whom = s.member(w, vote, len(s.scene.Members))
		}
		if s.err != nil {
			return
		}
		s.scene.Members[i].Vote, s.scene.Members[i].AnyVote = raft.ID(whom+1), false
	}
}

// Args implements control.ClusterAction.
func (o *SetInitialState) Args() []string {
	words := o.State.Args()
	for i, w := range words {
		if !shellwords.IsPlain(w) {
			words[i] = shellwords.ForceQuote(w)
		}
	}
	return words
}

// Check implements cluster.Action.
func (o *SetInitialState) Check(*cluster.Cluster) error { return cluster.CheckInitialState(o.State) }

// Do implements cluster.Action.
func (o *SetInitialState) Do(w *cluster.Cluster, e *event.Event) { w.Reinitialize(o.State, e) }
