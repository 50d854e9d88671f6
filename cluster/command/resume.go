package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

var resumeSpec = &Spec{
	Name: "resume", Usage: "resume " + memberList, Example: "resume n3", parse: onMembers(opcode.Resume),
	slots: []slot{aMemberOf},
}

// resume continues paused members like SIGCONT.
var resume = &memberOp{
	kind: opcode.Resume,
	do:   (*cluster.Cluster).Resume,
	reject: func(m *state.MemberView) errdefs.Reason {
		if m.Up && !m.Paused {
			return errdefs.MemberNotPaused
		}
		return requireUp(m)
	},
}
