package twin

import (
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
)

// fit is a command as the right side can be given it, which may have more or fewer members.
func (t *Twin) fit(c control.Command) control.Command {
	if t.change.Kind != config.ChangeNodes {
		return c
	}
	return command.Resize(c, t.base.Nodes, t.right.Config().Nodes)
}
