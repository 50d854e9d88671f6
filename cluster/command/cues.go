package command

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/predicate"
)

// Limits on the arguments of presentation commands.
const (
	maxAnswers = 9   // one per digit key
	maxWait    = 600 // seconds
	MaxRepeat  = 1000
)

// cueSpecs are the presentation commands. They do not affect the simulation.
var cueSpecs = []*Spec{
	{
		Name: "ask", Usage: `ask "QUESTION" ["CHINESE"] [ANSWER ANSWER...]`, Example: `ask "Who leads next?" n1 n2 "nobody"`,
		parse: parseAsk,
	},
	{
		Name: "expect", Usage: "expect PREDICATE", Example: "expect size(leaders()) == 1", parse: parseExpect, rawArgs: true,
	},
	{
		Name: "note", Usage: `note "TEXT" ["CHINESE"]`, Example: `note "Wait for a guess."`, parse: parseNote,
	},
	{
		Name: "repeat", Usage: "repeat N COMMAND; COMMAND...", Example: "repeat 3 put x 1; run 100ms",
		parse: parseRepeat, rawArgs: true,
	},
	{
		Name: "show", Usage: "show " + strings.Join(cue.Screens(), "|"), Example: "show member", parse: parseShow,
		slots: []slot{oneOf(cue.Screens()...)},
	},
	{
		Name: "wait", Usage: "wait SECONDS", Example: "wait 2.5", parse: parseWait, slots: []slot{anything},
	},
}

// IsCue reports whether c is a presentation command, which does not advance or change the simulation.
func (c *Call) IsCue() bool {
	switch c.Action {
	case Mark, Note, Ask, Show, Wait, Slower, Faster, Expect:
		return true
	}
	return false
}

// message parses a text and, if it is English, an optional Chinese translation. The texts carry no language tag, so a
// translation is recognized by its script.
func (p *lineParser) message() (s locale.String) {
	text := p.take().Text
	first := locale.Detect(text)
	s[first] = text
	if first == locale.English && p.more() && locale.Detect(p.peek().Text) == locale.Chinese {
		s[locale.Chinese] = p.take().Text
	}
	return s
}

// finalMessage parses a message that ends the line. If the quotes were omitted, the error suggests the quoted form.
func (p *lineParser) finalMessage() locale.String {
	first := p.pos
	w := p.message()
	if p.more() && p.words[first].Unquoted {
		var text []string
		for _, w := range p.words[first:] {
			text = append(text, w.Text)
		}
		p.invalid(p.peek(), shellwords.ForceQuote(strings.Join(text, " ")))
	}
	return w
}

// parseMark parses an optional name and an optional caption.
func parseMark(p *lineParser) *Call {
	c := &Call{Action: Mark}
	if p.more() {
		c.Name = p.name()
	}
	if p.more() {
		c.Message = p.finalMessage()
	}
	return c
}

// paced returns a parser for a command with two meanings. Without arguments, the command is the playback speed action
// a. With arguments, it is parsed by the function about.
func paced(a Action, about func(*lineParser) *Call) func(*lineParser) *Call {
	return func(p *lineParser) *Call {
		if !p.more() {
			return &Call{Action: a}
		}
		return about(p)
	}
}

func parseNote(p *lineParser) *Call { return &Call{Action: Note, Message: p.finalMessage()} }

func parseAsk(p *lineParser) *Call {
	c := &Call{Action: Ask, Message: p.message()}
	for p.more() {
		w := p.take()
		c.Answers = append(c.Answers, locale.Split(w.Text))
		if len(c.Answers) > maxAnswers {
			p.fail(w, &errdefs.CommandError{Reason: errdefs.TooManyArguments, Text: w.Text, Hint: p.spec.Usage})
		}
	}
	if len(c.Answers) == 1 {
		p.missing()
	}
	return c
}

func parseShow(p *lineParser) *Call {
	w := p.take()
	if !cue.IsScreen(w.Text) && p.err == nil {
		p.unknown(w, errdefs.Pane, cue.Screens())
	}
	return &Call{Action: Show, Name: w.Text}
}

// parseWait parses a duration. A bare number means seconds rather than ticks, because this is the viewer's real time.
func parseWait(p *lineParser) *Call {
	w := p.take()
	if clock.IsDecimal(w.Text) {
		w.Text += "s"
	}
	c := &Call{Action: Wait}
	var ticks int
	if c.Duration, ticks = p.durationOf(w); ticks > 0 || c.Duration > maxWait*clock.Second {
		p.fail(w, &errdefs.CommandError{Reason: errdefs.BadNumber, Text: w.Text, N: 0, Limit: maxWait})
	}
	return c
}

// parseExpect parses the rest of the line as a predicate, which has its own quoting rules.
func parseExpect(p *lineParser) *Call {
	source, col := p.lex.Rest()
	if source == "" {
		p.missing()
		return nil
	}
	return &Call{Action: Expect, Until: p.predicate(source, col)}
}

func (p *lineParser) predicate(source string, col int) *predicate.Predicate {
	compiled, err := predicate.Compile(source, commandNames(p.table))
	if err != nil {
		p.fail(shellwords.Word{Col: err.Column + col - 1}, err)
	}
	return compiled
}

// parseRepeat parses a count and a list of commands. The commands are validated here but kept as text, because "leader"
// must be resolved again on every iteration.
func parseRepeat(p *lineParser) *Call {
	w, _ := p.read()
	if w.Text == "" || p.lex.AtEnd() {
		p.missing()
		return nil
	}
	c := &Call{Action: Repeat, N: int(p.numberIn(w, w.Text, 1, MaxRepeat))}
	for _, piece := range p.lex.SplitCommands() {
		lex, err := shellwords.New(piece.Text)
		inner := &lineParser{line: piece.Text, lex: lex, nodes: p.nodes, leader: max(p.leader, 1), table: p.table}
		inner.memory = p.memory
		inner.nested = p.nested
		if err == nil && !lex.AtEnd() {
			if call := p.nested(inner); call != nil && slices.Contains(unrepeatable(), call.Action) {
				p.invalid(piece, p.spec.Usage)
			}
			err = inner.err
		}
		if err != nil {
			p.fail(shellwords.Word{Col: piece.Col + err.Column - 1}, err)
		}
		c.Lines = append(c.Lines, piece.Text)
	}
	if len(c.Lines) == 0 {
		p.missing()
	}
	return c
}

// unrepeatable returns the actions that are not allowed inside a repeat command: repeat itself, the actions that
// identify a unique position in a script, and those that a session cannot execute.
func unrepeatable() []Action { return []Action{Repeat, Mark, Note, Ask, Find, Counterexample} }

// cueWords formats the arguments of mark, note and ask.
func cueWords(c *Call) []string {
	var out []string
	if c.Name != "" {
		out = append(out, c.Name)
	}
	for _, text := range c.Message {
		if text != "" {
			out = append(out, shellwords.ForceQuote(text))
		}
	}
	for _, a := range c.Answers {
		out = append(out, shellwords.Quote(a.Joined()))
	}
	return out
}
