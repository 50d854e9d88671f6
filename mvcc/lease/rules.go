package lease

// Rules disables safety rules of the lessor, to demonstrate why they are needed. The zero value enables all rules. Each
// field describes the faulty behavior that it turns on.
type Rules struct {
	// every member expires leases by its own clock
	FollowersExpire bool `rule:"lease-only-leader-expires" source:"etcd lessor.isPrimary"`
	// a new leader does not extend leases by an election timeout
	PromoteWithoutExtension bool `rule:"lease-promote-extends" source:"etcd lessor.Promote"`
	// a new leader ignores checkpoints and restores the full TTL
	PromoteToFullTTL bool `rule:"lease-checkpoint-kept" source:"etcd issues 13491, 17132"`
	// checkpoints are not persisted
	CheckpointNotSaved bool `rule:"lease-checkpoint-saved" source:"etcd LeaseCheckpointPersist"`
	// members delete the keys of a revoked lease in different orders
	UnsortedRevoke bool `rule:"lease-revoke-sorted" source:"etcd lessor.Revoke"`
}
