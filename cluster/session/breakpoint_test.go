package session

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/reply"
)

// TestBreakpoints runs lines as the user interfaces do. "LINE => N" must stop at breakpoint N, and other lines at none.
func TestBreakpoints(t *testing.T) {
	for name, script := range map[string][]string{
		"counts from now, again after each hit": {
			"run 1s", "break election", "run 1s", "crash leader", "run 2s => 1",
			"expect count(elected) == 2 and ticks_since(elected) == 0", "run 1s", "crash leader", "tick 200 => 1",
		},
		"waits for a true condition to become false": {
			"run 1s", "break size(leaders()) == 1", "run 1s", "crash leader", "step 1000 => 1", "run 1s",
		},
		"is hit by a command":     {"break not up(all)", "crash n1 => 1", "run 100ms"},
		"is hit again in history": {"break election", "run 1s => 1", "run 1s", "goto @0", "run 1s => 1"},
		"ignores a jump":          {"run 1s", "mark end", "goto @0", "break election", "goto end", "run 1s"},
		"survives a new cluster":  {"break election", "run 1s => 1", "seed 9", "run 1s => 1"},
		"is removed": {
			"break election", "break count(put) == 1", "break election", "unbreak election", "run 1s", "put x 1 => 2",
			"unbreak all", "put x 2",
		},
		"follows a sequence": {
			"break count(crash) >= 1 then count(elected) >= 1", "run 1s", "crash leader", "run until false anyway => 1",
		},
		"ignores earlier violations": {
			"rule fsync off", "run 1s", "put x 1", "run 200ms", "break violation", "expect violated(all_invariants)",
			"poweroff all", "restart all", "run 1s => 1",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := breakpointSession(t)
			for _, line := range script {
				line, want, _ := strings.Cut(line, " => ")
				hit, err := s.WithBreakpoints(func() error {
					_, err := s.Exec(line)
					return err
				})
				got := ""
				if hit != nil {
					got = fmt.Sprint(hit.ID)
				}
				if err != nil || got != want || hit != nil && s.Now() != s.timeOf(s.Pos()) && line[0] == 'r' {
					t.Fatalf("%s: stopped at %q at %v with error %v, want %q", line, got, s.Now(), err, want)
				}
			}
		})
	}
}

func breakpointSession(t *testing.T) *Session {
	s, err := New(config.Config{Seed: 1}, Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

func TestBreakpointCommands(t *testing.T) {
	s := breakpointSession(t)
	for _, c := range []struct {
		line string
		want reply.Code
	}{
		{"break", reply.NoBreakpoints},
		{"break election", reply.BreakpointSet},
		{"break up(all)", reply.BreakpointHolds},
		{"run 1s", reply.Moved}, // a script is not stopped
		{"unbreak 1", reply.BreakpointRemoved},
		{"break", reply.BreakpointsListed},
	} {
		if got, err := s.Exec(c.line); err != nil || got.Code != c.want {
			t.Errorf("%s: got %v, %v; want %v", c.line, got.Code, err, c.want)
		}
	}
	if _, err := s.Exec("unbreak 1"); !errors.Is(err, errdefs.Unknown) {
		t.Errorf("removing a breakpoint twice: got %v", err)
	}
	var err error
	for i := 0; i < maxBreakpoints && err == nil; i++ {
		_, err = s.Exec(fmt.Sprintf("break tick() == %d", i))
	}
	if !errors.Is(err, errdefs.TooManyBreakpoints) {
		t.Errorf("exceeding the limit: got %v", err)
	}
}

// TestSyncedWatcherHasNoLag checks that changes to other keys do not count as lag, and that missed ones do.
func TestSyncedWatcherHasNoLag(t *testing.T) {
	s := breakpointSession(t)
	for _, line := range []string{
		"run 1s", "watch x --tag w", "run 100ms", "repeat 3 put other 1; run 200ms",
		"expect watch(w).state == synced and watch(w).lag == 0",
		"watch other --rev 2 --tag late", "run until watch(late).state == unsynced", "expect watch(late).lag == 3",
	} {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
}
