package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/opcode"
)

var wipeSpec = &Spec{
	Name: "wipe", Usage: "wipe " + memberList, Example: "wipe n1", parse: onMembers(opcode.Wipe),
	slots: []slot{aMemberOf},
}

// wipe deletes the data directories of stopped members.
var wipe = &memberOp{kind: opcode.Wipe, check: (*cluster.Cluster).CheckWipe, do: (*cluster.Cluster).Wipe}
