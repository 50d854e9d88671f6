package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

var campaignSpec = &Spec{
	Name: "campaign", Usage: "campaign " + memberList, Example: "campaign n2", parse: onMembers(opcode.Campaign),
	slots: []slot{aMemberOf},
}

// campaign makes the election timers of members expire immediately.
var campaign = &memberOp{
	kind: opcode.Campaign,
	do:   (*cluster.Cluster).Campaign,
	reject: func(m *state.MemberView) errdefs.Reason {
		switch {
		case m.InitialCheck:
			return errdefs.MemberInInitialCheck
		case m.Up && m.Paused:
			return errdefs.MemberPaused
		}
		return requireUp(m)
	},
}
