package lease

// Rules disables safety rules of the lessor, to demonstrate why they are needed. The zero value enables all rules. Each
// field describes the faulty behavior that it turns on.
type Rules struct {
	// FollowersExpire makes every member, not only the leader, expire leases by its own clock.
	FollowersExpire bool `rule:"lease-only-leader-expires" source:"etcd lessor.isPrimary"`
	// PromoteWithoutExtension stops a new leader from extending leases by an election timeout.
	PromoteWithoutExtension bool `rule:"lease-promote-extends" source:"etcd lessor.Promote"`
	// PromoteToFullTTL makes a new leader ignore checkpoints and restore the full TTL.
	PromoteToFullTTL bool `rule:"lease-checkpoint-kept" source:"etcd issues 13491, 17132"`
	// CheckpointNotSaved keeps lease checkpoints in memory instead of persisting them.
	CheckpointNotSaved bool `rule:"lease-checkpoint-saved" source:"etcd LeaseCheckpointPersist"`
	// UnsortedRevoke makes members delete the keys of a revoked lease in different orders.
	UnsortedRevoke bool `rule:"lease-revoke-sorted" source:"etcd lessor.Revoke"`
}
