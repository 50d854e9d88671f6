package command

import (
	"etcdscope/cluster/control"
	"etcdscope/raft"
)

// Resizable is implemented by actions whose member lists depend on the cluster size. Resize returns the equivalent
// action when the size changes from had to have.
type Fitting interface {
	Fit(had, have int) control.ClusterAction
}

// Resize adapts a command for a cluster of had members to one of have members. A command that named all members still
// names all members.
func Fit(c control.Command, had, have int) control.Command {
	if c.ClientAction != nil {
		ask := *c.ClientAction
		ask.Endpoints, c.ClientAction = fitMembers(ask.Endpoints, had, have), &ask
	}
	if o, ok := c.Action.(Fitting); ok {
		c.Action = o.Fit(had, have)
	}
	c.Text = Text(&c)
	return c
}

func fitMembers(ids []raft.ID, had, have int) []raft.ID {
	if len(ids) == had && had > 1 {
		return everyone(have)
	}
	return ids
}
