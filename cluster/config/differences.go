package config

import "slices"

// notInEtcd lists the simulator's rules that etcd does not follow. etcd applies entries while it persists them, writes
// the commit index last, and leaves lock fencing to applications.
var notInEtcd = []string{"apply-after-fsync", RuleLockFencing, "wal-commit-before-config"}

// EnabledInEtcd reports whether etcd, started with the flags in c, follows the rule.
func (c *Config) EnabledInEtcd(rule string) bool {
	if rule == "lease-checkpoint-kept" || rule == "lease-checkpoint-saved" {
		return c.Flags.LeaseCheckpoint
	}
	return !slices.Contains(notInEtcd, rule)
}

// DisabledEtcdRules returns the disabled rules that etcd follows.
func (c *Config) DisabledEtcdRules() (rules []string) {
	for _, rule := range c.Off {
		if c.EnabledInEtcd(rule) {
			rules = append(rules, rule)
		}
	}
	return rules
}

// HasShortElectionTimeout reports whether the minimum election timeout is shorter than etcd's default.
func (c *Config) HasShortElectionTimeout() bool {
	etcd, _ := profileTiming(ProfileEtcd)
	return c.Timing.Ticks(c.Timing.ElectionMin) < etcd.Ticks(etcd.ElectionMin)
}
