package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/opcode"
)

var moveLeaderSpec = &Spec{
	Name: "move-leader", Aliases: []string{"transfer"}, Usage: "move-leader MEMBER", Example: "move-leader n2",
	parse: onMembers(opcode.MoveLeader), slots: []slot{aMemberOf},
}

// moveLeader transfers leadership to the given member.
var moveLeader = &memberOp{
	kind: opcode.MoveLeader, check: (*cluster.Cluster).CheckMoveLeader, do: (*cluster.Cluster).MoveLeader,
}
