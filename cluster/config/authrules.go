package config

// Names of the authentication rules.
const (
	RuleAuthAtApply    = "auth-at-apply"
	RulePasswordHashed = "password-hashed-first"
)

// AuthRules lists the server's authentication rules.
var AuthRules = []Rule{
	{Name: RuleAuthAtApply, Source: "etcd authApplierV3; issues 14571, 11651"},
	{Name: RulePasswordHashed, Source: "etcd EtcdServer.UserAdd"},
}
