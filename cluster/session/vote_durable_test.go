package session

import (
	"fmt"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// TestVoteRequestsWaitForTheDisk is a regression test for a lost acknowledged write. A follower has the committed entry
// only in its page cache, campaigns, loses power before syncing, and campaigns again without the entry. It won the
// second campaign with votes from the first, because its requests had been sent before its log, term and vote were
// durable.
func TestVoteRequestsWaitForTheDisk(t *testing.T) {
	for seed := range effort.Pick[uint64](5, 30, 30) {
		s := begin(t, config.Config{Seed: seed, Off: []string{"prevote"}}, Options{})
		loseTheCampaign(t, s)
		for _, v := range s.Violations() {
			t.Errorf("seed %d: %s at event %d: %s", seed, v.Name, v.Event, i18n.Violation(i18n.English, &v))
		}
	}
}

func loseTheCampaign(t *testing.T, s *Session) {
	t.Helper()
	do := func(format string, args ...any) {
		if _, err := s.Exec(fmt.Sprintf(format, args...)); err != nil {
			t.Fatalf("%s: %v", fmt.Sprintf(format, args...), err)
		}
	}
	do("run until size(leaders()) == 1 max 5s")
	do("run 300ms")
	lead := s.View().Leader().ID
	late := lead%5 + 1
	do("hold n%d->n%d append", lead, late)
	do("put x 1")
	do("run 100ms")
	do("crash n%d", lead)
	for id := raft.ID(1); id <= 5; id++ {
		if id != lead {
			do("timer n%d 500", id)
		}
	}
	do("run 200ms")
	before := s.View().Members[late-1].Raft.Last
	do("release n%d->n%d", lead, late)
	s.SetDetail(event.LevelBytes)
	for s.View().Members[late-1].Raft.Last == before {
		do("step")
	}
	do("step")
	do("campaign n%d", late)
	do("poweroff n%d", late)
	do("restart n%d", late)
	do("campaign n%d", late)
	do("run 300ms")
}
