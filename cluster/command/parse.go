package command

import (
	"math"
	"strconv"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/budget"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

// maxSteps is the largest count accepted by step, back, tick and tickback.
const maxSteps = 1_000_000

// Parse parses one line. nodes is the cluster size, used to validate member names. leader is the ID that "leader"
// resolves to; if it is 0, using that word is an error. A blank line or a comment (#) yields nil, nil. A non-nil error
// is a *errdefs.CommandError with the column set.
func Parse(line string, nodes int, leader uint64) (*Call, error) {
	return ParseWithin(budget.NewAccount(budget.Line), line, nodes, leader)
}

// ParseWithin is like Parse, but charges memory for the values that the line expands to. All lines of one input should
// share an account.
func ParseWithin(memory *budget.Account, line string, nodes int, leader uint64) (*Call, error) {
	if strings.HasPrefix(strings.TrimLeftFunc(line, shellwords.IsSpace), "#") {
		return nil, nil
	}
	if len(line) > shellwords.MaxLineLen {
		return nil, errdefs.AtColumn(shellwords.MaxLineLen, errdefs.TooLongError(line, shellwords.MaxLineLen))
	}
	call, err := parse(memory, line, nodes, leader)
	if call != nil && len(call.Text) > shellwords.MaxLineLen {
		return nil, errdefs.AtColumn(1, errdefs.TooLongError(call.Text, shellwords.MaxLineLen))
	}
	return call, err
}

// maxCallLen is the maximum length in bytes of a "call" command: the largest request in base64, and its flags.
const maxCallLen = budget.Request/3*4 + 128<<10

// ParseRecorded parses a journal line. It is like ParseWithin, except that a "call" command may be as long as the
// request of an external client that it holds.
func ParseRecorded(memory *budget.Account, line string) (*Call, error) {
	if !strings.HasPrefix(line, callSpec.Name+" ") {
		return ParseWithin(memory, line, config.MaxNodes, 0)
	}
	if len(line) > maxCallLen {
		return nil, errdefs.AtColumn(maxCallLen, errdefs.TooLongError(line, maxCallLen))
	}
	return parse(memory, line, config.MaxNodes, 0)
}

func parse(memory *budget.Account, line string, nodes int, leader uint64) (*Call, error) {
	return parseWith(specs, memory, line, nodes, leader)
}

// parseWith is like parse, but takes the registry as an argument to avoid an initialization cycle.
func parseWith(table []*Spec, memory *budget.Account, line string, nodes int, leader uint64) (*Call, error) {
	lex, lexErr := shellwords.New(line)
	if lexErr != nil {
		return nil, lexErr
	}
	if lex.AtEnd() {
		return nil, nil
	}
	p := &lineParser{line: line, lex: lex, nodes: max(nodes, 0), leader: raft.ID(leader), table: table}
	p.nested, p.memory = (*lineParser).call, memory
	call := p.call()
	if p.err != nil {
		return nil, p.err
	}
	return call, nil
}

// lineParser parses one line. It keeps the first error and returns zero values afterwards, so command parsers need not
// check for an error after every word.
type lineParser struct {
	line   string
	lex    *shellwords.Reader
	words  []shellwords.Word
	pos    int
	nodes  int
	spare  int // number of member IDs beyond the cluster size that are also accepted
	leader raft.ID
	table  []*Spec // the registry, passed in to avoid an initialization cycle
	spec   *Spec
	err    *errdefs.CommandError
	memory *budget.Account // charged before a word is expanded

	raw     bool   // whether "--" has been seen, which ends flag parsing
	program string // "etcdctl" or "etcdutl" if the line starts with it

	nested func(*lineParser) *Call // parses a nested command; also avoids an initialization cycle
}

// call parses the whole line.
func (p *lineParser) call() *Call {
	first := p.begin()
	if p.err != nil {
		return nil
	}
	if p.spec = p.command(first); p.spec == nil {
		p.unknown(first, errdefs.Command, names(p.table))
		return nil
	}
	p.lex.Punctuation = p.spec.Name == "txn"
	if !p.spec.rawArgs && !(p.spec.Name == "run" && p.untilFollows()) {
		p.split()
		p.adapt()
	}
	if p.err != nil {
		return nil
	}
	c := p.spec.parse(p)
	p.noMore()
	if p.err != nil {
		return nil
	}
	c.Spec, c.Text = p.spec, format(p.spec, c)
	if c.Command != nil {
		c.Command.Text = c.Text
		shareRawRequest(c.Command)
	}
	return c
}

// read returns the next token from the lexer, expanding -w to --write-out.
func (p *lineParser) read() (shellwords.Word, bool) {
	w, ok, err := p.lex.Next()
	if p.err = err; !ok {
		return p.lex.EndOfLine(), false
	}
	p.raw = p.raw || w.Unquoted && w.Text == "--"
	if form, found := strings.CutPrefix(w.Text, "-w"); found && w.Unquoted && !p.raw && (form == "" || form[0] == '=') {
		w.Text = "--write-out" + form
	}
	return w, true
}

// command looks up a one-word command, or a two-word command such as "member add".
func (p *lineParser) command(first shellwords.Word) *Spec {
	second := subcommands(p.table, first.Text)
	if len(second) == 0 {
		return find(p.table, first.Text)
	}
	w, ok := p.read()
	if !ok {
		p.fail(w, &errdefs.CommandError{Reason: errdefs.Missing, Hint: first.Text + " " + strings.Join(second, "|")})
		return nil
	}
	s := find(p.table, first.Text+" "+w.Text)
	if s == nil {
		p.unknown(w, errdefs.Command, second)
	}
	return s
}

// untilFollows consumes the keyword "until" if it is next, and reports whether it did. The predicate that follows has
// its own quoting rules and must not be tokenized.
func (p *lineParser) untilFollows() bool {
	before := *p.lex
	w, ok, err := p.lex.Next()
	if ok && err == nil && w.Unquoted && w.Text == "until" {
		return true
	}
	*p.lex = before
	return false
}

// split tokenizes the rest of the line.
func (p *lineParser) split() {
	for w, ok := p.read(); ok; w, ok = p.read() {
		if len(p.words) == shellwords.MaxLineLen { // only a recorded line can be this long
			p.fail(w, errdefs.TooLongError(p.line, shellwords.MaxLineLen))
			return
		}
		p.words = append(p.words, w)
	}
}

// charge reports whether n more bytes may be allocated for the word w, and records an error if not.
func (p *lineParser) charge(w shellwords.Word, n int) bool {
	if err := p.memory.Charge(int64(n)); err != nil {
		p.fail(w, err)
	}
	return p.err == nil
}

func (p *lineParser) more() bool { return p.err == nil && p.pos < len(p.words) }

// peek returns the next word without consuming it, or an empty word at the end of the line.
func (p *lineParser) peek() shellwords.Word {
	if !p.more() {
		return p.lex.EndOfLine()
	}
	return p.words[p.pos]
}

// take consumes the next word. It records an error if there is none.
func (p *lineParser) take() shellwords.Word {
	if !p.more() {
		p.missing()
		return p.lex.EndOfLine()
	}
	w := p.words[p.pos]
	p.pos++
	return w
}

// accept consumes the next word if it is unquoted and equal to text, and reports whether it did.
func (p *lineParser) accept(text string) bool {
	if p.more() && p.words[p.pos].Unquoted && p.words[p.pos].Text == text {
		p.pos++
		return true
	}
	return false
}

// missing records a missing-argument error.
func (p *lineParser) missing() {
	p.fail(p.peek(), &errdefs.CommandError{Reason: errdefs.Missing, Hint: p.spec.Usage})
}

// noMore records an error if any words remain.
func (p *lineParser) noMore() {
	if p.more() {
		p.invalid(p.peek(), p.spec.Usage)
	}
}

// invalid records an error for the word w, which is not valid at its position. The parameter write is the correct usage
// to show to the user.
func (p *lineParser) invalid(w shellwords.Word, write string) {
	p.fail(w, &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: w.Text, Hint: write})
}

