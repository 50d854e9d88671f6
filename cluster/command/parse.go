package command

import (
	"math"
	"strconv"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

// maxSteps is the most that step, back, tick and tickback take.
const maxSteps = 1_000_000

// Parse reads one line. nodes is the size of the cluster (for members that do not exist); leader resolves the
// word "leader" now (0: there is none, an error). A blank line or a comment (#) is a nil call without error.
// The error is always a *errdefs.CommandError with its column.
func Parse(line string, nodes int, leader uint64) (*Call, error) {
	if strings.HasPrefix(strings.TrimLeftFunc(line, shellwords.IsBlank), "#") {
		return nil, nil
	}
	if len(line) > shellwords.MaxLine {
		return nil, errdefs.AtColumn(shellwords.MaxLine, errdefs.TooLongError(line, shellwords.MaxLine))
	}
	call, err := parse(line, nodes, leader)
	if call != nil && len(call.Text) > shellwords.MaxLine {
		return nil, errdefs.AtColumn(1, errdefs.TooLongError(call.Text, shellwords.MaxLine))
	}
	return call, err
}

// Recorded reads a line of a journal. It may be as long as what a real program has sent.
func Recorded(line string) (*Call, error) { return parse(line, config.MaxNodes, 0) }

func parse(line string, nodes int, leader uint64) (*Call, error) {
	lex, lexErr := shellwords.New(line)
	if lexErr != nil {
		return nil, lexErr
	}
	if lex.AtEnd() {
		return nil, nil
	}
	p := &lineParser{line: line, lex: lex, nodes: max(nodes, 0), leader: raft.ID(leader), table: specs}
	p.again = (*lineParser).call
	call := p.call()
	if p.err != nil {
		return nil, p.err
	}
	return call, nil
}

// lineParser reads the words of one line. The first error sticks: everything after it returns zero values, so
// the functions that read a command need not check after every word.
type lineParser struct {
	line   string
	lex    *shellwords.Reader
	words  []shellwords.Word
	pos    int
	nodes  int
	spare  int // how many more may be named, up to all that a cluster can have
	leader raft.ID
	table  []*Spec // the registry: passed in, because the registry names the functions that read
	spec   *Spec
	err    *errdefs.CommandError

	raw     bool   // behind --, where no word is an option
	program string // of a shell, whose name stands before the command

	again func(*lineParser) *Call // reads a command inside of another one; passed in as the registry is
}

// call reads the whole line.
func (p *lineParser) call() *Call {
	first := p.begin()
	if p.err != nil {
		return nil
	}
	if p.spec = p.command(first); p.spec == nil {
		p.unknown(first, errdefs.Command, names(p.table))
		return nil
	}
	p.lex.Signs = p.spec.Name == "txn"
	if !p.spec.uncut && !(p.spec.Name == "run" && p.untilFollows()) {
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
	}
	return c
}

// read cuts the next word off the line; -w is short for --write-out.
func (p *lineParser) read() (shellwords.Word, bool) {
	w, ok, err := p.lex.Next()
	if p.err = err; !ok {
		return p.lex.Nothing(), false
	}
	p.raw = p.raw || w.Bare && w.Text == "--"
	if form, found := strings.CutPrefix(w.Text, "-w"); found && w.Bare && !p.raw && (form == "" || form[0] == '=') {
		w.Text = "--write-out" + form
	}
	return w, true
}

// command finds the command of one word, or of two such as "member add".
func (p *lineParser) command(first shellwords.Word) *Spec {
	second := under(p.table, first.Text)
	if len(second) == 0 {
		return find(p.table, first.Text)
	}
	w, ok := p.read()
	if !ok {
		p.refuse(w, &errdefs.CommandError{Reason: errdefs.Missing, Hint: first.Text + " " + strings.Join(second, "|")})
		return nil
	}
	s := find(p.table, first.Text+" "+w.Text)
	if s == nil {
		p.unknown(w, errdefs.Command, second)
	}
	return s
}

// untilFollows looks for the word until, behind which a predicate stands that has its own quotes.
func (p *lineParser) untilFollows() bool {
	before := *p.lex
	w, ok, err := p.lex.Next()
	if ok && err == nil && w.Bare && w.Text == "until" {
		return true
	}
	*p.lex = before
	return false
}

// split cuts the rest of the line into words.
func (p *lineParser) split() {
	for w, ok := p.read(); ok; w, ok = p.read() {
		p.words = append(p.words, w)
	}
}

func (p *lineParser) more() bool { return p.err == nil && p.pos < len(p.words) }

// peek is the next word, or a word of nothing at the end of the line.
func (p *lineParser) peek() shellwords.Word {
	if !p.more() {
		return p.lex.Nothing()
	}
	return p.words[p.pos]
}

// take returns the next word; there must be one.
func (p *lineParser) take() shellwords.Word {
	if !p.more() {
		p.missing()
		return p.lex.Nothing()
	}
	w := p.words[p.pos]
	p.pos++
	return w
}

// accept takes the next word if it is text without quotes.
func (p *lineParser) accept(text string) bool {
	if p.more() && p.words[p.pos].Bare && p.words[p.pos].Text == text {
		p.pos++
		return true
	}
	return false
}

// missing complains that the command is not complete here.
func (p *lineParser) missing() {
	p.refuse(p.peek(), &errdefs.CommandError{Reason: errdefs.Missing, Hint: p.spec.Usage})
}

// noMore complains about a word too many.
func (p *lineParser) noMore() {
	if p.more() {
		p.misfit(p.peek(), p.spec.Usage)
	}
}

// misfit complains about a word that cannot stand where it does.
func (p *lineParser) misfit(w shellwords.Word, write string) {
	p.refuse(w, &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: w.Text, Hint: write})
}

