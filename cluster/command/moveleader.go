package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/opcode"
)

var moveLeaderSpec = &Spec{
	Name: "move-leader", Aliases: []string{"transfer"}, Usage: "move-leader MEMBER", Example: "move-leader n2",
	parse: onMembers(opcode.MoveLeader), slots: []slot{aMemberOf},
}

// moveLeader lets the leader hand its leadership to another member.
var moveLeader = &deed{
	kind: opcode.MoveLeader, check: (*cluster.Cluster).CheckMoveLeader, do: (*cluster.Cluster).MoveLeader,
}
