package i18n

import (
	"testing"

	"etcdscope/lessons/i18n/i18ntest"
)

// TestFirstRulesAreRules holds that the short list has words and names that the long one knows, too.
func TestFirstRulesAreRules(t *testing.T) {
	for i := range FirstRules {
		r := &FirstRules[i]
		if Rule(English, r.Name) == "" {
			t.Errorf("there is no rule %s", r.Name)
		}
		clean(t, r.Name, r.Without)
		i18ntest.CheckSentence(t, r.Without.In(English), r.Without.In(Chinese))
		clean(t, r.Name, r.Press)
	}
}
