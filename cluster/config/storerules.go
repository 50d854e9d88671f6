package config

// Names of the store rules.
const (
	RuleAckAfterApply         = "ack-after-apply"
	RuleApplyInOrder          = "apply-in-order"
	RuleDeterministic         = "apply-deterministic"
	RuleBackpressure          = "backpressure"
	RuleConsistentIndex       = "consistent-index"
	RuleQuotaAlarm            = "quota-by-alarm"
	RuleTxnChecks             = "txn-check-phase"
	RuleReadAfterApply        = "read-after-apply"
	RuleReplayLog             = "replay-log"
	RuleLeaderOnlyLeaseRevoke = "lease-revoke-by-leader"

	RuleIndexInTransaction = "consistent-index-in-transaction" // implemented in package mvcc
)

// StoreRules lists the rules for applying entries to the store and reading from it.
var StoreRules = []Rule{
	{Name: RuleAckAfterApply, Source: "etcd applyWait"},
	{Name: RuleDeterministic, Source: "etcd EtcdServer.LeaseGrant"},
	{Name: RuleApplyInOrder, Source: "Raft §5.3; etcd applyAll"},
	{Name: RuleBackpressure, Source: "etcd maxGapBetweenApplyAndCommitIndex"},
	{Name: RuleConsistentIndex, Source: "etcd consistent_index; issue 13766"},
	{Name: RuleQuotaAlarm, Source: "etcd quotaApplierV3"},
	{Name: RuleReadAfterApply, Source: "etcd linearizableReadLoop; Raft thesis §6.4"},
	{Name: RuleReplayLog, Source: "etcd WAL replay"},
	{Name: RuleTxnChecks, Source: "etcd txn.go checkTxn; issue 18667"},
	{Name: RuleLeaderOnlyLeaseRevoke, Source: "etcd ensureLeadership; issue 15247"},
}
