package command

import (
	"slices"

	"etcdscope/cluster"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
)

var (
	ruleSpec = &Spec{
		Name: "rule", Usage: "rule NAME on|off | rule", Example: "rule vote-once off", parse: parseRule,
		slots: []slot{aRuleName, onOrOff}, names: predicate.RuleNames,
	}
	rulesSpec = &Spec{
		Name: "rules", Usage: "rules paper|etcd", Example: "rules paper", parse: parseRules, slots: []slot{aPreset},
	}
)

// Rule enables or disables a rule.
type Rule struct {
	Name string
	Off  bool
}

// parseRule parses a rule name followed by "on" or "off". Without arguments it shows the list of rules.
func parseRule(p *lineParser) *Call {
	if !p.more() {
		return &Call{Action: Help, Name: "rule"}
	}
	name, state := p.take(), p.take()
	if p.err != nil {
		return nil
	}
	switch {
	case !slices.Contains(predicate.RuleNames(), name.Text):
		p.unknown(name, errdefs.Rule, predicate.RuleNames())
	case state.Text != "on" && state.Text != "off":
		p.unknown(state, errdefs.Value, []string{"on", "off"})
	}
	return actionCall(opcode.SetRule, &Rule{name.Text, state.Text == "off"})
}

// Value returns "on" or "off".
func (o *Rule) Value() string {
	if o.Off {
		return "off"
	}
	return "on"
}

// Args implements control.ClusterAction.
func (o *Rule) Args() []string { return []string{o.Name, o.Value()} }

// Check implements cluster.Action.
func (o *Rule) Check(*cluster.Cluster) error { return config.ValidateRule(o.Name) }

// Do implements cluster.Action.
func (o *Rule) Do(w *cluster.Cluster, e *event.Event) { w.SetRule(o.Name, !o.Off, e) }

// Rules enables the rules of a preset and disables all others.
type Rules struct{ Preset string }

// parseRules parses a preset name. Without an argument it shows the list of rules.
func parseRules(p *lineParser) *Call {
	if !p.more() {
		return &Call{Action: Help, Name: "rule"}
	}
	name := p.take()
	if !slices.Contains(config.PresetNames(), name.Text) {
		p.unknown(name, errdefs.Value, config.PresetNames())
	}
	return actionCall(opcode.SetRules, &Rules{name.Text})
}

// Args implements control.ClusterAction.
func (o *Rules) Args() []string { return []string{o.Preset} }

// Check implements cluster.Action.
func (o *Rules) Check(*cluster.Cluster) error {
	_, err := config.Preset(o.Preset)
	return err
}

// Do implements cluster.Action.
func (o *Rules) Do(w *cluster.Cluster, e *event.Event) { w.ApplyPreset(o.Preset, e) }
