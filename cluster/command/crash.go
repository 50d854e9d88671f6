package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
)

var crashSpec = &Spec{
	Name: "crash", Aliases: []string{"kill"}, Usage: "crash " + memberList, Example: "crash leader",
	parse: onMembers(opcode.Crash),
	slots: []slot{aMemberOf},
}

// crash kills members like kill -9. Their memory is lost, but data written to files survives.
var crash = &memberOp{
	kind: opcode.Crash,
	do:   (*cluster.Cluster).Kill,
	reject: func(m *state.MemberView) errdefs.Reason {
		if m.DownReason == state.DownRestoring {
			return ""
		}
		return requireUp(m)
	},
}
