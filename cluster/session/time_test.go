package session

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/scopetest/effort"
)

// idler generates commands that can leave no events scheduled for a long time, by stopping members, clocks and clients.
type idler struct {
	s      *Session
	silent int // number of waits without any event
}

// line returns a random command.
func (x *idler) line(t *rapid.T) string {
	member := fmt.Sprintf("n%d", rapid.IntRange(1, x.s.config.Nodes).Draw(t, "member"))
	client := fmt.Sprintf("c%d", rapid.IntRange(1, 2).Draw(t, "client"))
	switch rapid.IntRange(0, 9).Draw(t, "command") {
	case 0, 1:
		return "pause " + member
	case 2:
		return "resume " + member
	case 3, 4, 5:
		return fmt.Sprintf(
			"clock %s %s",
			member,
			rapid.SampledFrom([]string{"0", "0", "0.001", "1", "3"}).Draw(t, "rate"),
		)
	case 6:
		return "client pause " + client
	case 7:
		return "client resume " + client
	case 8:
		return "lock l --ttl 2 --by " + client + " --via " + member
	}
	return "put x 1 --by " + client + " --via " + member
}

// wait advances time by d and checks that no new event precedes the start of the wait.
func (x *idler) wait(t *rapid.T, d clock.Time) {
	from, at := x.s.Pos(), x.s.Now()
	if _, err := x.s.RunTo(at+d, 0); err != nil {
		t.Fatal(err)
	}
	if x.s.Now() != at+d {
		t.Fatalf("%v from %v on it is %v", d, at, x.s.Now())
	}
	if x.s.Pos() == from {
		x.silent++
		return
	}
	if e := x.s.Event(from + 1); e.At < at {
		t.Fatalf("event %d comes at %v, and it was %v already: %s", e.ID, e.At, at, e.Kind)
	}
}

// TestTimePasses checks that time advances as requested while nothing is scheduled, and that commands work afterward.
func TestTimePasses(t *testing.T) {
	silent := 0
	effort.QuickChecks(t, 30)
	rapid.Check(t, func(t *rapid.T) {
		cfg := config.Config{
			Nodes: rapid.IntRange(1, 3).Draw(t, "nodes"),
			Seed:  rapid.Uint64Range(1, 9).Draw(t, "seed"),
		}
		s, err := New(cfg, Options{})
		if err != nil {
			t.Fatal(err)
		}
		defer func() {
			if err := s.Close(); err != nil {
				t.Error(err)
			}
		}()
		x := idler{s: s}
		for range rapid.IntRange(1, 12).Draw(t, "commands") {
			_, _ = s.Exec(x.line(t)) // may be rejected, for example if already paused
			x.wait(t, clock.Time(rapid.Int64Range(0, int64(2*clock.Second)).Draw(t, "wait")))
		}
		silent += x.silent
		for _, m := range s.View().Members {
			if m.Paused {
				x.must(t, fmt.Sprintf("resume n%d", m.ID))
			}
		}
		x.must(t, "clock all 1")
		x.must(t, "run 3s")
		x.must(t, "put x 2 --by c9 --tag last")
		if x.must(t, "run until resp(last).ok max 10s"); s.View().OpByTag("last").State != api.OpDone {
			t.Fatalf("at %v the write is %s", s.Now(), apitext.Summary(s.View().OpByTag("last")))
		}
	})
	if silent == 0 {
		t.Error("something always happened: insufficient coverage")
	}
}

func (x *idler) must(t *rapid.T, line string) {
	if _, err := x.s.Exec(line); err != nil {
		t.Fatalf("%s at %v: %v", line, x.s.Now(), err)
	}
}

// TestWithReplayKeepsPosition checks that repeated replays leave the live cluster and the current time unchanged.
func TestWithReplayKeepsPosition(t *testing.T) {
	s := begin(t, config.Config{Seed: 1}, Options{})
	for _, line := range []string{"run 400ms", "put x 1", "run 33ms"} {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	live, pos, now := s.live, s.Pos(), s.Now()
	for _, from := range []uint64{pos - 20, pos, 0, 3, pos} {
		err := s.WithReplay(from, func() error {
			if s.Pos() != from || s.Now() > now {
				t.Errorf("event %d at %v instead of event %d", s.Pos(), s.Now(), from)
			}
			return s.Seek(pos)
		})
		if err != nil || s.live != live || s.Pos() != pos || s.Now() != now {
			t.Fatalf("from %d: another present, event %d at %v: %v", from, s.Pos(), s.Now(), err)
		}
	}
	if _, err := s.Exec("run 100ms"); err != nil {
		t.Error(err)
	}
}