// unknown records that w is not one of the valid values.
func (p *lineParser) unknown(w shellwords.Word, what errdefs.Noun, valid []string) {
	page := "help"
	if p.spec != nil && p.spec.names != nil {
		page += " " + p.spec.Name
	}
	p.fail(w, errdefs.UnknownNameWithDocs(what, w.Text, valid, page))
}

// fail records r at the column of w, unless an error has already been recorded.
func (p *lineParser) fail(w shellwords.Word, r *errdefs.CommandError) {
	if p.err == nil {
		p.err, r.Column = r, w.Col
	}
}

// number parses an integer in [lo, hi].
func (p *lineParser) number(lo, hi int64) int64 {
	w := p.take()
	return p.numberIn(w, w.Text, lo, hi)
}

func (p *lineParser) numberIn(w shellwords.Word, text string, lo, hi int64) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < lo || n > hi {
		p.fail(w, &errdefs.CommandError{Reason: errdefs.BadNumber, Text: text, N: lo, Limit: hi})
		return 0
	}
	return n
}

// count parses an optional repeat count, which defaults to 1.
func (p *lineParser) count() int {
	if !p.more() {
		return 1
	}
	return int(p.number(1, maxSteps))
}

// name parses the name of a mark or branch.
func (p *lineParser) name() string { return p.identifier(p.take(), predicate.IsName) }

// tag parses a request tag, which must be usable unquoted in predicates.
func (p *lineParser) tag() string { return p.identifier(p.take(), predicate.IsTag) }

func (p *lineParser) identifier(w shellwords.Word, fits func(string) bool) string {
	if !fits(w.Text) {
		p.fail(w, &errdefs.CommandError{Reason: errdefs.BadName, Text: w.Text})
	}
	return w.Text
}

// file parses a non-empty file or directory name.
func (p *lineParser) file() string {
	w := p.take()
	if w.Text == "" {
		p.invalid(w, p.spec.Usage)
	}
	return w.Text
}

func action(a Action) func(*lineParser) *Call {
	return func(*lineParser) *Call { return &Call{Action: a} }
}

func commandCall(c control.Command) *Call { return &Call{Command: &c} }

func actionCall(kind opcode.Code, o cluster.Action) *Call {
	return commandCall(control.Command{Kind: kind, Action: o})
}

const maxSeed = math.MaxInt64
