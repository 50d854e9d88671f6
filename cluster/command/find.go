package command

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

// MaxRuns is the largest value of find's --runs flag.
const MaxRuns = 1_000_000

// Query is the argument of find or break.
type Query struct {
	Named    *predicate.Named // the question or preset that the user named, or nil
	Sequence *predicate.Sequence

	// The remaining fields apply only to find.
	FromStart bool // whether to search from event 0 instead of the current position
	Runs      int  // maximum number of runs; 0 means the default
}

// Text returns the name of the condition, or else its source.
func (q *Query) Text() string {
	if q.Named != nil {
		return q.Named.Name
	}
	return q.Sequence.Source
}

// words returns the canonical arguments of the command.
func (q *Query) words() []string {
	words := []string{q.Text()}
	if q.FromStart {
		words = append(words, "--from", "start")
	}
	if q.Runs != 0 {
		words = append(words, "--runs", strconv.Itoa(q.Runs))
	}
	return words
}

// searchSpecs are the commands that look for a situation or wait for one.
var searchSpecs = []*Spec{
	{
		Name: "break", Usage: "break [PRESET] | break PREDICATE [then PREDICATE]...", Example: "break split-vote",
		parse: parseBreak, rawArgs: true, names: predicate.Presets.Names, slots: []slot{aCondition(predicate.Presets)},
	},
	{
		Name: "counterexample", Usage: "counterexample RULE", Example: "counterexample vote-once",
		parse: parseCounterexample, slots: []slot{aRuleName, anything},
	},
	{
		Name: "find", Usage: "find [QUESTION] [flags] | find PREDICATE [then PREDICATE]... [flags]",
		Example: "find stale-read", parse: parseFind, rawArgs: true, names: predicate.Questions.Names,
		slots: []slot{aCondition(predicate.Questions)},
		Flags: []Flag{
			{Name: "from", Value: "now|start", Help: "continue this run (now, the default), or begin again at event 0"},
			{Name: "runs", Value: "N", Help: "give up after this many runs (default 10000)"},
		},
	},
	{
		Name: "invariants", Usage: "invariants", Example: "invariants", parse: action(Invariants),
	},
	{
		Name: "unbreak", Usage: "unbreak N|PRESET|all", Example: "unbreak all", parse: parseUnbreak,
		slots: []slot{oneOf(append(predicate.Presets.Names(), "all")...), anything},
	},
}

// aCondition completes the first word of a condition: a name from the list, or the start of a predicate.
func aCondition(list predicate.NamedList) slot {
	return func(c *completion) []string {
		if names := c.matching(list.Names()); len(names) > 0 {
			return names
		}
		return c.predicate()
	}
}

// condition completes the words after the first of a find or break command.
func (c *completion) condition(spec *Spec) []string {
	switch previous := c.words[len(c.words)-1]; {
	case len(spec.Flags) > 0 && previous == "--from":
		return []string{"now", "start"}
	case previous == "--runs":
		return nil
	case strings.HasPrefix(c.last, "-") || slices.Contains(spec.Names(), c.words[1]):
		return slices.DeleteFunc(spec.flagNames(), func(flag string) bool { return slices.Contains(c.words, flag) })
	}
	return append(c.predicate(), "then")
}

func parseBreak(p *lineParser) *Call {
	c := &Call{Action: Break}
	if source, col := p.lex.Rest(); source != "" {
		c.Query = p.query(source, col, predicate.Presets, errdefs.Preset)
	}
	return c
}

func parseUnbreak(p *lineParser) *Call {
	return &Call{Action: Unbreak, Name: p.identifier(p.take(), func(s string) bool {
		return predicate.IsDigits(s) || predicate.IsName(s)
	})}
}

func parseCounterexample(p *lineParser) *Call {
	w := p.take()
	if !slices.Contains(predicate.RuleNames(), w.Text) && p.err == nil {
		p.fail(w, errdefs.UnknownNameWithDocs(errdefs.Rule, w.Text, predicate.RuleNames(), "help rule"))
	}
	return &Call{Action: Counterexample, Name: w.Text}
}

// The flags of find come before or after the condition, which has its own quoting rules and is not tokenized.
var (
	leadingFlag  = regexp.MustCompile(`^--([a-z-]+)(?:[\s=]+([\w.-]+))?(?:\s+|$)`)
	trailingFlag = regexp.MustCompile(`\s+--([a-z-]+)(?:[\s=]+([\w.-]+))?$`)
)

func parseFind(p *lineParser) *Call {
	source, col := p.lex.Rest()
	if source == "" {
		return &Call{Action: Find}
	}
	var flags Query
	for _, pattern := range []*regexp.Regexp{leadingFlag, trailingFlag} {
		for at := pattern.FindStringSubmatchIndex(source); at != nil; at = pattern.FindStringSubmatchIndex(source) {
			word := func(from, to int) shellwords.Word {
				return shellwords.Word{Text: source[from:to], Col: col + utf8.RuneCountInString(source[:from])}
			}
			if at[4] < 0 {
				at[4], at[5] = at[3], at[3]
			}
			p.findFlag(&flags, word(at[2]-len("--"), at[3]), word(at[4], at[5]))
			if at[0] > 0 {
				source = source[:at[0]]
			} else {
				source, col = source[at[1]:], col+at[1]
			}
		}
	}
	if source == "" {
		p.missing()
		return nil
	}
	q := p.query(source, col, predicate.Questions, errdefs.Question)
	q.FromStart, q.Runs = flags.FromStart, flags.Runs
	return &Call{Action: Find, Query: q}
}

func (p *lineParser) findFlag(q *Query, name, value shellwords.Word) {
	switch {
	case name.Text != "--from" && name.Text != "--runs":
		p.unknown(name, errdefs.Flag, p.spec.flagNames())
	case value.Text == "":
		p.missing()
	case name.Text == "--runs":
		q.Runs = int(p.numberIn(value, value.Text, 1, MaxRuns))
	case value.Text != "now" && value.Text != "start":
		p.invalid(value, "--from now, --from start")
	default:
		q.FromStart = value.Text == "start"
	}
}

// bareWords matches text that can only be meant as a name, because a predicate needs an operator or parentheses.
var bareWords = regexp.MustCompile(`^[\w -]+$`)

// query parses a name from the list or a sequence of predicates, which starts at column col.
func (p *lineParser) query(source string, col int, list predicate.NamedList, what errdefs.Noun) *Query {
	name := strings.ReplaceAll(strings.Join(strings.Fields(source), "-"), "_", "-")
	q := &Query{Named: list.Find(name)}
	if q.Named != nil {
		source = q.Named.Source
	}
	var err *errdefs.CommandError
	switch q.Sequence, err = predicate.CompileSequence(source, commandNames(p.table)); {
	case err == nil:
	case bareWords.MatchString(source):
		p.unknown(shellwords.Word{Text: name, Col: col}, what, list.Names())
	default:
		p.fail(shellwords.Word{Col: err.Column + col - 1}, err)
	}
	return q
}

// ParseQuestion parses the condition of a find command, without flags. A non-nil error is a *errdefs.CommandError.
func ParseQuestion(source string) (*Query, error) {
	p := &lineParser{table: specs}
	p.spec, _ = Lookup("find")
	q := p.query(strings.ReplaceAll(source, "\n", " "), 1, predicate.Questions, errdefs.Question)
	if p.err != nil {
		return nil, p.err
	}
	return q, nil
}
