package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

var renameClientSpec = &Spec{
	Name: "client rename", Usage: "client rename cN [NAME]", Example: "client rename c2 web-1", parse: parseRename,
	slots: []slot{aClient, anything},
}

// RenameClient sets the name under which a client is shown. The empty name restores the default.
type RenameClient struct {
	Client int
	Name   string
}

func parseRename(p *lineParser) *Call {
	o := &RenameClient{Client: p.client(p.take())}
	if p.more() {
		o.Name = p.displayName(p.take())
	}
	return actionCall(opcode.RenameClient, o)
}

// displayName parses the name of a client.
func (p *lineParser) displayName(w shellwords.Word) string {
	switch {
	case len(w.Text) > api.MaxNameLen:
		p.fail(w, errdefs.TooLongError(w.Text, api.MaxNameLen))
	case w.Text != api.CleanName(w.Text):
		p.invalid(w, api.CleanName(w.Text))
	}
	return w.Text
}

// Args implements control.ClusterAction.
func (o *RenameClient) Args() []string {
	if o.Name == "" {
		return []string{clientName(o.Client)}
	}
	return []string{clientName(o.Client), shellwords.Quote(o.Name)}
}

// Check implements cluster.Action.
func (o *RenameClient) Check(w *cluster.Cluster) error { return w.Clients().CheckRename(o.Client) }

// Do implements cluster.Action.
func (o *RenameClient) Do(w *cluster.Cluster, _ *event.Event) { w.Clients().Rename(o.Client, o.Name) }
