package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/opcode"
)

var alignSpec = &Spec{
	Name: "align", Usage: "align [MEMBER...]", Example: "align n2 n3", parse: onTimers(opcode.Align),
	slots: []slot{aMemberOf},
}

// align makes the election timers of the given members (by default all) expire on the same tick.
var align = &memberOp{kind: opcode.Align, check: (*cluster.Cluster).CheckMembers, do: (*cluster.Cluster).AlignTimers}
