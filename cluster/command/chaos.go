package command

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/chaos"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/hashing"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

var chaosSpec = &Spec{
	Name: "chaos", Usage: "chaos [KIND...] [--every DURATION] [--lasts DURATION] | chaos off | chaos hold",
	Example: "chaos crash partition --every 500ms", parse: parseChaos, names: chaos.Kinds,
	slots: []slot{oneOf(append(chaos.Kinds(), chaosOff, chaosHold, "--every", "--lasts")...)},
}

// The ways to end chaos.
const (
	chaosOff  = "off"  // removes its faults
	chaosHold = "hold" // leaves them in effect
)

// setChaos is the action that starts, changes or ends chaos.
type setChaos struct {
	chaos.Options
	everyTicks, lastsTicks int     // durations given in ticks
	end                    string  // chaosOff, chaosHold or ""
	table                  []*Spec // the registry, for parsing the generated lines
}

func parseChaos(p *lineParser) *Call {
	o := &setChaos{table: p.table}
	if w := p.peek().Text; w == chaosOff || w == chaosHold {
		o.end = p.take().Text
	}
	for o.end == "" && p.more() {
		switch {
		case p.accept("--every"):
			o.Every, o.everyTicks = p.duration()
		case p.accept("--lasts"):
			o.Lasts, o.lastsTicks = p.duration()
		default:
			o.Kinds = p.kindOf(o.Kinds, chaos.Kinds(), "--every", "--lasts")
		}
	}
	return actionCall(opcode.Chaos, o)
}

// Args implements control.ClusterAction.
func (o *setChaos) Args() []string {
	if o.end != "" {
		return []string{o.end}
	}
	words := slices.Clone(o.Kinds)
	if o.Every != 0 || o.everyTicks != 0 {
		words = append(words, "--every", clock.FormatSpan(o.Every, o.everyTicks))
	}
	if o.Lasts != 0 || o.lastsTicks != 0 {
		words = append(words, "--lasts", clock.FormatSpan(o.Lasts, o.lastsTicks))
	}
	return words
}

// resolve implements tickResolver.
func (o *setChaos) resolve(tick clock.Time) control.ClusterAction {
	r := *o
	r.Every, r.everyTicks = r.Every+clock.Time(r.everyTicks)*tick, 0
	r.Lasts, r.lastsTicks = r.Lasts+clock.Time(r.lastsTicks)*tick, 0
	return &r
}

// Check implements cluster.Action.
func (o *setChaos) Check(c *cluster.Cluster) error {
	return cmp.Or(
		requireRunning(c, cluster.ChaosSlot, o.end != "", "chaos"), cluster.CheckDuration(o.Every),
		cluster.CheckDuration(o.Lasts),
	)
}

// Do implements cluster.Action.
func (o *setChaos) Do(c *cluster.Cluster, e *event.Event) {
	g, _ := c.Generator(cluster.ChaosSlot).(chaosGenerator)
	g.table, g.line = o.table, ""
	switch o.end {
	case chaosHold:
		c.SetGenerator(cluster.ChaosSlot, nil, e)
		return
	case chaosOff:
		g.Stopping = true
	default:
		g.Chaos, g.line = g.With(o.Options, c.PartialView()), strings.Join(append([]string{"chaos"}, o.Args()...), " ")
	}
	c.SetGenerator(cluster.ChaosSlot, g, e)
}

// chaosGenerator adapts chaos to cluster.Generator.
type chaosGenerator struct {
	lineGenerator
	chaos.Chaos
}

// Next implements cluster.Generator.
func (g chaosGenerator) Next(v *state.View) (*control.Command, cluster.Generator, clock.Time) {
	line, next, wait := g.Chaos.Next(v)
	if g.Chaos = next; wait < 0 {
		return g.command(line, v), nil, 0
	}
	return g.command(line, v), g, wait
}

// HashInto implements cluster.Generator.
func (g chaosGenerator) HashInto(h *hashing.Hasher) {
	h.Text(g.line)
	h.Uint(g.Injected)
	h.Uint(uint64(g.Due))
	for _, r := range g.Removals {
		h.Uint(r.Event)
		h.Uint(uint64(r.At))
	}
}
