package cluster

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
)

// SetRule enables or disables a rule on all members, including those that start later.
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

// ApplyPreset enables exactly the rules of a preset.
func (c *Cluster) ApplyPreset(preset string, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.PresetApplied})
	off, _ := config.Preset(preset) // the caller has validated the name
	c.setDisabledRules(off)
}

// setDisabledRules enables all rules except those in off.
func (c *Cluster) setDisabledRules(off []string) {
	next := *c.config // views share the old config
	next.Off = off
	c.config, c.clients.Config = &next, &next
	for _, m := range c.members {
		m.SetRules(&next)
	}
}
