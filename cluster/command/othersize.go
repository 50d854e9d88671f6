package command

import (
	"etcdscope/cluster/control"
	"etcdscope/raft"
)

// Fitting is a command that means others where there are more or fewer members.
type Fitting interface {
	Fit(had, have int) control.ClusterAction
}

// Fit is a command for another number of members: who meant everybody means everybody there too.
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
