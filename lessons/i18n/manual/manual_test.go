package manual

import (
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/command"
	"etcdscope/lessons/i18n"
)

func TestEveryCommandHasText(t *testing.T) {
	var names []string
	for _, s := range command.Specs() {
		names = append(names, strings.ReplaceAll(s.Name, " ", "-"))
		if help := Help(s); help[i18n.English] == "" || help[i18n.Chinese] == "" {
			t.Errorf("command %s has no help", s.Name)
		}
	}
	for _, name := range i18n.Keys("command.*") {
		if !slices.Contains(names, name) {
			t.Errorf("command.%s is not a command", name)
		}
	}
}

func TestExplain(t *testing.T) {
	for name, want := range map[string]string{
		"crash": "别名：kill\n示例：crash leader", "member": "  member add", "": "time\n  back",
	} {
		if got := Explain(i18n.Chinese, name); !strings.Contains(got, want) {
			t.Errorf("the help of %q has no %q:\n%s", name, want, got)
		}
	}
}
