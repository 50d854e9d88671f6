package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/opcode"
)

var isolateSpec = &Spec{
	Name: "isolate", Usage: "isolate " + memberList, Example: "isolate leader", parse: onMembers(opcode.Isolate),
	slots: []slot{aMemberOf},
}

// isolate cuts all links to and from the given members.
var isolate = &memberOp{kind: opcode.Isolate, check: (*cluster.Cluster).CheckMembers, do: (*cluster.Cluster).Isolate}
