package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/opcode"
)

var spreadSpec = &Spec{
	Name: "spread", Usage: "spread [MEMBER...]", Example: "spread", parse: onTimers(opcode.Spread),
	slots: []slot{aMemberOf},
}

// spread lets election timers run out far apart: of its members, or of all if it names none.
var spread = &deed{kind: opcode.Spread, check: (*cluster.Cluster).CheckMembers, do: (*cluster.Cluster).SpreadTimers}
