package command

import (
	"etcdscope/cluster/control"
	"etcdscope/raft"
)

// Resizable is implemented by actions whose member lists depend on the cluster size. Resize returns the equivalent
// action when the size changes from had to have.
type Resizable interface {
	Resize(had, have int) control.ClusterAction
}

// Resize adapts a command for a cluster of had members to one of have members. A command that named all members still
// names all members.
func Resize(c control.Command, had, have int) control.Command {
	if c.ClientAction != nil {
		request := *c.ClientAction
		request.Endpoints, c.ClientAction = resizeMembers(request.Endpoints, had, have), &request
	}
	if o, ok := c.Action.(Resizable); ok {
		c.Action = o.Resize(had, have)
	}
	c.Text = Text(&c)
	return c
}

func resizeMembers(ids []raft.ID, had, have int) []raft.ID {
	if len(ids) == had && had > 1 {
		return allMembers(have)
	}
	return ids
}
