package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/attachment"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

var restartSpec = &Spec{
	Name: "restart", Aliases: []string{"start"}, Usage: "restart " + memberList + " [flags]", Example: "restart all",
	parse: parseRestart, slots: []slot{aMemberOf}, Flags: restartFlags,
}

// clusterStates are the values of --initial-cluster-state.
var clusterStates = []string{control.ClusterStateExisting, control.ClusterStateNew}

var restartFlags = []Flag{
	{
		"data-dir", "DIR", "start from a copy of this data directory, such as one written by export",
		func(r *request, v shellwords.Word) {
			if part[Restart](&r.command).Data = (&attachment.DataDir{Name: v.Text}); v.Text == "" {
				r.invalid(v, r.spec.Usage)
			}
		},
		func(c *command) string {
			if data := DataDir(c); data != nil {
				return shellwords.Quote(data.Name)
			}
			return ""
		}, nil,
	},
	toggle("force-new-cluster",
		"form a one-member cluster from this member's committed entries, removing all other members",
		func(o *Restart) *bool { return &o.Force }),
	field("initial-cluster-state", "new|existing",
		"on an empty disk: new bootstraps a cluster, existing joins one (the default for added members)",
		func(o *Restart) *string { return &o.State }, among(clusterStates), asIs, oneOf(clusterStates...)),
	field("token", "NAME",
		"--initial-cluster-token (default etcd-cluster); on an empty disk, another token bootstraps another cluster",
		func(o *Restart) *string { return &o.Token },
		func(r *request, v shellwords.Word) string { return r.identifier(v, predicate.IsName) }, asIs, nil),
}

// Restart starts members from their data directories. Members that are running are killed first.
type Restart struct {
	Members []raft.ID
	control.StartOptions
}

func parseRestart(p *lineParser) *Call {
	o := &Restart{}
	r := p.flagged(control.Command{Kind: opcode.Restart, Action: o}, 1)
	r.arity(1, p.nodes+1)
	p.spare = len(r.words) // non-members may be started; the server rejects them, as etcd does
	o.Members = r.named()
	return r.call()
}

// Args implements control.ClusterAction. The start options are formatted as flags.
func (o *Restart) Args() []string { return memberWords(o.Members) }

// Check implements cluster.Action.
func (o *Restart) Check(w *cluster.Cluster) error {
	_, err := w.CheckStart(o.Members, &o.StartOptions)
	return err
}

// Do implements cluster.Action.
func (o *Restart) Do(w *cluster.Cluster, e *event.Event) {
	eligible, _ := w.CheckStart(o.Members, &o.StartOptions)
	e.Command().Action = &Restart{eligible, o.StartOptions} // record only the members that actually start
	w.Start(eligible, &o.StartOptions, e)
}

// Resize implements Resizable.
func (o *Restart) Resize(had, have int) control.ClusterAction {
	return &Restart{resizeMembers(o.Members, had, have), o.StartOptions}
}

// DataDir returns the --data-dir of a restart command, or nil if c has none.
func DataDir(c *control.Command) *attachment.DataDir {
	if o, ok := c.Action.(*Restart); ok {
		return o.Data
	}
	return nil
}

// WithDataDir returns a copy of c with its data directory replaced. c must be a restart command.
func WithDataDir(c control.Command, data *attachment.DataDir) control.Command {
	o := *c.Action.(*Restart)
	o.Data = data
	c.Action = &o
	return c
}
