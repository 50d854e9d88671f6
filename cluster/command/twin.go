package command

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

// Difference is what distinguishes a twin run (a second simulation that runs alongside for comparison) from the
// original run: one configuration change, one command that only the twin executes, or past commands that it omits.
type Difference struct {
	config.Change
	Command *control.Command // command that only the twin executes, or nil
	Without []uint64         // event IDs of the commands that the twin omits
}

// without is the word that precedes the omitted commands in the arguments of twin.
const without = "without"

// words formats d as the arguments of the twin command.
func (d *Difference) words() []string {
	switch {
	case d == nil:
		return nil
	case d.Command != nil:
		return []string{d.Command.Text}
	case len(d.Without) > 0:
		words := []string{without}
		for _, id := range d.Without {
			words = append(words, "@"+strconv.FormatUint(id, 10))
		}
		return words
	case d.HasName():
		return []string{d.Kind, d.Name, d.Value}
	}
	return []string{d.Kind, d.Value}
}

// parseTwin parses the arguments of twin. The line has not been tokenized yet, because they may be a nested command.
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
	case w.Text == without:
		return p.twinWithout()
	case !slices.Contains(config.ChangeKinds(), w.Text):
		*p.lex = before
		return p.twinCommand(w)
	}
	p.split()
	x, name := config.Change{Kind: w.Text}, shellwords.Word{}
	if x.HasName() {
		name = p.take()
	}
	value := p.take()
	x.Name, x.Value = name.Text, value.Text
	if p.err == nil {
		p.validateChange(x, name, value)
	}
	return &Call{Action: Twin, Difference: &Difference{Change: x}}
}

// twinWithout parses the events of the commands that the twin omits.
func (p *lineParser) twinWithout() *Call {
	p.split()
	d := &Difference{}
	for first := true; first || p.more(); first = false {
		w := p.take()
		number, ok := strings.CutPrefix(w.Text, "@")
		if !ok {
			p.invalid(w, "twin without @EVENT...")
		}
		d.Without = append(d.Without, uint64(p.numberIn(w, number, 1, maxEvent)))
	}
	return &Call{Action: Twin, Difference: d}
}

// validateChange records an error if x is invalid regardless of the current configuration.
func (p *lineParser) validateChange(x config.Change, name, value shellwords.Word) {
	among := func(w shellwords.Word, what errdefs.Noun, valid []string) {
		if !slices.Contains(valid, w.Text) {
			p.unknown(w, what, valid)
		}
	}
	switch x.Kind {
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

// twinCommand parses a simulation command that is issued only to the twin.
func (p *lineParser) twinCommand(first shellwords.Word) *Call {
	inner := &lineParser{line: p.line, lex: p.lex, nodes: p.nodes, leader: p.leader, table: p.table, memory: p.memory}
	c := p.nested(inner)
	if p.err = inner.err; p.err != nil {
		return nil
	}
	if c.Command == nil {
		p.invalid(first, p.spec.Usage)
		return nil
	}
	return &Call{Action: Twin, Difference: &Difference{Command: c.Command}}
}

// twinSlots completes the arguments of twin.
var twinSlots = []slot{oneOf(append(config.ChangeKinds(), without, "off")...), (*completion).changed, onOrOff}

// changed completes the second argument of twin.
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
