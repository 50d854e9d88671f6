package command

import (
	"slices"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

// Difference is the one thing that a twin does otherwise: its configuration, or a command that it alone is given.
type Difference struct {
	config.Change
	Command *control.Command // nil: none
}

// words writes the difference as the command twin has it.
func (d *Difference) words() []string {
	switch {
	case d == nil:
		return nil
	case d.Command != nil:
		return []string{d.Command.Text}
	case d.Named():
		return []string{d.What, d.Name, d.Value}
	}
	return []string{d.What, d.Value}
}

// parseTwin reads what a twin does otherwise. The words are still uncut: a command may follow.
func parseTwin(p *lineParser) *Call {
	if p.lex.AtEnd() {
		return &Call{Action: Twin}
	}
	before := *p.lex
	w, _ := p.read()
	switch {
	case p.err != nil:
		return nil
	case w.Text == "off":
		p.split()
		return &Call{Action: Twin, Name: w.Text}
	case !slices.Contains(config.Changes(), w.Text):
		*p.lex = before
		return p.aloneGiven(w)
	}
	p.split()
	x, name := config.Change{What: w.Text}, shellwords.Word{}
	if x.Named() {
		name = p.take()
	}
	value := p.take()
	x.Name, x.Value = name.Text, value.Text
	if p.err == nil {
		p.possible(x, name, value)
	}
	return &Call{Action: Twin, Other: &Difference{Change: x}}
}

// possible refuses what no configuration has, whatever the present one is.
func (p *lineParser) possible(x config.Change, name, value shellwords.Word) {
	among := func(w shellwords.Word, what errdefs.Noun, valid []string) {
		if !slices.Contains(valid, w.Text) {
			p.unknown(w, what, valid)
		}
	}
	switch x.What {
	case config.ChangeRule:
		among(name, errdefs.Rule, predicate.RuleNames())
		among(value, errdefs.Value, []string{"on", "off"})
	case config.ChangeFlag:
		among(name, errdefs.Flag, config.FlagNames())
	case config.ChangeProfile:
		among(value, errdefs.Profile, config.ProfileNames())
	case config.ChangeNodes:
		p.numberIn(value, value.Text, 1, config.MaxNodes)
	case config.ChangeSeed:
		p.numberIn(value, value.Text, 0, maxSeed)
	}
}

// aloneGiven reads a command of the world that only the twin is given.
func (p *lineParser) aloneGiven(first shellwords.Word) *Call {
	inner := &lineParser{line: p.line, lex: p.lex, nodes: p.nodes, leader: p.leader, table: p.table}
	c := p.again(inner)
	if p.err = inner.err; p.err != nil {
		return nil
	}
	if c.Command == nil {
		p.misfit(first, p.spec.Usage)
		return nil
	}
	return &Call{Action: Twin, Other: &Difference{Command: c.Command}}
}

// twinSlots are what may stand behind twin.
var twinSlots = []slot{oneOf(append(config.Changes(), "off")...), (*completion).changed, onOrOff}

// changed lists what the second word behind twin may be.
func (c *completion) changed() []string {
	switch c.words[1] {
	case config.ChangeRule:
		return predicate.RuleNames()
	case config.ChangeProfile:
		return config.ProfileNames()
	case config.ChangeFlag:
		return config.FlagNames()
	}
	return nil
}
