package plain

import (
	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// rules suggests rules to disable first, and says what fails without each.
func (t *repl) rules() {
	t.say("plain.rules-begin")
	for _, r := range i18n.StarterRules {
		t.say("plain.rule-try", "name", r.Name, "without", r.Consequence[t.lang()])
	}
	t.say("plain.rules-end")
}

// allRules lists the rules that can be switched off.
func (t *repl) allRules(string) {
	for _, r := range config.Rules() {
		t.say("plain.rule-line", "name", r.Name, "says", i18n.Rule(t.lang(), r.Name))
	}
}
