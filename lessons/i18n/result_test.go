package i18n

import (
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/reply"
	"etcdscope/raft"
)

func TestEveryResultHasText(t *testing.T) {
	for code := reply.None + 1; code < reply.NumCodes; code++ {
		a := &reply.Result{
			Code: code, Event: 206, At: 400 * clock.Millisecond, Branch: "B", Text: "x", N: 2, Member: 3,
			Request:  reply.Request{First: 1, Last: 2, Command: "put", Key: "a", Via: []raft.ID{1, 3}},
			Snapshot: reply.Snapshot{Hash: 10, Revision: 4, Keys: 1, Size: 2000, Version: "3.7.0"},
			Branches: []reply.Branch{{Name: "branch-A", Commands: 1, Current: true}},

			Breakpoints: []reply.Breakpoint{{ID: 1, Condition: "election", Hits: 2}},
		}
		checkText(t, fmt.Sprint("result ", code), String{Result(English, a), Result(Chinese, a)})
	}
	if nothing := Result(English, &reply.Result{}); nothing != "" {
		t.Errorf("unused message %q", nothing)
	}
}

func TestResult(t *testing.T) {
	here := reply.Result{Event: 206, At: 400 * clock.Millisecond, Branch: "B"}
	with := func(code reply.Code, change func(*reply.Result)) *reply.Result {
		a := here
		a.Code = code
		change(&a)
		return &a
	}
	one := reply.Request{First: 1, Last: 1, Command: "put", Key: "a", Via: []raft.ID{3}}
	for _, c := range []struct {
		a      *reply.Result
		en, zh string
	}{
		{with(reply.Sent, func(a *reply.Result) { a.Request = one }), "op 1: put a → n3", "请求 1：put a → n3"},
		{
			with(reply.Sent, func(a *reply.Result) {
				a.Request = reply.Request{First: 1, Last: 2, Command: "alarm list", Via: []raft.ID{1, 2}}
			}),
			"ops 1 to 2: alarm list → n1 n2", "请求 1 到 2：alarm list → n1 n2",
		},
		{with(reply.Moved, func(*reply.Result) {}), "event 206 at 400.0ms", "事件 206，时刻 400.0ms"},
		{
			with(reply.Undone, func(a *reply.Result) { a.Text = "put {n} 1" }),
			"undone: put {n} 1; branch B, event 206 at 400.0ms", "已撤销：put {n} 1；分支 B，事件 206，时刻 400.0ms",
		},
		{
			with(reply.BranchesListed, func(a *reply.Result) {
				a.Branches = []reply.Branch{{Name: "A", End: 9, Commands: 1}, {Name: "B", Parent: "A", ForkAt: 7, Current: true}}
			}),
			"  A        to event 9 at 0.0ms, 1 command\n* B        to event 0 at 0.0ms, 0 commands, forked from A at event 7",
			"  A        到事件 9（0.0ms）为止，1 条命令\n* B        到事件 0（0.0ms）为止，0 条命令，从 A 的事件 7 分出",
		},
	} {
		if en, zh := Result(English, c.a), Result(Chinese, c.a); en != c.en || zh != c.zh {
			t.Errorf("%q and %q, want %q and %q", en, zh, c.en, c.zh)
		}
	}
	stopped := with(reply.Interrupted, func(a *reply.Result) { a.N = 500 })
	if got := ResultSummary(Chinese, stopped); !strings.HasSuffix(got, "再次执行同一命令可继续") {
		t.Errorf("ResultSummary = %q", got)
	}
}
