package config

// Names of the server rules.
const (
	RuleStrictReconfig      = "strict-reconfig"
	RuleLearnerReady        = "learner-ready"
	RuleRejectRemovedMember = "removed-stays-out"
	RuleRejectWipedMember   = "wiped-stays-out"
	RuleClusterID           = "cluster-id"

	RuleMemberListLinearizable = "member-list-linearizable"
	RuleWatchRequiresLeader    = "watch-requires-leader"
)

// ServerRules lists the rules of the server layer around Raft and the store.
var ServerRules = []Rule{
	{Name: RuleStrictReconfig, Source: "etcd --strict-reconfig-check"},
	{Name: RuleLearnerReady, Source: "etcd readyPercentThreshold"},
	{Name: RuleRejectRemovedMember, Source: "etcd rafthttp, 410 Gone"},
	{Name: RuleRejectWipedMember, Source: "etcd isMemberBootstrapped; raft issue 349"},
	{Name: RuleClusterID, Source: "etcd rafthttp, 412 Precondition Failed"},
	{Name: RuleMemberListLinearizable, Source: "etcd MemberListRequest.linearizable"},
	{Name: RuleWatchRequiresLeader, Source: "etcd v3rpc monitorLeader; clientv3.WithRequireLeader"},
}
