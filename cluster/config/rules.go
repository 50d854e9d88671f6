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

// The rules of raft and of leases that others ask for too: the server around them, and who explains a run.
const (
	RuleMajority      = "majority"
	RulePreVote       = "prevote"
	RuleLogCheck      = "log-check-on-vote"
	RuleLastTermFirst = "last-term-first"
	RuleNoop          = "noop"
	RuleReadIndex     = "read-index"
	RuleReadOpens     = "read-opens-round"
	RuleLeaseByLeader = "lease-only-leader-expires"
)

// Rule is a safety or liveness rule of the running code that can be switched off.
type Rule struct {
	Name, Source string
	Safety       bool // without it an acknowledged write may be lost; else only progress suffers

	Off func(*RuleSet) *bool // the field that is true without it; nil: the members look into the configuration
}

// RuleSet is what the parts of a member are told of the rules.
type RuleSet struct {
	Raft  raft.Switches
	Mvcc  mvcc.Rules
	Lease lease.Rules
	Watch watch.Rules
	Wal   wal.Rules
	Auth  auth.Rules
}

// OnlyProgress are the rules without which the cluster is slow or stuck, but never wrong.
var OnlyProgress = []string{
	"backpressure", "backtrack", "checkquorum", "config-on-apply", "forward-proposals", "inflight-limit",
	"keep-catch-up-entries", "keep-log-while-sending", "learner-ready", "learners-do-not-count", "learners-vote",
	"lock-waits-for-predecessor", "lost-election", "no-proposals-in-transfer", "noop", "prevote", "probe-after-reject",
	"random-timeout", "reject-hint", "removed-stays-out", "session-key-has-lease", "snapshot-only-to-active",
	"step-down", "strict-reconfig", "transfer-caught-up", "vote-lease", "watch-requires-leader",
}

// allRules are the switches that act in a cluster: those of the server, and those that have a field in RuleSet.
var allRules = func() []Rule {
	all := slices.Concat(ServerRules, DiskRules, SnapshotRules, StoreRules, ClientRules, AuthRules)
	for _, r := range rule.All[RuleSet]() {
		all = append(all, Rule{Name: r.Name, Source: r.Source, Off: r.Off})
	}
	for i := range all {
		all[i].Safety = !slices.Contains(OnlyProgress, all[i].Name)
	}
	slices.SortFunc(all, func(a, b Rule) int { return strings.Compare(a.Name, b.Name) })
	return all
}()

// Rules lists the rules that Config.Off and the command rule may name, sorted.
func Rules() []Rule { return slices.Clone(allRules) }

// RuleNamed is the rule with a name that is known to exist.
func RuleNamed(name string) *Rule {
	return &allRules[slices.IndexFunc(allRules, func(r Rule) bool { return r.Name == name })]
}

// KnownRule refuses a name that no rule has.
func KnownRule(name string) error {
	if slices.ContainsFunc(allRules, func(r Rule) bool { return r.Name == name }) {
		return nil
	}
	names := make([]string, len(allRules))
	for i, r := range allRules {
		names[i] = r.Name
	}
	return errdefs.NoSuchSeeDocs(errdefs.Rule, name, names, "etcdscope rules")
}

// RuleSet is the configuration's rules as the parts of a member know them.
func (c *Config) RuleSet() (set RuleSet) {
	for i := range allRules {
		if r := &allRules[i]; r.Off != nil && !c.On(r.Name) {
			*r.Off(&set) = true
		}
	}
	return set
}
