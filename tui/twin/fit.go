package twin

import (
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
)

// fit adapts c to the right side, which may have a different number of members.
func (t *Twin) fit(c control.Command) control.Command {
	if t.change.Kind != config.ChangeNodes {
		return c
	}
	return command.Resize(c, t.base.Nodes, t.right.Config().Nodes)
}
