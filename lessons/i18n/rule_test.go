package i18n

import (
	"testing"

	"etcdscope/lessons/i18n/i18ntest"
)

func TestStarterRules(t *testing.T) {
	for i := range StarterRules {
		r := &StarterRules[i]
		if Rule(English, r.Name) == "" {
			t.Errorf("there is no rule %s", r.Name)
		}
		checkText(t, r.Name, r.Consequence)
		i18ntest.CheckSentence(t, r.Consequence.In(English), r.Consequence.In(Chinese))
	}
}
