package command

import (
	"etcdscope/cluster/control"
	"etcdscope/raft"
)

// Resizable is implemented by actions whose member lists depend on the cluster size. Given the old size (had) and the
// new size (have), Resize returns the equivalent action for the resized cluster.
type Resizable interface {
	Resize(had, have int) control.ClusterAction
}

// Resize adapts a command to a change of cluster size, where had is the old size and have the new one. A command that
// named all members still names all members.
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
