package i18n

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
)

// refusing are the folders whose code refuses.
var refusing = []string{
	"../../cluster", "../../cluster/client", "../../cluster/config", "../../cluster/api", "../../cluster/predicate",
	"../../cluster/command", "../../cluster/command/shellwords", "../../cluster/server", "../../cluster/session",
	"../../tui/twin", "../../tui/link", "../../cmd/etcdscope",
	"..",
	"glossary",
}

// TestEveryThingHasItsWords names whatever a word should have named.
func TestEveryThingHasItsWords(t *testing.T) {
	used := map[string]bool{}
	for _, folder := range refusing {
		for _, name := range inSource(t, folder, `errdefs\.(\w+)`) {
			used[name] = true
		}
	}
	all := inSource(t, "../../cluster/errdefs", `(\w+ +Noun = "[a-z-]+")`)
	for _, line := range all {
		name, rest, _ := strings.Cut(line, " ")
		if !used[name] {
			t.Errorf("nothing looks for a %s", name)
		}
		clean(t, name, things[strings.Split(rest, `"`)[1]])
	}
	if len(all) != len(things) {
		t.Errorf("%d things have words, and there are %d", len(things), len(all))
	}
}

// TestEveryRefusalHasItsWords tells each reason for which a command is refused.
func TestEveryRefusalHasItsWords(t *testing.T) {
	used := map[string]bool{}
	for _, folder := range refusing {
		for _, name := range inSource(t, folder, `errdefs\.(\w+)`) {
			used[name] = true
		}
	}
	for _, name := range inSource(t, "../../cluster/errdefs", `Reason: (\w+)`) { // what its functions refuse
		used[name] = true
	}
	codes := map[string]bool{}
	for _, line := range inSource(t, "../../cluster/errdefs", `(\w+ +Reason = "[a-z-]+")`) {
		name, rest, _ := strings.Cut(line, " ")
		code := strings.Split(rest, `"`)[1]
		codes[code] = true
		if !used[name] {
			t.Errorf("nothing is refused as %s", name)
		}
		r := &errdefs.CommandError{
			Reason: errdefs.Reason(code), Member: 2, Client: 3, N: 4, Of: 5, Text: "max-txn-ops", Detail: "session expired",
			State: api.LockLost.String(), Known: []string{"y"}, Noun: errdefs.Command, Hint: "z",
		}
		clean(t, code, String{Error(English, r), Error(Chinese, r)})
	}
	stale(t, refusals, codes)
}

// TestEveryFlagHasItsWords says of each flag what it takes.
func TestEveryFlagHasItsWords(t *testing.T) {
	names := config.FlagNames()
	for _, name := range names {
		if flags[name] == (String{}) {
			t.Errorf("nothing says what %s takes", name)
		}
	}
	if len(flags) != len(names) {
		t.Errorf("%d flags have words, and there are %d", len(flags), len(names))
	}
}

// TestRefusalKeepsWhatIsAround wants the place of a mistake in a script, and other errors as they are.
func TestRefusalKeepsWhatIsAround(t *testing.T) {
	down := &errdefs.CommandError{Reason: errdefs.MemberNotPaused, Member: 2}
	for _, c := range []struct {
		err  error
		want string
	}{
		{fmt.Errorf("a.txt:3: %w", down), "a.txt:3: n2 没有暂停"},
		{fmt.Errorf("a.txt:3: no such command"), "a.txt:3: no such command"},
		{&errdefs.CommandError{Reason: errdefs.BadNumber, Text: "9", Of: 7, Column: 5}, "数字 9 无效（第 5 列）：应为 0 到 7 的整数"},
		{&errdefs.CommandError{Reason: errdefs.Missing, Hint: "x", Line: 2, Column: 3}, "缺少参数（第 2 行第 3 列）：请用 x"},
		{errdefs.NoSuch(errdefs.Rule, "a b", []string{"x", "y"}), `没有规则 "a b"：应为 x 或 y`},
		{errors.Join(down, &errdefs.CommandError{Reason: errdefs.MemberNotPaused, Member: 3}), "n2 没有暂停\nn3 没有暂停"},
	} {
		if got := Error(Chinese, c.err); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}
