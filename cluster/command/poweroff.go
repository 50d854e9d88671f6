package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

var poweroffSpec = &Spec{
	Name: "poweroff", Usage: "poweroff " + memberList + " | poweroff all", Example: "poweroff all",
	parse: onMembers(opcode.Poweroff),
	slots: []slot{aMemberOf},
}

// poweroff cuts the power of members: what was not synced is lost, the last write may tear. It may hit a machine whose
// process is gone.
var poweroff = &deed{
	kind: opcode.Poweroff,
	do:   (*cluster.Cluster).PowerOff,
	refuse: func(m *state.MemberView) errdefs.Reason {
		if !m.Up && m.DownReason == state.DownPowerOff {
			return errdefs.MemberDown
		}
		return ""
	},
}
