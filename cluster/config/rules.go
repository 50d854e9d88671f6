package config

import (
	"slices"
	"strings"

	"etcdscope/cluster/config/rule"
	"etcdscope/cluster/errdefs"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/watch"
)

// Names of Raft and lease rules that are also needed outside the packages that implement them.
const (
	RuleMajority              = "majority"
	RulePreVote               = "prevote"
	RuleLogCheck              = "log-check-on-vote"
	RuleCompareLastTerm       = "last-term-first"
	RuleNoop                  = "noop"
	RuleReadIndex             = "read-index"
	RuleReadIndexNewRound     = "read-opens-round"
	RuleLeaderOnlyLeaseExpiry = "lease-only-leader-expires"
)

// Rule is a safety or liveness mechanism that can be disabled to demonstrate its purpose.
type Rule struct {
	Name, Source string
	Safety       bool // whether disabling the rule can violate safety, not only liveness

	Off func(*RuleSet) *bool // returns the rule's field in a RuleSet; nil for rules read through Config.On
}

// RuleSet holds the rule switches of a member's components.
type RuleSet struct {
	Raft  raft.Switches
	Mvcc  mvcc.Rules
	Lease lease.Rules
	Watch watch.Rules
	Wal   wal.Rules
	Auth  auth.Rules
}

// LivenessRules lists the rules without which the cluster may be slow or unavailable but remains correct.
var LivenessRules = []string{
	"backpressure", "backtrack", "checkquorum", "config-on-apply", "forward-proposals", "inflight-limit",
	"keep-catch-up-entries", "keep-log-while-sending", "learner-ready", "learners-do-not-count", "learners-vote",
	"lock-waits-for-predecessor", "lost-election", "no-proposals-in-transfer", "noop", "prevote", "probe-after-reject",
	"random-timeout", "reject-hint", "removed-stays-out", "session-key-has-lease", "snapshot-only-to-active",
	"step-down", "strict-reconfig", "timer-term", "transfer-caught-up", "vote-lease", "watch-requires-leader",
}

// allRules holds the rules declared in this package and in the tags of RuleSet, sorted by name.
var allRules = func() []Rule {
	all := slices.Concat(ServerRules, DiskRules, SnapshotRules, StoreRules, ClientRules, AuthRules)
	for _, r := range rule.All[RuleSet]() {
		all = append(all, Rule{Name: r.Name, Source: r.Source, Off: r.Off})
	}
	for i := range all {
		all[i].Safety = !slices.Contains(LivenessRules, all[i].Name)
	}
	slices.SortFunc(all, func(a, b Rule) int { return strings.Compare(a.Name, b.Name) })
	return all
}()

// Rules returns the rules that Config.Off and the rule command accept, sorted by name.
func Rules() []Rule { return slices.Clone(allRules) }

// RuleNamed returns the rule with the given name. It panics if there is none.
func RuleNamed(name string) *Rule {
	return &allRules[slices.IndexFunc(allRules, func(r Rule) bool { return r.Name == name })]
}

// ValidateRule returns an error if there is no rule with the given name.
func ValidateRule(name string) error {
	if slices.ContainsFunc(allRules, func(r Rule) bool { return r.Name == name }) {
		return nil
	}
	names := make([]string, len(allRules))
	for i, r := range allRules {
		names[i] = r.Name
	}
	return errdefs.UnknownNameWithDocs(errdefs.Rule, name, names, "etcdscope rules")
}

// RuleSet returns the component switches that correspond to c.Off.
func (c *Config) RuleSet() (set RuleSet) {
	for i := range allRules {
		if r := &allRules[i]; r.Off != nil && !c.On(r.Name) {
			*r.Off(&set) = true
		}
	}
	return set
}
