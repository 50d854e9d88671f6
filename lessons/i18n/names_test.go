package i18n

import (
	"testing"

	"etcdscope/lessons/explain"
)

// TestNamesStandForClients holds that a sentence reads well when clients have names, in both languages.
func TestNamesStandForClients(t *testing.T) {
	names := Names{"Ana", "Ben"}
	value := explain.Value{Key: "seat", Value: "ana"}
	for _, c := range []struct {
		l          Lang
		m          explain.Situation
		name, want string
	}{
		{
			English,
			explain.Situation{Kind: explain.WriteAcknowledged, Client: 1, Value: value},
			"seat=ana", "Ana gets the answer: seat=ana is done.",
		},
		{
			English,
			explain.Situation{Kind: explain.TwoLockHolders, Client: 2, N: 3},
			"", "Ben and client 3 both believe that they have the lock.",
		},
		{English, explain.Situation{Kind: explain.ClientPaused, Client: 3}, "c3", "Client 3 stands still and does not notice it."},
		{Chinese, explain.Situation{Kind: explain.WriteAcknowledged, Client: 1, Value: value}, "seat=ana", "ana 收到答复：seat=ana 写好了。"},
		{Chinese, explain.Situation{Kind: explain.ClientPaused, Client: 2}, "ben", "ben 停住了，自己却察觉不到。"},
	} {
		if got := names.Situation(c.l, &c.m); got.Text != c.want || got.Name != c.name {
			t.Errorf("%s: %q, want %s: %q", got.Name, got.Text, c.name, c.want)
		}
	}
}
