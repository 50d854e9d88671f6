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

// The limits of what a line asks of those who watch.
const (
	maxAnswers = 9   // one for each key
	maxWait    = 600 // seconds
	MaxRepeat  = 1000
)

// cueSpecs are for whoever shows a run to others. The world does not know them.
var cueSpecs = []*Spec{
	{
		Name: "ask", Usage: `ask "QUESTION" ["CHINESE"] [ANSWER ANSWER...]`, Example: `ask "Who leads next?" n1 n2 "nobody"`,
		parse: parseAsk,
	},
	{
		Name: "expect", Usage: "expect PREDICATE", Example: "expect size(leaders()) == 1", parse: parseExpect, uncut: true,
	},
	{
		Name: "note", Usage: `note "TEXT" ["CHINESE"]`, Example: `note "Wait for a guess."`, parse: parseNote,
	},
	{
		Name: "repeat", Usage: "repeat N COMMAND; COMMAND...", Example: "repeat 3 put x 1; run 100ms",
		parse: parseRepeat, uncut: true,
	},
	{
		Name: "show", Usage: "show " + strings.Join(cue.Screens(), "|"), Example: "show member", parse: parseShow,
		slots: []slot{oneOf(cue.Screens()...)},
	},
	{
		Name: "wait", Usage: "wait SECONDS", Example: "wait 2.5", parse: parseWait, slots: []slot{anything},
	},
}

// Cue says whether a call is only for those who watch: it moves nothing.
func (c *Call) Cue() bool {
	switch c.Action {
	case Mark, Note, Ask, Show, Wait, Slower, Faster, Expect:
		return true
	}
	return false
}

// said parses a text and, if it is English, an optional Chinese translation. The texts carry no language tag, so a
// translation is recognized by its script.
func (p *lineParser) said() (s locale.String) {
	text := p.take().Text
	first := locale.Detect(text)
	s[first] = text
	if first == locale.English && p.more() && locale.Detect(p.peek().Text) == locale.Chinese {
		s[locale.Chinese] = p.take().Text
	}
	return s
}

// saidLast reads a text that ends the line. Whoever forgot the quotes sees where they belong.
func (p *lineParser) saidLast() locale.String {
	first := p.pos
	w := p.said()
	if p.more() && p.words[first].Bare {
		var text []string
		for _, w := range p.words[first:] {
			text = append(text, w.Text)
		}
		p.misfit(p.peek(), shellwords.Quoted(strings.Join(text, " ")))
	}
	return w
}

// parseMark reads a name and a caption, which may both be missing.
func parseMark(p *lineParser) *Call {
	c := &Call{Action: Mark}
	if p.more() {
		c.Name = p.name()
	}
	if p.more() {
		c.Words = p.saidLast()
	}
	return c
}

// paced reads a command that alone is about the pace of what is shown.
func paced(a Action, about func(*lineParser) *Call) func(*lineParser) *Call {
	return func(p *lineParser) *Call {
		if !p.more() {
			return &Call{Action: a}
		}
		return about(p)
	}
}

func parseNote(p *lineParser) *Call { return &Call{Action: Note, Words: p.saidLast()} }

func parseAsk(p *lineParser) *Call {
	c := &Call{Action: Ask, Words: p.said()}
	for p.more() {
		w := p.take()
		c.Answers = append(c.Answers, locale.Split(w.Text))
		if len(c.Answers) > maxAnswers {
			p.refuse(w, &errdefs.CommandError{Reason: errdefs.TooManyArguments, Text: w.Text, Hint: p.spec.Usage})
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

// parseWait reads seconds: whoever watches knows no ticks.
func parseWait(p *lineParser) *Call {
	w := p.take()
	if clock.IsDecimal(w.Text) {
		w.Text += "s"
	}
	c := &Call{Action: Wait}
	var ticks int
	if c.For, ticks = p.durationOf(w); ticks > 0 || c.For > maxWait*clock.Second {
		p.refuse(w, &errdefs.CommandError{Reason: errdefs.BadNumber, Text: w.Text, N: 0, Of: maxWait})
	}
	return c
}

// parseExpect reads a predicate, which has its own quotes.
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
		p.refuse(shellwords.Word{Col: err.Column + col - 1}, err)
	}
	return compiled
}

// parseRepeat reads how often, and the lines. They are read again each time: who leads changes.
func parseRepeat(p *lineParser) *Call {
	w, _ := p.read()
	if w.Text == "" || p.lex.AtEnd() {
		p.missing()
		return nil
	}
	c := &Call{Action: Repeat, N: int(p.numberIn(w, w.Text, 1, MaxRepeat))}
	for _, piece := range p.lex.Pieces() {
		lex, err := shellwords.New(piece.Text)
		inner := &lineParser{line: piece.Text, lex: lex, nodes: p.nodes, leader: max(p.leader, 1), table: p.table}
		inner.again = p.again
		if err == nil && !lex.AtEnd() {
			if call := p.again(inner); call != nil && slices.Contains(onlyOnce(), call.Action) {
				p.misfit(piece, p.spec.Usage)
			}
			err = inner.err
		}
		if err != nil {
			p.refuse(shellwords.Word{Col: piece.Col + err.Column - 1}, err)
		}
		c.Lines = append(c.Lines, piece.Text)
	}
	if len(c.Lines) == 0 {
		p.missing()
	}
	return c
}

// onlyOnce lists what cannot be repeated: a stop has one place in a script.
func onlyOnce() []Action { return []Action{Repeat, Mark, Note, Ask} }

// cueWords writes what a line says to people.
func cueWords(c *Call) []string {
	var out []string
	if c.Name != "" {
		out = append(out, c.Name)
	}
	for _, text := range c.Words {
		if text != "" {
			out = append(out, shellwords.Quoted(text))
		}
	}
	for _, a := range c.Answers {
		out = append(out, shellwords.Quote(a.Joined()))
	}
	return out
}
