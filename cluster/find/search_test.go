package find

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/session"
	"etcdscope/scopetest/effort"
)

func newSession(t testing.TB, c config.Config, lines ...string) *session.Session {
	t.Helper()
	s, err := session.New(c, session.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	exec(t, s, lines...)
	return s
}

func exec(t testing.TB, s *session.Session, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
}

func query(t testing.TB, arguments string) *command.Query {
	t.Helper()
	call, err := command.Parse("find "+arguments, config.MaxNodes, 0)
	if err != nil {
		t.Fatal(err)
	}
	return call.Query
}

// TestQuestions finds each question, and checks the result without relying on the search: the script, typed into
// another session, must end where the condition holds.
func TestQuestions(t *testing.T) {
	questions := slices.DeleteFunc(slices.Clone(predicate.Questions), func(q predicate.Named) bool {
		return q.Name == "figure-8" && !effort.Pick(false, false, true) // it takes several seconds
	})
	for _, q := range effort.Sample(questions, 5) {
		t.Run(q.Name, func(t *testing.T) {
			cfg := config.Config{Seed: effort.Seed(), Nodes: max(3, q.Members)}
			r, err := Run(newSession(t, cfg), query(t, q.Name), nil)
			if err != nil {
				t.Fatal(err)
			}
			s := newSession(t, cfg, append(r.Lines, "expect "+q.Source)...)
			if violated := len(s.Violations()) > 0; violated != (q.RuleOff != "") || s.EventHash() != r.hash {
				t.Errorf("violations: %v; same events: %t\n%s", s.Violations(), s.EventHash() == r.hash, r.Lines)
			}
		})
	}
}

func TestSearchFromNow(t *testing.T) {
	past := []string{"run 1s", "put x old", "run 200ms", "crash leader", "run 1s", "run 3ms"}
	s := newSession(t, config.Config{Seed: 2, Nodes: 3}, past...)
	before := s.EventHash()
	// Two elections have happened already, and must not count.
	r, err := Run(s, query(t, `count(elected) >= 1 then kv(leader, job) == "done"`), nil)
	if err != nil || s.EventHash() != before {
		t.Fatalf("error: %v; session unchanged: %t", err, s.EventHash() == before)
	}
	from, err := r.Play(s)
	if err != nil {
		t.Fatal(err)
	}
	exec(t, s, `expect count(elected) >= 3 and kv(leader, job) == "done" and kv(leader, x) == "old"`)
	if b := s.Branches(); len(b) != 2 || b[1].Name != "found" || b[1].ForkAt != from || b[0].End != from {
		t.Errorf("got branches %+v, want one named found after event %d", b, from)
	}
	if _, err := r.Play(s); !errors.Is(err, errdefs.SearchOutdated) {
		t.Errorf("playing from another position: got %v", err)
	}
	code, err := s.ShareCode()
	if err != nil {
		t.Fatal(err)
	}
	shared, err := session.OpenShareCode(code, session.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if hash := shared.EventHash(); shared.Close() != nil || hash != s.EventHash() {
		t.Error("the share code does not reproduce the result")
	}
}

func TestSearchIsDeterministic(t *testing.T) {
	cfg := config.Config{Seed: 5, Nodes: 3, Profile: config.ProfileEtcd}
	first, err := Run(newSession(t, cfg), query(t, "two-leaders"), nil)
	if err != nil {
		t.Fatal(err)
	}
	s := newSession(t, cfg, "run 3s", "crash n1")
	again, err := Run(s, query(t, "two-leaders --from start"), nil)
	if err != nil || again.Runs != first.Runs || !slices.Equal(again.Lines, first.Lines) {
		t.Fatalf("got %+v, %v; want %+v", again, err, first)
	}
	for _, branch := range []string{"two-leaders", "two-leaders-2"} {
		if from, err := again.Play(s); err != nil || from != 0 || s.BranchName() != branch {
			t.Errorf("played on %s from event %d with error %v, want %s from 0", s.BranchName(), from, err, branch)
		}
	}
}

func TestSearchWithoutResult(t *testing.T) {
	dir := t.TempDir()
	s, err := session.New(config.Config{Seed: 1, Nodes: 3}, session.Options{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	_, err = Run(s, query(t, "violated(election_safety) --runs 9"), nil)
	if !errors.Is(err, errdefs.NotFound) || !strings.Contains(err.Error(), "not found in 9 runs, which is not a proof") {
		t.Errorf("impossible condition: got %v", err)
	}
	if _, err := Run(s, query(t, "figure-8"), nil); !errors.Is(err, errdefs.TooFewMembers) {
		t.Errorf("small cluster: got %v", err)
	}
	stop := errors.New("stop")
	if _, err := Run(s, query(t, "snapshot"), func(Progress) error { return stop }); !errors.Is(err, stop) {
		t.Errorf("canceled search: got %v", err)
	}
	if r, err := Run(s, query(t, "up(all)"), nil); err != nil || !r.Immediate() {
		t.Errorf("condition that holds already: got %+v, %v", r, err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("files left behind: %v, %v", left, err)
	}
}

// TestQuestionsHaveNoLoopholes runs near misses of the questions, and then the real thing, and checks at every event
// whether the condition holds.
func TestQuestionsHaveNoLoopholes(t *testing.T) {
	const lease = "lease grant 2 --tag l; run 100ms; "
	for _, c := range []struct {
		question, script string
		want             bool
	}{
		{"stale-read", "isolate n5; get x --serializable --via n5; put x 1 --via n1; run 200ms", false},
		{"stale-read", "isolate n5; put x 1 --via n1; run 10ms; get x --serializable --via n5; run 200ms", false},
		{"stale-read", "isolate n5; put y 1 --via n1; run 200ms; get x --serializable --via n5; run 100ms", false},
		{"stale-read", "put x 1; run 200ms; put x 2; run 200ms; get x --rev 2; run 200ms", false},
		{"stale-read", "isolate n5; put x 1 --via n1; run 200ms; get x --serializable --via n5; run 100ms", true},
		{"timed-out-write", "put x 1; run 200ms; isolate n1; put x 1 --via n1; run 3s; heal; run 1s", false},
		{"timed-out-write", "put x 1 --via n1; run 25ms; isolate n1; run 3s", true},
		{"overwritten-entry", "isolate n1; run 1s; heal; run 1s", false},
		{"overwritten-entry", "isolate n1; put x 1 --via n1; run 1s; heal; run 1s", true},
		{"figure-8", "partition n1,n2; put x 1 --via n1; run 1s; heal; run 1s", false},
		{"figure-8", "partition n1,n2; put x 1 --via n1; run until count(elected) == 2; " +
			"heal; isolate leader; run until count(elected) == 3; heal; partition leader,n4; run 2s", true},
		{"two-leaders-one-term", "pause n1; run 1s", false},
		{"torn-wal", "put tail_cut 1; run 200ms; poweroff n1; restart n1", false},
		{"expired-lease", lease + "run 4s", false},
		{"expired-lease", lease + "lease keep-alive l --tag k; run 1s; unwatch k; run 4s", false},
		{"expired-lease", lease + "lease keep-alive l; run 1s; lease revoke l; run 4s", false},
		{"expired-lease", lease + "lease keep-alive l --via n5; run 1s; isolate n5; run 4s", true},
	} {
		s := newSession(t, config.Config{Seed: 1}, "campaign n1", "run 300ms",
			"break "+predicate.Questions.Find(c.question).Source)
		hit, err := s.WithBreakpoints(func() error {
			_, err := s.Exec("repeat 1 " + c.script)
			return err
		})
		if err != nil || (hit != nil) != c.want {
			t.Errorf("%s after %q: got %t, %v; want %t", c.question, c.script, hit != nil, err, c.want)
		}
	}
}
