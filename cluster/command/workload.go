package command

import (
	"slices"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/hashing"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/cluster/workload"
)

var workloadSpec = &Spec{
	Name: "workload", Usage: "workload [KIND...] [--rate N] [--clients N] | workload off",
	Example: "workload writes watches --rate 100", parse: parseWorkload, names: workload.Kinds,
	slots: []slot{oneOf(append(workload.Kinds(), "off", "--rate", "--clients")...)},
}

// setWorkload is the action that starts, changes or stops the workload.
type setWorkload struct {
	workload.Options
	off   bool
	table []*Spec // the registry, for parsing the generated lines
}

func parseWorkload(p *lineParser) *Call {
	o := &setWorkload{off: p.accept("off"), table: p.table}
	for !o.off && p.more() {
		switch {
		case p.accept("--rate"):
			o.Rate = int(p.number(1, workload.MaxRate))
		case p.accept("--clients"):
			o.Clients = int(p.number(1, workload.MaxClients))
		default:
			o.Kinds = p.kindOf(o.Kinds, workload.Kinds(), "--rate", "--clients")
		}
	}
	return actionCall(opcode.Workload, o)
}

// kindOf parses one of the known kinds and adds it to chosen. The flags are only offered as alternatives in an error.
func (p *lineParser) kindOf(chosen, known []string, flags ...string) []string {
	w := p.take()
	switch {
	case !slices.Contains(known, w.Text):
		p.unknown(w, errdefs.Value, slices.Concat(known, flags))
	case !slices.Contains(chosen, w.Text):
		chosen = append(chosen, w.Text)
	}
	return chosen
}

// Args implements control.ClusterAction.
func (o *setWorkload) Args() []string {
	if o.off {
		return []string{"off"}
	}
	words := slices.Clone(o.Kinds)
	if o.Rate != 0 {
		words = append(words, "--rate", decimal(o.Rate))
	}
	if o.Clients != 0 {
		words = append(words, "--clients", decimal(o.Clients))
	}
	return words
}

// Check implements cluster.Action.
func (o *setWorkload) Check(c *cluster.Cluster) error {
	return requireRunning(c, cluster.WorkloadSlot, o.off, "workload")
}

// requireRunning returns an error if a command that stops a generator finds none running.
func requireRunning(c *cluster.Cluster, slot cluster.GeneratorSlot, stops bool, name string) error {
	if g := c.Generator(slot); stops && (g == nil || g.Running() == "") {
		return &errdefs.CommandError{Reason: errdefs.NotRunning, Text: name}
	}
	return nil
}

// Do implements cluster.Action.
func (o *setWorkload) Do(c *cluster.Cluster, e *event.Event) {
	g, _ := c.Generator(cluster.WorkloadSlot).(workloadGenerator)
	if g.table, g.line = o.table, ""; o.off {
		g.Stopping = true
	} else {
		g.Workload, g.line = g.With(o.Options), strings.Join(append([]string{"workload"}, o.Args()...), " ")
	}
	c.SetGenerator(cluster.WorkloadSlot, g, e)
}

// lineGenerator is the part that the implementations of cluster.Generator share.
type lineGenerator struct {
	line  string
	table []*Spec
}

// Running implements cluster.Generator.
func (g lineGenerator) Running() string { return g.line }

// command parses a generated line. It returns nil if the line is empty.
func (g lineGenerator) command(line string, v *state.View) *control.Command {
	call, err := parseWith(g.table, nil, line, len(v.Members), v.LeaderID())
	if err != nil || call == nil {
		return nil
	}
	return call.Command
}

// workloadGenerator adapts a workload to cluster.Generator.
type workloadGenerator struct {
	lineGenerator
	workload.Workload
}

// Next implements cluster.Generator.
func (g workloadGenerator) Next(v *state.View) (*control.Command, cluster.Generator, clock.Time) {
	line, next, wait := g.Workload.Next(v)
	if g.Workload = next; wait < 0 {
		return g.command(line, v), nil, 0
	}
	return g.command(line, v), g, wait
}

// HashInto implements cluster.Generator.
func (g workloadGenerator) HashInto(h *hashing.Hasher) {
	h.Text(g.line)
	h.Uint(g.Sent)
	h.Uint(uint64(g.Compacted))
}
