package serving

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
)

// TestStallIsAboutItsRequest loses a read and two writes with the leader, and checks that each stall is explained by
// its own request rather than by the latest one.
func TestStallIsAboutItsRequest(t *testing.T) {
	s, err := session.New(config.Config{Nodes: 3, Seed: 3}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	exec := func(line string) {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	exec("run 600ms")
	exec("crash n3")
	var stalls []Stall
	for i, line := range []string{"get seat --via n1", "put left 1 --via n1", "put right 1 --via n1"} {
		call, err := command.Parse(line, 3, 0)
		if err != nil {
			t.Fatal(err)
		}
		action := call.Command.ClientAction
		action.Client, action.RPC = i+2, api.RPC{ID: i + 1}
		if err := s.Do(*call.Command); err != nil {
			t.Fatal(err)
		}
		stalls = append(stalls, Stall{PendingCall: control.PendingCall{ClientAction: action}})
	}
	exec("run 80ms")
	at := &explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event}
	for i, key := range []string{"seat", "left", "right"} {
		m := stalls[i].Situation(at)
		if why := explain.Explain(at, &m).Situation; why.Value.Key != key || why.Client != i+2 {
			t.Errorf("the stall of %s is explained by %+v", key, why)
		}
	}
}
