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

// poweroff simulates a power loss: unsynced data is lost and the last write may be torn. It also applies to a member
// whose process has already crashed.
var poweroff = &memberOp{
	kind: opcode.Poweroff,
	do:   (*cluster.Cluster).PowerOff,
	reject: func(m *state.MemberView) errdefs.Reason {
		if !m.Up && m.DownReason == state.DownPowerOff {
			return errdefs.MemberDown
		}
		return ""
	},
}
