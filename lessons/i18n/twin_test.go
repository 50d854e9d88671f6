package i18n

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n/i18ntest"
	"etcdscope/raft"
)

func TestEveryDivergenceHasText(t *testing.T) {
	value := explain.Value{Key: "a", Value: "1"}
	for kind := range explain.Kind(explain.NumKinds) {
		if divergences[kind] == (String{}) {
			continue
		}
		for _, right := range []bool{false, true} {
			for _, other := range []raft.ID{raft.None, 3} {
				p := &explain.Divergence{Kind: kind, Member: 2, Value: value, InSecondRun: right, Peer: other}
				c := &explain.Comparison{Divergence: *p}
				i18ntest.CheckSentence(t, divergence(English, p), divergence(Chinese, p))
				checkText(t, "divergence", String{Divergence(English, c), Divergence(Chinese, c)})
			}
			m := &explain.Situation{Value: value}
			i18ntest.CheckSentence(t, LostWriteInTwin(English, m, right), LostWriteInTwin(Chinese, m, right))
		}
	}
	i18ntest.CheckSentence(t, Divergence(English, &explain.Comparison{}), Divergence(Chinese, &explain.Comparison{}))
}

func TestLostWriteIsNotReportedAsSameOutcome(t *testing.T) {
	lost := explain.Situation{Kind: explain.LostWrite, Value: explain.Value{Key: "a", Value: "1"}}
	c := &explain.Comparison{Lost: lost, LostInSecondRun: true}
	for _, l := range []Lang{English, Chinese} {
		if text := Divergence(l, c); text != "" {
			t.Errorf("%s, but also: %s", LostWriteInTwin(l, &c.Lost, true), text)
		}
	}
}

func TestSides(t *testing.T) {
	left := &config.Config{Seed: 7, Nodes: 5, Profile: "paper"}
	right := &config.Config{Seed: 7, Nodes: 5, Profile: "paper", Off: []string{"fsync"}}
	for _, c := range []struct {
		x       config.Change
		command string
		want    [2]string
	}{
		{config.Change{Kind: "rule", Name: "fsync", Value: "off"}, "", [2]string{"fsync ON", "fsync OFF"}},
		{config.Change{Kind: "nodes", Value: "4"}, "", [2]string{"5 members", "4 members"}},
		{config.Change{Kind: "nodes", Value: "1"}, "", [2]string{"5 members", "1 member"}},
		{config.Change{Kind: "seed", Value: "9"}, "", [2]string{"seed 7", "seed 9"}},
		{config.Change{Kind: "profile", Value: "etcd"}, "", [2]string{"paper timing", "etcd timing"}},
		{config.Change{Kind: "flag", Name: "snapshot-count", Value: "5"}, "", [2]string{"unchanged", "snapshot-count 5"}},
		{config.Change{}, "crash n2", [2]string{"unchanged", "+ crash n2"}},
		{config.Change{Kind: "seed", Value: "9"}, "crash n2", [2]string{"seed 7", "seed 9 + crash n2"}},
		{config.Change{}, "", [2]string{"unchanged", "unchanged"}},
	} {
		if got := RunLabels(English, c.x, c.command, left, right); got != c.want {
			t.Errorf("%+v is named %q, want %q", c.x, got, c.want)
		}
		for _, name := range RunLabels(Chinese, c.x, c.command, left, right) {
			checkText(t, name, String{name, name})
		}
	}
}