// unknown complains about a word that is not in the closed list of its place.
func (p *lineParser) unknown(w shellwords.Word, what errdefs.Noun, valid []string) {
	page := "help"
	if p.spec != nil && p.spec.names != nil {
		page += " " + p.spec.Name
	}
	p.refuse(w, errdefs.NoSuchSeeDocs(what, w.Text, valid, page))
}

// refuse keeps the first refusal, with its place.
func (p *lineParser) refuse(w shellwords.Word, r *errdefs.CommandError) {
	if p.err == nil {
		p.err, r.Column = r, w.Col
	}
}

// number reads a whole number between lo and hi.
func (p *lineParser) number(lo, hi int64) int64 {
	w := p.take()
	return p.numberIn(w, w.Text, lo, hi)
}

func (p *lineParser) numberIn(w shellwords.Word, text string, lo, hi int64) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < lo || n > hi {
		p.refuse(w, &errdefs.CommandError{Reason: errdefs.BadNumber, Text: text, N: lo, Of: hi})
		return 0
	}
	return n
}

// count reads an optional number of times, 1 when it is left out.
func (p *lineParser) count() int {
	if !p.more() {
		return 1
	}
	return int(p.number(1, maxSteps))
}

// name reads the name of a mark or a branch.
func (p *lineParser) name() string { return p.called(p.take(), predicate.IsName) }

// tag reads the name of a request, which predicates name without quotes.
func (p *lineParser) tag() string { return p.called(p.take(), predicate.IsTag) }

func (p *lineParser) called(w shellwords.Word, fits func(string) bool) string {
	if !fits(w.Text) {
		p.refuse(w, &errdefs.CommandError{Reason: errdefs.BadName, Text: w.Text})
	}
	return w.Text
}

// file reads the name of a file or a directory.
func (p *lineParser) file() string {
	w := p.take()
	if w.Text == "" {
		p.misfit(w, p.spec.Usage)
	}
	return w.Text
}

func action(a Action) func(*lineParser) *Call {
	return func(*lineParser) *Call { return &Call{Action: a} }
}

func world(c control.Command) *Call { return &Call{Command: &c} }

func order(kind opcode.Code, o cluster.Action) *Call {
	return world(control.Command{Kind: kind, Action: o})
}

const maxSeed = math.MaxInt64
