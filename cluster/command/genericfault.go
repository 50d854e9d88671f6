package command

import (
	"cmp"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// genericFaultSpecs returns a command for each generic fault with the given target.
func genericFaultSpecs(target fault.Target) (list []*Spec) {
	for _, t := range fault.Types() {
		if t.IsGeneric() && t.Target == target {
			list = append(list, genericFaultSpec(t))
		}
	}
	return list
}

// genericFaultSpec derives the syntax of a generic fault's command from its type.
func genericFaultSpec(t *fault.Type) *Spec {
	arg := "N"
	switch t.Unit {
	case fault.Duration:
		arg = "DURATION"
	case fault.Percent:
		arg = "PERCENT%"
	}
	s := &Spec{
		Name: t.Name, Usage: t.Name + " " + memberList + " " + arg, Example: t.Example,
		parse: func(p *lineParser) *Call { return parseGenericFault(p, t) }, slots: []slot{aMemberOf, anything},
	}
	if t.Target == fault.OnLink {
		s.Usage, s.slots = t.Name+" A B "+arg+" | "+t.Name+" A->B "+arg, []slot{anEnd}
	}
	return s
}

// genericFault is the action that injects or clears a generic fault.
type genericFault struct {
	typ     *fault.Type
	members []raft.ID
	links   transport.LinkSelector
	arg     int64
	ticks   int // duration in ticks, until resolve converts it into arg
}

func parseGenericFault(p *lineParser, t *fault.Type) *Call {
	f := &genericFault{typ: t}
	if t.Target == fault.OnLink {
		f.links = p.links(false)
	} else {
		f.members = p.firstMembers()
	}
	switch t.Unit {
	case fault.Duration:
		d, ticks := p.duration()
		f.arg, f.ticks = int64(d), ticks
	case fault.Percent:
		w := p.take()
		f.arg = p.numberIn(w, strings.TrimSuffix(w.Text, "%"), 0, 100)
	default:
		f.arg = p.number(0, maxOffset)
	}
	return actionCall(t.Opcode, f)
}

// Args implements control.ClusterAction.
func (f *genericFault) Args() []string {
	arg := f.typ.Unit.Format(f.arg)
	if f.typ.Unit == fault.Duration {
		arg = clock.FormatSpan(clock.Time(f.arg), f.ticks)
	}
	if f.typ.Target == fault.OnLink {
		return []string{linkWords(f.links), arg}
	}
	return append(memberWords(f.members), arg)
}

// Check implements cluster.Action.
func (f *genericFault) Check(c *cluster.Cluster) error {
	err := cmp.Or(c.CheckMembers(f.members), c.CheckLinks(f.links))
	if err == nil && f.typ.Unit == fault.Duration {
		return cluster.CheckDuration(clock.Time(f.arg))
	}
	return err
}

// Do implements cluster.Action.
func (f *genericFault) Do(c *cluster.Cluster, e *event.Event) {
	if f.typ.Target == fault.OnLink {
		c.SetLinkFault(f.typ, f.links, f.arg, e)
		return
	}
	c.SetMemberFault(f.typ, f.members, f.arg, e)
}

// Resize implements Resizable.
func (f *genericFault) Resize(had, have int) control.ClusterAction {
	fitted := *f
	fitted.members = resizeMembers(f.members, had, have)
	return &fitted
}

// resolve implements tickResolver.
func (f *genericFault) resolve(tick clock.Time) control.ClusterAction {
	resolved := *f
	resolved.arg, resolved.ticks = f.arg+int64(f.ticks)*int64(tick), 0
	return &resolved
}
