package command

import (
	"errors"
	"slices"
	"testing"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

func TestParseConditions(t *testing.T) {
	for _, c := range []struct {
		line, text string
		stages     int
	}{
		{"find split vote", "find split-vote", 1},
		{"find --runs=5 stale_read --from start", "find stale-read --from start --runs 5", 1},
		{"find --from now up(n1) then not up(n1)", "find up(n1) then not up(n1)", 2},
		{`find has_entry(any, "a then b --runs 3")`, `find has_entry(any, "a then b --runs 3")`, 1},
		{"break has_key(n1, then ) then true", "break has_key(n1, then ) then true", 2},
	} {
		call, err := Parse(c.line, 3, 1)
		if err != nil || call.Text != c.text || len(call.Query.Sequence.Stages) != c.stages {
			t.Errorf("%s: got %+v, %v; want %q with %d stages", c.line, call, err, c.text, c.stages)
		}
	}
	for command, list := range map[string]predicate.NamedList{"find ": predicate.Questions, "break ": predicate.Presets} {
		for _, name := range list.Names() {
			if call, err := Parse(command+name, 3, 1); err != nil || call.Query.Named != list.Find(name) {
				t.Errorf("%s%s: got %+v, %v", command, name, call, err)
			}
		}
	}
}

func TestConditionErrors(t *testing.T) {
	for _, c := range []struct {
		line       string
		reason     errdefs.Reason
		column     int
		suggestion string
	}{
		{"find stale-raed", errdefs.Unknown, 6, "stale-read"},
		{"break elektion", errdefs.Unknown, 7, "election"},
		{"find up(n1) then  trem(n1) > 1", errdefs.Unknown, 19, "term"},
		{"find up(n1) then", errdefs.Missing, 17, ""},
		{"find snapshot --form start", errdefs.Unknown, 15, "--from"},
		{"find --from later snapshot", errdefs.InvalidArgument, 13, ""},
		{"find snapshot --runs 0", errdefs.BadNumber, 22, ""},
		{"counterexample vote-onse", errdefs.Unknown, 16, "vote-once"},
	} {
		_, err := Parse(c.line, 3, 1)
		got, ok := errors.AsType[*errdefs.CommandError](err)
		if !ok || got.Reason != c.reason || got.Column != c.column || got.Suggestion != c.suggestion {
			t.Errorf("%s: got %#v, want %s at column %d with %q", c.line, err, c.reason, c.column, c.suggestion)
		}
	}
}

func TestCompleteConditions(t *testing.T) {
	for line, want := range map[string]string{
		"find fig": "figure-8", "find count(elec": "count(elected", "find up(n1) th": "then", "break lease-": "lease-expiry",
		"find snapshot --": "--from", "find snapshot --from s": "start", "break up(n1) then split_": "split_vote(",
	} {
		if got := Complete(line, nil); !slices.Contains(got, want) {
			t.Errorf("%s: got %q, want %q among them", line, got, want)
		}
	}
}
