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
		"data-dir", "DIR", "start on a copy of this data directory, such as export has written",
		func(r *request, v shellwords.Word) {
			if part[Restart](&r.command).Data = (&attachment.DataDir{Name: v.Text}); v.Text == "" {
				r.misfit(v, r.spec.Usage)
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
		"begin again as a cluster of one, with what this member knows to be committed; all others are removed",
		func(o *Restart) *bool { return &o.Force }),
	field("initial-cluster-state", "new|existing",
		"on an empty disk: new begins with the founders, existing waits for the leader's log; n4 and later have existing",
		func(o *Restart) *string { return &o.State }, among(clusterStates), asIs, oneOf(clusterStates...)),
	field("token", "NAME",
		"--initial-cluster-token: on an empty disk, another one than etcd-cluster founds another cluster",
		func(o *Restart) *string { return &o.Token },
		func(r *request, v shellwords.Word) string { return r.called(v, predicate.IsName) }, asIs, nil),
}

// Restart starts members again from their disks; those that are up are killed first.
type Restart struct {
	Members []raft.ID
	control.StartOptions
}

func parseRestart(p *lineParser) *Call {
	o := &Restart{}
	r := p.flagged(control.Command{Kind: opcode.Restart, Action: o}, 1)
	r.wants(1, p.nodes+1)
	p.spare = len(r.words) // machines that are no members: etcd itself refuses them
	o.Members = r.named()
	return r.call()
}

// Args implements control.Order. Flags write the rest.
func (o *Restart) Args() []string { return memberWords(o.Members) }

// Check implements cluster.Action.
func (o *Restart) Check(w *cluster.Cluster) error {
	_, err := w.CheckStart(o.Members, &o.StartOptions)
	return err
}

// Do implements cluster.Action.
func (o *Restart) Do(w *cluster.Cluster, e *event.Event) {
	able, _ := w.CheckStart(o.Members, &o.StartOptions)
	e.Command().Action = &Restart{able, o.StartOptions} // history knows who started
	w.Start(able, &o.StartOptions, e)
}

// Fit implements Fitting.
func (o *Restart) Fit(had, have int) control.ClusterAction {
	return &Restart{fitMembers(o.Members, had, have), o.StartOptions}
}

// DataDir is the directory on which a command starts members, or nil.
func DataDir(c *control.Command) *attachment.DataDir {
	if o, ok := c.Action.(*Restart); ok {
		return o.Data
	}
	return nil
}

// WithDataDir is a command that starts members, on another directory.
func WithDataDir(c control.Command, data *attachment.DataDir) control.Command {
	o := *c.Action.(*Restart)
	o.Data = data
	c.Action = &o
	return c
}
