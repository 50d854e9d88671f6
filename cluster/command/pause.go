package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

var pauseSpec = &Spec{
	Name: "pause", Usage: "pause " + memberList, Example: "pause n3", parse: onMembers(opcode.Pause),
	slots: []slot{aMemberOf},
}

// pause suspends members like SIGSTOP. Their clocks keep running.
var pause = &memberOp{
	kind: opcode.Pause,
	do:   (*cluster.Cluster).Pause,
	reject: func(m *state.MemberView) errdefs.Reason {
		if m.Up && m.Paused {
			return errdefs.MemberAlreadyPaused
		}
		return requireUp(m)
	},
}
