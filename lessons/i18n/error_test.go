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

// errorSources are the directories whose code returns command errors.
var errorSources = []string{
	"../../cluster/find",
	"../../cluster", "../../cluster/client", "../../cluster/config", "../../cluster/api", "../../cluster/predicate",
	"../../cluster/command", "../../cluster/command/shellwords", "../../cluster/server", "../../cluster/session",
	"../../tui/twin", "../../tui/link", "../../cmd/etcdscope",
	"..",
	"glossary",
}

func TestEveryNounHasText(t *testing.T) {
	used := map[string]bool{}
	for _, dir := range errorSources {
		for _, name := range findInSource(t, dir, `errdefs\.(\w+)`) {
			used[name] = true
		}
	}
	all := findInSource(t, "../../cluster/errdefs", `(\w+ +Noun = "[a-z-]+")`)
	for _, line := range all {
		name, rest, _ := strings.Cut(line, " ")
		if !used[name] {
			t.Errorf("unused noun %s", name)
		}
		checkText(t, name, nouns[strings.Split(rest, `"`)[1]])
	}
	if len(all) != len(nouns) {
		t.Errorf("%d nouns have a text, want %d", len(nouns), len(all))
	}
}

func TestEveryCommandErrorHasText(t *testing.T) {
	used := map[string]bool{}
	for _, dir := range errorSources {
		for _, name := range findInSource(t, dir, `errdefs\.(\w+)`) {
			used[name] = true
		}
	}
	for _, name := range findInSource(t, "../../cluster/errdefs", `Reason: (\w+)`) { // set by its constructors
		used[name] = true
	}
	codes := map[string]bool{}
	for _, line := range findInSource(t, "../../cluster/errdefs", `(\w+ +Reason = "[a-z-]+")`) {
		name, rest, _ := strings.Cut(line, " ")
		code := strings.Split(rest, `"`)[1]
		codes[code] = true
		if !used[name] {
			t.Errorf("unused reason %s", name)
		}
		r := &errdefs.CommandError{
			Reason: errdefs.Reason(code), Member: 2, Client: 3, N: 4, Limit: 5, Text: "max-txn-ops", Detail: "session expired",
			State: api.LockLost.String(), Alternatives: []string{"y"}, Noun: errdefs.Command, Hint: "z",
		}
		checkText(t, code, String{Error(English, r), Error(Chinese, r)})
	}
	checkAllUsed(t, commandErrors, codes)
}

func TestEveryFlagHasText(t *testing.T) {
	names := config.FlagNames()
	for _, name := range names {
		if flagValues[name] == (String{}) {
			t.Errorf("flag %s has no text", name)
		}
	}
	if len(flagValues) != len(names) {
		t.Errorf("%d flags have a text, want %d", len(flagValues), len(names))
	}
}

func TestErrorKeepsSurroundingText(t *testing.T) {
	down := &errdefs.CommandError{Reason: errdefs.MemberNotPaused, Member: 2}
	for _, c := range []struct {
		err  error
		want string
	}{
		{fmt.Errorf("a.txt:3: %w", down), "a.txt:3: n2 没有暂停"},
		{fmt.Errorf("a.txt:3: no such command"), "a.txt:3: no such command"},
		{&errdefs.CommandError{Reason: errdefs.BadNumber, Text: "9", Limit: 7, Column: 5}, "数字 9 无效（第 5 列）：应为 0 到 7 的整数"},
		{&errdefs.CommandError{Reason: errdefs.Missing, Hint: "x", Line: 2, Column: 3}, "缺少参数（第 2 行第 3 列）：请用 x"},
		{errdefs.UnknownName(errdefs.Rule, "a b", []string{"x", "y"}), `没有规则 "a b"：应为 x 或 y`},
		{errors.Join(down, &errdefs.CommandError{Reason: errdefs.MemberNotPaused, Member: 3}), "n2 没有暂停\nn3 没有暂停"},
	} {
		if got := Error(Chinese, c.err); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}
