package cluster

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
)

// SetRule puts a rule into force or out of it, in every member and in those that start later.
func (c *Cluster) SetRule(name string, on bool, e *event.Event) {
	kind := fault.RuleOn
	off := slices.DeleteFunc(slices.Clone(c.config.Off), func(s string) bool { return s == name })
	if !on {
		kind, off = fault.RuleOff, append(off, name)
		slices.Sort(off)
	}
	e.AddChange(fault.Change{Kind: kind, Rule: name})
	c.setDisabledRules(off)
}

// ApplyPreset puts the rules of a preset into force, and no others.
func (c *Cluster) ApplyPreset(preset string, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.PresetApplied})
	off, _ := config.Preset(preset) // it was looked up before
	c.setDisabledRules(off)
}

// setDisabledRules puts all rules into force but these.
func (c *Cluster) setDisabledRules(off []string) {
	next := *c.config // views hold the old one
	next.Off = off
	c.config, c.clients.Config = &next, &next
	for _, m := range c.members {
		m.SetRules(&next)
	}
}
