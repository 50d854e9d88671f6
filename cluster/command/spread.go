package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/opcode"
)

var spreadSpec = &Spec{
	Name: "spread", Usage: "spread [MEMBER...]", Example: "spread", parse: onTimers(opcode.Spread),
	slots: []slot{aMemberOf},
}

// spread staggers the election timers of the given members (by default all) so that they expire far apart.
var spread = &memberOp{kind: opcode.Spread, check: (*cluster.Cluster).CheckMembers, do: (*cluster.Cluster).SpreadTimers}
