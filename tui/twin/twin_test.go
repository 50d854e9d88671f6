package twin

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// fataler is the subset of methods shared by *testing.T and *rapid.T.
type fataler interface {
	Helper()
	Fatal(...any)
	Fatalf(string, ...any)
}

// pair is a session and its twin, driven by command lines.
type pair struct {
	t    fataler
	s    *session.Session
	twin *Twin
}

func begin(t testing.TB, c config.Config) *pair {
	t.Helper()
	p := open(t, c, t.TempDir())
	t.Cleanup(p.close)
	return p
}

func open(t fataler, c config.Config, dir string) *pair {
	t.Helper()
	s, err := session.New(c, session.Options{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	return &pair{t: t, s: s}
}

func (p *pair) close() {
	if p.twin != nil {
		if err := p.twin.Close(); err != nil {
			p.t.Fatal(err)
		}
	}
	if err := p.s.Close(); err != nil {
		p.t.Fatal(err)
	}
}

// do runs semicolon-separated commands. A twin command creates the twin.
func (p *pair) do(lines string) *pair {
	p.t.Helper()
	for line := range strings.SplitSeq(lines, ";") {
		if err := p.line(strings.TrimSpace(line)); err != nil {
			p.t.Fatalf("%s: %v", line, err)
		}
	}
	return p
}

func (p *pair) line(line string) error {
	call, err := Parse(p.twin, p.s, line)
	if err != nil {
		return err
	}
	if call.Action == command.Twin {
		p.twin, err = Exec(p.twin, p.s, call)
		return err
	}
	if _, err := p.s.Run(call); err != nil {
		return err
	}
	if p.twin != nil {
		return p.twin.Follow()
	}
	return nil
}

// noDifference creates a twin that behaves identically unless transactions are very long.
const noDifference = "twin flag max-txn-ops 200"

// same checks that both sides are at the same event of the same history.
func (p *pair) same(after string) {
	p.t.Helper()
	l, r := p.s, p.twin.Right()
	if l.Pos() != r.Pos() || l.Now() != r.Now() || l.EventHash() != r.EventHash() {
		p.t.Fatalf("%s: left is at event %d, %v, hash %x, right at event %d, %v, hash %x",
			after, l.Pos(), l.Now(), l.EventHash(), r.Pos(), r.Now(), r.EventHash())
	}
}

// TestWithoutDifferenceBothAreTheSame runs many kinds of commands, before and after the twin is created.
func TestWithoutDifferenceBothAreTheSame(t *testing.T) {
	p := begin(t, config.Config{Seed: 7}).do("run 300ms; put a 1; run 13ms; crash n2; step; step; put a 2; run 100ms")
	p.do(noDifference)
	p.same("begin")
	for _, line := range []string{
		"step", "step 3", "put b 1", "step", "back", "back 20", "next", "undo", "run 200ms", "put c 1", "next", "prev",
		"prev", "put c 2", "run 1s", "goto 300ms", "partition n1,n2", "run 500ms", "branch A", "run 1s", "undo", "reset",
		"run 200ms", "seed 9", "run 400ms",
	} {
		p.do(line)
		p.same(line)
		if part := p.twin.Compare().Divergence; part.Kind != explain.Nothing {
			t.Fatalf("%s: runs diverged: %+v", line, part)
		}
	}
}

// TestBothStopRightAfterACommand steps forward to a command that is followed by more events with the same timestamp.
func TestBothStopRightAfterACommand(t *testing.T) {
	p := begin(t, config.Config{}).do("run 200ms").do(noDifference)
	p.do("back; step 7; partition n1,n2; goto 250ms; tickback 5; step 7")
	p.same("step 7")
}

// TestRightOnlyCommandSurvivesRewrite changes the history before a right-only command.
func TestRightOnlyCommandSurvivesRewrite(t *testing.T) {
	p := begin(t, config.Config{Seed: 11, Off: []string{"noop"}}).do("run 200ms; twin crash n4; back 30; crash n1")
	p.do("goto 150ms; tick 3; step 7; run 100ms")
	if left, right := p.s.View().Member(4), p.twin.Right().View().Member(4); !left.Up || right.Up {
		t.Errorf("n4 runs: left %v, right %v", left.Up, right.Up)
	}
}

// anything lists commands that are valid at any position.
var anything = []string{
	"step", "step 7", "back", "back 30", "tick 3", "tickback 5", "next", "prev", "run 1ms", "run 70ms", "run 400ms",
	"undo", "put a 1", "put a 2 --via n3", "crash n1", "poweroff n2 n3", "restart all", "partition n1,n2", "heal",
	"timer n4 1", "goto 150ms", "goto 250ms", "rule noop off", "pause n5", "resume n5", "branch A", "get a",
}

// TestRandomCommandsKeepStep checks that both sides stay identical under random commands.
func TestRandomCommandsKeepStep(t *testing.T) {
	effort.QuickChecks(t, 15)
	rapid.Check(t, func(r *rapid.T) {
		p := open(r, config.Config{Seed: rapid.Uint64Range(0, 50).Draw(r, "seed")}, "")
		defer p.close()
		p.do("run 200ms").do(noDifference)
		for _, line := range rapid.SliceOfN(rapid.SampledFrom(anything), 1, 25).Draw(r, "lines") {
			_ = p.line(line) // a rejected command changes nothing
			p.same(line)
		}
	})
}

// TestFollowMatchesNewTwin compares a twin that followed every command with one that is created at the end.
func TestFollowMatchesNewTwin(t *testing.T) {
	differences := []string{
		"rule fsync off", "rule prevote off", "rule noop on", "nodes 4", "nodes 7", "seed 9", "profile etcd", "crash n4",
	}
	effort.QuickChecks(t, 15)
	rapid.Check(t, func(r *rapid.T) {
		p := open(r, config.Config{Seed: rapid.Uint64Range(10, 60).Draw(r, "seed"), Off: []string{"noop"}}, "")
		defer p.close()
		p.do("run 200ms").do("twin " + rapid.SampledFrom(differences).Draw(r, "difference"))
		lines := append([]string{"twin crash n3", "twin restart n3", "twin put a 3"}, anything...)
		for _, line := range rapid.SliceOfN(rapid.SampledFrom(lines), 1, 15).Draw(r, "lines") {
			if _ = p.line(line); p.twin == nil { // its only difference was undone
				return
			}
			p.twin.Compare()
		}
		fresh := &Twin{left: p.s, change: p.twin.change, rightOnly: p.twin.rightOnly}
		if err := fresh.begin(); err != nil {
			r.Fatal(err)
		}
		old, new := p.twin.Right(), fresh.Right()
		if old.Now() != p.s.Now() || old.Now() != new.Now() || old.EventHash() != new.EventHash() {
			r.Errorf("left is at %v, right at %v (event %d), and a new one at %v (event %d)",
				p.s.Now(), old.Now(), old.Pos(), new.Now(), new.Pos())
		}
		if got, want := p.twin.Compare().Divergence, fresh.Compare().Divergence; got != want {
			r.Errorf("divergence = %+v, a new twin has %+v", got, want)
		}
		if err := fresh.Close(); err != nil {
			r.Fatal(err)
		}
	})
}

// TestDivergenceIsPathIndependent reaches the same positions by jumping, by stepping and by seeking back.
func TestDivergenceIsPathIndependent(t *testing.T) {
	const before, after = "run 300ms; twin rule fsync off; put a 1", "poweroff all; run 100ms; restart all"
	ways := [3]*pair{}
	for i := range ways {
		ways[i] = begin(t, config.Config{Seed: 3}).do(before)
	}
	jump, steps, back := ways[0], ways[1], ways[2]
	back.do("run 200ms; " + after + "; run 1s; undo; undo; run 700ms")
	for at := 310; at <= 900; at += 10 {
		if at == 660 {
			for _, p := range ways {
				p.do("goto 660ms; " + after)
			}
			at = 770
		}
		steps.do(fmt.Sprintf("run %dms", at-int(steps.s.Now()/clock.Millisecond)))
		steps.twin.Compare()
		back.do(fmt.Sprintf("goto %dms", at))
		if at%100 > 0 {
			continue
		}
		jump.do(fmt.Sprintf("goto %dms", at))
		want := jump.twin.Compare()
		for _, p := range ways[1:] {
			if got := p.twin.Compare(); got.Divergence != want.Divergence || got.Lost.Value != want.Lost.Value {
				t.Fatalf("%d ms: %+v, but by jumping %+v", at, got, want)
			}
			if got := p.twin.Right().StateHash(); got != jump.twin.Right().StateHash() {
				t.Fatalf("%d ms: the right side is in another state", at)
			}
		}
	}
	if jump.twin.Compare().Lost.Kind != explain.LostWrite {
		t.Error("no write was lost, so the scenario no longer covers that case")
	}
}

// TestCloseRemovesDirectories checks that the right side's files are removed, even after many restarts.
func TestCloseRemovesDirectories(t *testing.T) {
	dir := t.TempDir()
	p := open(t, config.Config{Seed: 7}, dir)
	defer p.close()
	homes := func() int {
		t.Helper()
		list, err := os.ReadDir(dir)
		if err != nil {
			t.Fatal(err)
		}
		return len(list)
	}
	alone := homes()
	p.do("run 300ms; twin rule fsync off; put a 1; run 100ms; undo; put a 2; run 100ms; undo")
	p.do("twin nodes 4; seed 8; run 1s")
	if n := homes(); n != 2*alone {
		t.Errorf("two runs have %d directories, one has %d", n, alone)
	}
	p.do("twin off")
	if n := homes(); n != alone {
		t.Errorf("%d directories are left of %d", n, alone)
	}
}

// TestCatchUpCanBeAborted checks that the user can abort the creation of a twin and continue without one.
func TestCatchUpCanBeAborted(t *testing.T) {
	waits := func(done, _ uint64) error {
		if done > 0 {
			return &errdefs.CommandError{Reason: errdefs.Aborted}
		}
		return nil
	}
	s, err := session.New(config.Config{Nodes: 9}, session.Options{Dir: t.TempDir(), Progress: waits})
	if err != nil {
		t.Fatal(err)
	}
	p := &pair{t: t, s: s}
	defer p.close()
	p.do("run 10s; twin rule fsync off").do("twin off; run 50s")
	if err := p.line("twin rule fsync off"); !errors.Is(err, errdefs.TwinTooLong) || p.twin != nil {
		t.Errorf("twin: %v", err)
	}
	p.do("run 1s")
}

// TestRuns runs the commands in the testdata files. The line "compare" prints the situation on both sides and where
// they diverged.
func TestRuns(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if d.Cmd != "run" {
				t.Fatalf("%s: unknown command %q", d.Pos, d.Cmd)
			}
			c := config.Config{Seed: 7}
			d.MaybeScanArgs(t, "seed", &c.Seed)
			d.MaybeScanArgs(t, "nodes", &c.Nodes)
			p := begin(t, c)
			var b strings.Builder
			for line := range strings.SplitSeq(d.Input, "\n") {
				if line != "compare" {
					if err := p.line(line); err != nil {
						fmt.Fprintf(&b, "%s: %s\n", line, i18n.Error(i18n.English, err))
					}
					continue
				}
				compared := p.twin.Compare()
				names := p.twin.Labels(i18n.English)
				fmt.Fprintf(&b, "%v\n%s\n", p.s.Now(), strings.Join(i18n.Comparison(i18n.English, names, &compared), "\n"))
				if c, err := p.twin.Rejected(); err != nil {
					fmt.Fprintln(&b, i18n.RejectedInRun(i18n.English, c.Text, true)+i18n.Error(i18n.English, err))
				}
			}
			return b.String()
		})
	})
}
