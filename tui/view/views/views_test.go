package views

import (
	"slices"
	"testing"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/i18n"
)

// TestRegistry checks that commands can name every view, and that each has its labels in every language.
func TestRegistry(t *testing.T) {
	var names []string
	for _, v := range All() {
		names = append(names, v.Name())
		for _, key := range []string{"view." + v.Name() + ".tab", "view-summary." + v.Name()} {
			for _, l := range i18n.Langs() {
				if i18n.Text(key)[l] == "" {
					t.Errorf("message %s is missing in %s", key, l.Tag())
				}
			}
		}
	}
	if !slices.Equal(names, cue.Views()) {
		t.Errorf("the views are %v, but commands know %v", names, cue.Views())
	}
	for _, alias := range cue.AllScreens() {
		if !slices.Contains(names, cue.ViewOf(alias)) {
			t.Errorf("%s stands for %s, which is not a view", alias, cue.ViewOf(alias))
		}
	}
}
