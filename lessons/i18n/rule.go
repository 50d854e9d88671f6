package i18n

// rules are the rules of the running code by name, each in one sentence.
var rules = Texts("rule.*")

// sameRules are rules that one package calls one thing and another package another, or that one can switch off under
// its own name.
var sameRules = map[string]string{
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

// Rule says a rule in one sentence. What a package of the engine does not know is "".
func Rule(l Lang, id string) string {
	if same, ok := sameRules[id]; ok {
		id = same
	}
	return rules[id][l]
}

// FirstRule is a rule for learners who have never switched one off: without it something breaks within a minute, for
// all to see.
type FirstRule struct {
	Name    string
	Without String // what breaks
	Press   String // how to see it
}

// FirstRules are those to begin with, the plainest in front.
var FirstRules = firstRules()

func firstRules() (all []FirstRule) {
	for _, name := range Keys("first-rule.*.press") {
		all = append(all, FirstRule{name, Text("first-rule." + name), Text("first-rule." + name + ".press")})
	}
	return all
}
