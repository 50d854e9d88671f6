package pane

import (
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// recorded is a scene of a session of five members to which lines were given.
func recorded(t *testing.T, lines ...string) (*session.Session, *Input) {
	t.Helper()
	s, err := session.New(config.Config{Seed: 7}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	sc := newWorld(t, 1).scene()
	sc.Selected = 0
	return s, play(t, s, sc, append([]string{"run until size(leaders()) == 1", "run 100ms"}, lines...)...)
}

// play gives lines to a session and lets the scene show what came of them.
func play(t *testing.T, s *session.Session, sc *Input, lines ...string) *Input {
	t.Helper()
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	sc.View, sc.Now, sc.Pos, sc.End, sc.Event = s.View(), s.Now(), s.Pos(), s.End(), s.Event
	return sc
}

// slowDisk is a write through a member whose disk is slow, behind one that is not.
var slowDisk = []string{"watch x", "put x 0", "run 300ms", "slow-disk n3 80ms", "put x 1 --via n3", "run 500ms"}

// TestFollow draws the way of a write at the sizes of a terminal, without the rows of the shell.
func TestFollow(t *testing.T) {
	_, s := recorded(t, slowDisk...)
	golden(t, "follow-slow-80x24", draw(NewFollow(), s, 80, 21))
	golden(t, "follow-slow-120x40", draw(NewFollow(), s, 120, 37))
	s.Lang = i18n.Chinese
	golden(t, "follow-slow-zh", draw(NewFollow(), s, 80, 21))
}

// TestFollowNamesTheSlowOne draws a quick write behind a slow one, during which a member was down: the pane names the
// slow one, its key leads there, and the absent member is not blamed.
func TestFollowNamesTheSlowOne(t *testing.T) {
	_, s := recorded(t, "put x 0", "run 300ms", "crash n1", "slow-disk leader 180ms", "put x 1 --via leader", "run 400ms",
		"slow-disk n1 n2 n3 n4 n5 0", "restart n1", "run 300ms", "put y 1 --via leader", "run 200ms")
	for _, lang := range i18n.Langs() {
		p := NewFollow()
		s.Lang = lang
		golden(t, "follow-beside-"+lang.Tag(), draw(p, s, 80, 21))
		p.Key("s", s)
		golden(t, "follow-down-"+lang.Tag(), draw(p, s, 80, 21))
	}
}

// TestFollowOfTrouble draws a write that is refused, and one without an answer.
func TestFollowOfTrouble(t *testing.T) {
	_, s := recorded(t, "flag quota-backend-bytes 20480", "put x 1", "run 300ms")
	golden(t, "follow-refused-80x24", draw(NewFollow(), s, 80, 21))
	_, s = recorded(t, "isolate leader", "put x 1 --via n2", "run 300ms")
	golden(t, "follow-cut-80x24", draw(NewFollow(), s, 80, 21))
}

// TestFollowIntoThePast takes the clock to stages: the way stays whole, though the past does not know how it ends.
func TestFollowIntoThePast(t *testing.T) {
	session, s := recorded(t, slowDisk...)
	p := NewFollow()
	whole := draw(p, s, 80, 21)
	r := p.Key("enter", s)
	if play(t, session, s, r.Command); s.Pos == s.End || draw(p, s, 80, 21) != whole {
		t.Errorf("after %s the way is another one:\n%s", r.Command, draw(p, s, 80, 21))
	}
	play(t, session, s, "goto 1ms")
	p.Key("s", s) // no client has written yet
	if got := draw(p, s, 80, 21); got != whole {
		t.Errorf("before the call the way is another one:\n%s", got)
	}
}

// TestRequests draws reads of both kinds beside a write and a cut.
func TestRequests(t *testing.T) {
	_, s := recorded(t, "put x 1", "run 300ms", "isolate n3", "put x 2", "run 300ms", "get x --serializable --via n3",
		"get x --by c2", "run 100ms", "put x 3", "run 30ms", "get x --by c2", "run 30ms")
	golden(t, "requests-reads-80x24", draw(NewRequests(), s, 80, 21))
	golden(t, "requests-reads-120x40", draw(NewRequests(), s, 120, 37))
	s.Lang = i18n.Chinese
	golden(t, "requests-reads-zh", draw(NewRequests(), s, 80, 21))
}

// wishes are lines of all kinds that make, disturb or revisit requests.
var wishes = []string{
	"put x 1", "put x 2 --via n3", "put y 3 --by c2 --via n1", "get x", "get x --serializable --via n3", "get x --by c2",
	"del x", "isolate n3", "isolate leader", "heal", "crash leader", "crash n3", "restart all", "pause n2", "resume n2",
	"slow-disk n3 80ms", "delay n1 n2 50ms", "drop n1->n2 50%", "watch x", "run 5ms", "run 70ms", "run 400ms",
	"run 2500ms", "goto 500ms", "back 40", "step 7", "undo", "flag quota-backend-bytes 20480", "rule read-index off",
	"txn if value(x) = 1 then put x 9",
}

// TestAnyRun draws both panes after any lines, in any rectangle and behind any keys.
func TestAnyRun(t *testing.T) {
	dir := t.TempDir()
	effort.QuickChecks(t, 10)
	rapid.Check(t, func(rt *rapid.T) {
		cfg := config.Config{Seed: rapid.Uint64Range(1, 99).Draw(rt, "seed"), Nodes: 3}
		s, err := session.New(cfg, session.Options{Dir: dir})
		if err != nil {
			rt.Fatal(err)
		}
		defer func() { _ = s.Close() }()
		sc := newWorld(t, 1).scene()
		sc.Lang = rapid.SampledFrom(i18n.Langs()).Draw(rt, "lang")
		panes := []Pane{NewFollow(), NewRequests()}
		for range rapid.IntRange(3, 14).Draw(rt, "lines") {
			_, _ = s.Exec(rapid.SampledFrom(wishes).Draw(rt, "line")) // some make no sense at that moment
			sc.View, sc.Now, sc.Pos, sc.End, sc.Event = s.View(), s.Now(), s.Pos(), s.End(), s.Event
			for _, p := range panes {
				keys := []string{"up", "down", "left", "right", "pgup", "pgdown", "s", "f", "enter"}
				if err := inside(p, randomRect(rt), sc); err != nil {
					rt.Fatal(err)
				}
				for range rapid.IntRange(0, 4).Draw(rt, "keys") {
					p.Key(rapid.SampledFrom(keys).Draw(rt, "key"), sc)
				}
				if err := inside(p, randomRect(rt), sc); err != nil {
					rt.Fatal(err)
				}
			}
		}
	})
}

// TestFollowOfReads draws the way of a read, and goes from it to the one before.
func TestFollowOfReads(t *testing.T) {
	_, s := recorded(t, "put x 1", "run 300ms", "get x --via n3", "run 200ms", "get x --via n4 --consistency s",
		"run 50ms")
	p := NewFollow()
	p.Show(s.View.FindOp("get x"), s)
	draw(p, s, 80, 21)
	p.Key("pgup", s)
	golden(t, "follow-read-80x24", draw(p, s, 80, 21))
}
