package searchtext

import (
	"testing"

	"etcdscope/cluster/invariant"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/i18ntest"
)

func TestEveryNameHasText(t *testing.T) {
	for _, c := range []struct {
		names []string
		texts map[string]i18n.String
	}{{predicate.Questions.Names(), questions}, {predicate.Presets.Names(), presets}} {
		if len(c.names) != len(c.texts) {
			t.Errorf("there are %d texts for the names %q", len(c.texts), c.names)
		}
		for _, name := range c.names {
			if c.texts[name].Empty() {
				t.Errorf("%s has no text", name)
				continue
			}
			i18ntest.CheckSentence(t, c.texts[name][i18n.English], c.texts[name][i18n.Chinese])
		}
	}
}

func TestInvariantsAreListedUnderTheirStandardNames(t *testing.T) {
	all := Invariants(i18n.English, []invariant.Violation{{Name: "log_matching", Event: 7}, {Name: "log_matching"}})
	if len(all) != len(titles) {
		t.Errorf("there are %d titles for %d invariants", len(titles), len(all))
	}
	for _, s := range all {
		if s.Title == "" || s.Statement == "" || (s.Violation != nil) != (s.Name == "log_matching") {
			t.Errorf("got %+v", s)
		}
	}
	if s := all[2]; s.Title != "Log Matching" || s.Violation.Event != 7 {
		t.Errorf("got %+v in third place, want Log Matching with its first violation", s)
	}
}
