package command

import (
	"slices"

	"etcdscope/cluster"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

var flagSpec = &Spec{
	Name: "flag", Usage: "flag NAME VALUE", Example: "flag quota-backend-bytes 65536", parse: parseFlag,
	slots: []slot{aFlag, anything},
}

// SetFlag changes the value of an etcd server flag on all members.
type SetFlag struct{ Flag, Value string }

func parseFlag(p *lineParser) *Call {
	name, value := p.take(), p.take()
	if p.err == nil && !slices.Contains(config.FlagNames(), name.Text) {
		p.unknown(name, errdefs.Flag, config.FlagNames())
	}
	return actionCall(opcode.SetFlag, &SetFlag{name.Text, value.Text})
}

// Args implements control.ClusterAction.
func (o *SetFlag) Args() []string { return []string{o.Flag, shellwords.Quote(o.Value)} }

// Check implements cluster.Action.
func (o *SetFlag) Check(w *cluster.Cluster) error { return w.CheckFlag(o.Flag, o.Value) }

// Do implements cluster.Action.
func (o *SetFlag) Do(w *cluster.Cluster, e *event.Event) { w.SetFlag(o.Flag, o.Value, e) }
