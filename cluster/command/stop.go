package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

var stopSpec = &Spec{
	Name: "stop", Usage: "stop " + memberList, Example: "stop leader", parse: onMembers(opcode.Stop),
	slots: []slot{aMemberOf},
}

// stop shuts members down like SIGTERM. A leader transfers its leadership first.
var stop = &memberOp{
	kind: opcode.Stop,
	do:   (*cluster.Cluster).Stop,
	reject: func(m *state.MemberView) errdefs.Reason {
		switch {
		case m.Stopping:
			return errdefs.MemberStopping
		case m.Up && m.Paused:
			return errdefs.MemberPaused
		}
		return requireUp(m)
	},
}
