package auth

// Rules disables safety rules of the auth store, to demonstrate why they are needed. The zero value enables all rules.
// Each field describes the faulty behavior that it turns on.
type Rules struct {
	// StalePermCache skips refreshing the permission cache after a snapshot is applied.
	StalePermCache bool `rule:"auth-cache-renewed" source:"etcd authStore.Recover; issues 14571, 11651"`
}
