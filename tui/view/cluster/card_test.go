package cluster_test

import (
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/tui/view/cluster"
	"etcdscope/tui/view/viewtest"
)

// The election lesson asks who leads next. Beside its text on an 80x24 terminal, only the cards can show the timers.
func TestSmallCardsShowTimersWithoutLeader(t *testing.T) {
	in := viewtest.Start(t, config.Config{Seed: 7}, "run 1s\ncrash leader\nrun 30ms").Input()
	text := viewtest.Draw(t, cluster.New(), in, 36, 19).Trimmed()
	for _, m := range in.View.Members {
		left, _ := m.ElectionTimer()
		want := fmt.Sprintf("%d ms left", in.View.Config.Timing.Ticks(left)/clock.Millisecond)
		if m.Up && !strings.Contains(text, want) {
			t.Errorf("want %q for n%d in\n%s", want, m.ID, text)
		}
	}
}
