package session

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/logentry"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/raft/reachable"
	"etcdscope/scopetest/effort"
)

// TestSceneOfAnyRun converts the final states of random runs to "scene logs" commands. Each must be accepted, reproduce
// the same disk state and violate no invariant.
func TestSceneOfAnyRun(t *testing.T) {
	dir := t.TempDir()
	effort.QuickChecks(t, 15)
	rapid.Check(t, func(t *rapid.T) {
		cfg := config.Config{
			Seed: rapid.Uint64Max(1000).Draw(t, "seed"), Nodes: rapid.SampledFrom([]int{3, 5, 4, 1}).Draw(t, "nodes"),
		}
		s, err := New(cfg, Options{Dir: dir})
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = s.Close() }()
		if rapid.Bool().Draw(t, "paper") {
			mustExec(t, s, "rules paper")
		}
		for range rapid.IntRange(0, 10).Draw(t, "tens") * 4 {
			who := rapid.IntRange(1, cfg.Nodes).Draw(t, "who")
			line := rapid.SampledFrom([]string{
				"put x 1 --via n%d", "put y 2 --via n%d", "campaign n%d", "campaign n%d", "isolate n%d", "crash n%d",
				"poweroff n%d", "restart n%d", "restart all", "heal", "run 300ms", "run 80ms", "run 60ms", "run 20ms",
			}).Draw(t, "line")
			if slices.Contains([]byte(line), '%') {
				line = fmt.Sprintf(line, who)
			}
			_, _ = s.Exec(line) // fails if the member is already down
		}
		scene := sceneOf(s.View())
		text := command.Text(&control.Command{Kind: opcode.SetInitialState, Action: &command.SetInitialState{State: scene}})
		mustExec(t, s, text)
		for i, m := range s.View().Members {
			want := &scene.Members[i]
			if m.Raft.Term != want.Term || m.Raft.Vote != want.Vote || m.Raft.Commit != want.Commit {
				t.Fatalf("%s: n%d has term %d, vote %d, commit %d", text, i+1, m.Raft.Term, m.Raft.Vote, m.Raft.Commit)
			}
		}
		again := &command.SetInitialState{State: sceneOf(s.View())}
		if got := command.Text(&control.Command{Kind: opcode.SetInitialState, Action: again}); got != text {
			t.Fatalf("%s\nbecame %s", text, got)
		}
		mustExec(t, s, "run 1s")
		if broken := s.Violations(); len(broken) > 0 {
			t.Fatalf("%s: %+v", text, broken[0])
		}
	})
}

func mustExec(t *rapid.T, s *Session, line string) {
	if _, err := s.Exec(line); err != nil {
		t.Fatalf("%s: %v", line, errorText(err))
	}
}

// sceneOf returns the current state as a "scene logs" command.
func sceneOf(v *state.View) *control.InitialState {
	s := &control.InitialState{}
	for _, m := range v.Members {
		log := reachable.Member{Term: m.Raft.Term, Vote: m.Raft.Vote, Commit: m.Raft.Commit}
		for i := raft.Index(1); i <= m.Raft.Last; i++ {
			e, _ := m.Raft.Entry(i)
			info := logentry.Decode(&e)
			log.Log = append(log.Log, e.Term)
			said := control.InitialEntry{Term: e.Term, Index: i, Key: string(info.Key), Value: string(info.Value)}
			if at, found := slices.BinarySearchFunc(s.Values, said, control.InitialEntry.Compare); !found {
				s.Values = slices.Insert(s.Values, at, said)
			}
		}
		s.Members = append(s.Members, log)
	}
	return s
}

// TestSceneIsSaved checks that a saved session and a share code start with the same logs.
func TestSceneIsSaved(t *testing.T) {
	s := begin(t, config.Config{Nodes: 3}, Options{})
	for _, line := range []string{"rules paper", `scene logs n1=1,2:"a b=c d",2:noop n2=1,2 n3=1 n4= commit=1`, "run 1s"} {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(errorText(err))
		}
	}
	var file strings.Builder
	if err := s.Save(&file); err != nil {
		t.Fatal(err)
	}
	code, err := s.ShareCode()
	if err != nil {
		t.Fatal(err)
	}
	loaded, err := Load("saved", strings.NewReader(file.String()), Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, loaded)
	opened, err := OpenShareCode(code, Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, opened)
	for _, o := range []*Session{loaded, opened} {
		if o.EventHash() != s.EventHash() || o.StateHash() != s.StateHash() || len(o.View().Members) != 4 {
			t.Errorf("it came back as another run")
		}
	}
}
