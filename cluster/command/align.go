package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/opcode"
)

var alignSpec = &Spec{
	Name: "align", Usage: "align [MEMBER...]", Example: "align n2 n3", parse: onTimers(opcode.Align),
	slots: []slot{aMemberOf},
}

// align lets election timers run out in the same tick: of its members, or of all if it names none.
var align = &deed{kind: opcode.Align, check: (*cluster.Cluster).CheckMembers, do: (*cluster.Cluster).AlignTimers}
