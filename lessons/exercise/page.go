package exercise

import (
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// Field is a named value, or a row of a table.
type Field struct {
	Name   string
	Values []string
	Column int // table column of the first value, starting at 0
}

// Block is the member's state or a message.
type Block struct {
	Title  string
	Fields []Field // single values
	Rows   []Field // table rows; the columns are log indexes or members
}

// Page is the current question of a drill as text.
type Page struct {
	Title, Score string
	Blocks       []Block
	Question     string
	Options      []string

	// The following fields are set once the question has been answered.

	Correct    bool
	Verdict    string // states the correct answer
	Rule       string // the rule of Figure 2 that decided, applied to this exercise
	Overlooked string // the usual mistake; empty if the answer was correct
}

// Cites reports whether the rule that decided mentions the field.
func (p *Page) Cites(f Field) bool { return strings.Contains(p.Rule, f.Name) }

// Page returns the current question in the given language.
func (d *Drill) Page(l i18n.Lang) Page {
	e, q := d.Exercise, d.Question()
	args := e.arguments()
	p := Page{
		Title:    i18n.Text("exercise.title").With(l, "n", d.Number, "seed", d.Seed),
		Score:    i18n.Text("exercise.score").With(l, "n", d.Correct, "of", d.Answered),
		Blocks:   append([]Block{e.stateBlock(l)}, e.messageBlocks(l)...),
		Question: i18n.Text("exercise.ask."+q.Field).With(l, args...),
	}
	for _, option := range q.Options {
		if option == stepsDown {
			option = i18n.Text("exercise.steps-down").In(l)
		}
		p.Options = append(p.Options, option)
	}
	given, ok := d.Given()
	if !ok {
		return p
	}
	p.Correct, p.Rule = given == q.Correct, i18n.Text("exercise.rule."+string(q.Case)).With(l, args...)
	p.Verdict = i18n.Text("exercise.correct").With(l, "answer", p.Options[q.Correct])
	if !p.Correct {
		p.Verdict = i18n.Text("exercise.wrong").With(l, "answer", p.Options[q.Correct], "given", p.Options[given])
		p.Overlooked = i18n.Text("exercise.overlooked." + string(q.Case)).In(l)
	}
	return p
}

// arguments returns the values that questions and rules may mention.
func (e *Exercise) arguments() []any {
	s, r := &e.Before, &e.Request
	conflict := r.Index + 1
	for conflict < e.lastNew() && s.termAt(conflict) == e.After.termAt(conflict) {
		conflict++
	}
	return []any{
		"who", memberName(e.Message.From), "term", e.Message.Term, "own", s.CurrentTerm, "voted", memberName(s.VotedFor),
		"index", r.Index, "logterm", r.LogTerm, "have", s.termAt(r.Index), "count", len(r.Entries), "new", e.lastNew(),
		"last", s.lastIndex(), "lastterm", s.termAt(s.lastIndex()), "commit", r.Commit, "old", s.CommitIndex,
		"conflict", conflict, "quorum", e.After.quorumIndex(), "quorumterm", s.termAt(e.After.quorumIndex()),
	}
}

func field(name string, value any) Field { return Field{Name: name, Values: []string{show(value)}} }

func (e *Exercise) stateBlock(l i18n.Lang) Block {
	s, self := &e.Before, e.Message.To
	b := Block{
		Title: i18n.Text("exercise.you."+s.Role.String()).With(l, "who", memberName(self), "n", members),
		Fields: []Field{
			field("currentTerm", s.CurrentTerm), field("votedFor", memberName(s.VotedFor)),
			field("commitIndex", s.CommitIndex), field("lastApplied", s.LastApplied),
		},
	}
	index, log := Field{Name: "index"}, Field{Name: "log[].term"}
	for _, term := range s.Log {
		log.Values = append(log.Values, show(term))
	}
	last := s.lastIndex()
	if e.Topic == Append && len(e.Request.Entries) > 0 { // the request's entries share these columns
		last = max(last, e.lastNew())
	}
	for i := range last {
		index.Values = append(index.Values, show(i+1))
	}
	if b.Rows = []Field{index, log}; e.Topic != Leader {
		return b
	}
	peers, next, match := Field{Name: "follower"}, Field{Name: "nextIndex"}, Field{Name: "matchIndex"}
	for i := range s.NextIndex {
		if id := raft.ID(i + 1); id != self {
			peers.Values = append(peers.Values, memberName(id))
			next.Values = append(next.Values, show(s.NextIndex[i]))
			match.Values = append(match.Values, show(s.MatchIndex[i]))
		}
	}
	b.Rows = append(b.Rows, peers, next, match)
	return b
}

func (e *Exercise) messageBlocks(l i18n.Lang) []Block {
	r, from := &e.Request, memberName(e.Message.From)
	title := i18n.Text("exercise.receive."+string(e.Topic)).With(l, "who", from)
	switch e.Topic {
	case Vote:
		return []Block{{Title: title, Fields: []Field{
			field("term", r.Term), field("candidateId", from), field("lastLogIndex", r.Index), field("lastLogTerm", r.LogTerm),
		}}}
	case Leader:
		return []Block{
			{Title: i18n.Text("exercise.sent").With(l, "who", from), Fields: []Field{
				field("term", r.Term), field("prevLogIndex", r.Index), field("prevLogTerm", r.LogTerm),
				field("len(entries)", len(r.Entries)),
			}},
			{Title: title, Fields: []Field{field("term", e.Message.Term), field("success", e.Success)}},
		}
	}
	entries := Field{Name: "entries[].term", Column: int(r.Index)}
	for _, entry := range r.Entries {
		entries.Values = append(entries.Values, show(entry.Term))
	}
	if len(entries.Values) == 0 {
		entries.Values, entries.Column = []string{i18n.Text("exercise.no-entries").In(l)}, 0
	}
	return []Block{{Title: title, Rows: []Field{entries}, Fields: []Field{
		field("term", r.Term), field("leaderId", from), field("prevLogIndex", r.Index), field("prevLogTerm", r.LogTerm),
		field("leaderCommit", r.Commit),
	}}}
}

// Lines returns the block as sentences, for screen readers and plain mode.
func (b *Block) Lines() []string {
	var values []string
	for _, f := range b.Fields {
		values = append(values, f.Name+" "+f.Values[0])
	}
	lines := []string{b.Title, strings.Join(values, ", ")}
	for _, row := range b.Rows {
		lines = append(lines, row.Name+": "+strings.Join(row.Values, " "))
	}
	return lines
}
