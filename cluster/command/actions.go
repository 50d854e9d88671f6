package command

import (
	"math"
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

// withCount returns a parser for a session action with an optional repeat count.
func withCount(a Action) func(*lineParser) *Call {
	return func(p *lineParser) *Call { return &Call{Action: a, N: p.count()} }
}

// withName returns a parser for a session action that takes a name, which may be omitted if optional is set.
func withName(a Action, optional bool) func(*lineParser) *Call {
	return func(p *lineParser) *Call {
		if optional && !p.more() {
			return &Call{Action: a}
		}
		return &Call{Action: a, Name: p.name()}
	}
}

func onFile(a Action) func(*lineParser) *Call {
	return func(p *lineParser) *Call { return &Call{Action: a, Name: p.file()} }
}

// parseExport parses a member (or "all") and the destination directory.
func parseExport(p *lineParser) *Call {
	w := p.take()
	c := &Call{Action: Export}
	if w.Text != "all" {
		c.N = int(p.memberOf(w, w.Text, "all"))
	}
	c.Name = p.file()
	return c
}

// parseFollow parses an optional request label, which may be any text because it can be a key. "get KEY" selects a
// read.
func parseFollow(p *lineParser) *Call {
	c := &Call{Action: Follow}
	if p.more() {
		c.Name = p.take().Text
	}
	if c.Name == "get" && p.more() {
		c.Name += " " + p.take().Text
	}
	return c
}

// parseServe parses the client port of the first member, or "off".
func parseServe(p *lineParser) *Call {
	c := &Call{Action: Serve}
	if p.accept("off") {
		c.Name = "off"
	} else if p.more() {
		w := p.take()
		c.N = int(p.numberIn(w, w.Text, 1, math.MaxUint16-config.MaxNodes))
	}
	return c
}

// parseRecreate returns a parser for a command that recreates the cluster with a different seed, size or profile.
func parseRecreate(what string) func(*lineParser) *Call {
	return func(p *lineParser) *Call {
		w := p.take()
		x := config.Change{Kind: what, Value: w.Text}
		if p.err == nil {
			p.validateChange(x, shellwords.Word{}, w)
		}
		return &Call{Action: Recreate, Difference: &Difference{Change: x}}
	}
}

func parseHelp(p *lineParser) *Call {
	c := &Call{Action: Help}
	if !p.more() {
		return c
	}
	w := p.take()
	name, known := w.Text, names(p.table)
	if second := subcommands(p.table, name); len(second) > 0 {
		if !p.more() {
			c.Name = name
			return c
		}
		w = p.take()
		name, known = name+" "+w.Text, second
	}
	spec := find(p.table, name)
	if spec == nil {
		p.unknown(w, errdefs.Command, known)
		return c
	}
	c.Name = spec.Name
	return c
}

// parseGlossary joins the remaining words into one term, since glossary terms may contain spaces.
func parseGlossary(p *lineParser) *Call {
	c := &Call{Action: Glossary}
	for p.more() {
		c.Name = strings.TrimSpace(c.Name + " " + p.take().Text)
	}
	return c
}

func parseGoto(p *lineParser) *Call {
	w := p.take()
	c := &Call{Action: Goto, Name: w.Text}
	switch {
	case p.err != nil:
	case strings.HasPrefix(w.Text, "@"):
		c.N = int(p.numberIn(w, w.Text[1:], 0, maxEvent))
		c.Name = "@" + strconv.Itoa(c.N)
	case isTime(w.Text):
		if predicate.IsDigits(w.Text) && (p.accept("ticks") || p.accept("tick")) {
			w.Text += "ticks"
		}
		c.Duration, c.N = p.durationOf(w)
		c.Name = clock.FormatSpan(c.Duration, c.N)
	case !predicate.IsName(w.Text):
		p.invalid(w, "goto start, goto @120, goto 250ms")
	}
	return c
}

// parseRun parses "run DURATION" or "run until ...". In the second form the rest of the line has not been tokenized.
func parseRun(p *lineParser) *Call {
	if len(p.words) == 0 && !p.lex.AtEnd() {
		return p.runUntil()
	}
	at := p.peek()
	c := &Call{Action: RunFor}
	c.Duration, c.N = p.duration()
	p.requireNonZero(at, c)
	return c
}

// runUntil parses "PREDICATE [max DURATION] [anyway]".
func (p *lineParser) runUntil() *Call {
	source, col := p.lex.Rest()
	c := &Call{Action: RunUntil}
	if rest, ok := strings.CutSuffix(source, "anyway"); ok && strings.TrimRightFunc(rest, shellwords.IsSpace) != rest {
		source, c.AllowTimeout = strings.TrimRightFunc(rest, shellwords.IsSpace), true
	}
	end := col + len([]rune(source))
	source, limit := cutMax(source)
	if limit != "" {
		at := end - len([]rune(limit))
		if number, _, _ := strings.Cut(limit, " "); number != limit {
			limit = number + "ticks"
		}
		w := shellwords.Word{Text: limit, Col: at}
		c.Duration, c.N = p.durationOf(w)
		p.requireNonZero(w, c)
	}
	if source == "" && p.err == nil {
		p.missing()
		return c
	}
	c.Until = p.predicate(source, col)
	return c
}

// cutMax removes a trailing "max 60", "--max 2s" or "max 60 ticks" from source. The limit must start with a digit and
// contain no quotes or parentheses, which distinguishes it from the function max(a, b) and from quoted text.
func cutMax(source string) (predicate, limit string) {
	words := strings.FieldsFunc(source, shellwords.IsSpace)
	tail := 2
	if n := len(words); n >= 3 && (words[n-1] == "ticks" || words[n-1] == "tick") {
		tail = 3
	}
	if len(words) < tail {
		return source, ""
	}
	last := words[len(words)-tail:]
	if last[0] != "max" && last[0] != "--max" || !isTime(last[1]) || strings.ContainsAny(last[1], "\"'`()") {
		return source, ""
	}
	i := strings.LastIndex(source, last[0])
	return strings.TrimRightFunc(source[:i], shellwords.IsSpace), strings.Join(last[1:], " ")
}

func (p *lineParser) requireNonZero(w shellwords.Word, c *Call) {
	if p.err == nil && c.Duration == 0 && c.N == 0 {
		p.noDuration(w)
	}
}
