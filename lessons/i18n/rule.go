package i18n

// rules is indexed by rule ID.
var rules = Texts("rule.*")

// ruleAliases maps alternative names of rules to the names under which the catalog has their text. A rule's name in the
// configuration may differ from its ID in trace events.
var ruleAliases = map[string]string{
	"answer-after-apply":            "ack-after-apply",
	"campaign-needs-applied-config": "config-unapplied",
	"checkquorum":                   "check-quorum",
	"commit-current-term-only":      "commit-own-term-only",
	"forward-proposals":             "forward-to-leader",
	"ignore-old-snapshot":           "snapshot-old",
	"no-proposals-in-transfer":      "transfer-refuses",
	"noop":                          "leader-noop",
	"one-pending-change":            "config-pending",
	"own-ack-after-fsync":           "match-own-durable",
	"persist-before-promise":        "durable-first",
	"prev-check":                    "log-matching",
	"prevote":                       "pre-vote-first",
	"read-after-own-commit":         "read-waits",
	"read-index":                    "read-round",
	"snapshot-keeps-suffix":         "snapshot-matches",
}

// Rule states a rule in one sentence. It returns "" for an unknown ID.
func Rule(l Lang, id string) string {
	if same, ok := ruleAliases[id]; ok {
		id = same
	}
	return rules[id][l]
}

// StarterRule is a rule that suits a first experiment: its counterexample is short and easy to follow.
type StarterRule struct {
	Name        string
	Consequence String // what fails without the rule
}

// StarterRules lists the rules to try first, starting with the simplest.
var StarterRules = starterRules()

func starterRules() (all []StarterRule) {
	for _, name := range Keys("first-rule.*") {
		all = append(all, StarterRule{name, Text("first-rule." + name)})
	}
	return all
}
