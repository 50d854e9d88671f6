package explain_test

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
)

// TestRejectedWriteHasNoEffect checks that a committed entry that fails authorization when applied changes nothing.
func TestRejectedWriteHasNoEffect(t *testing.T) {
	s, err := session.New(config.Config{Nodes: 3, Seed: 4, Profile: "etcd"}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = s.Close() }()
	for _, line := range []string{
		"run 4s", "user add root:r", "run 2s", "role add root", "run 1s", "user grant-role root root", "run 1s",
		"user add ana:a", "run 2s", "auth enable", "run 2s", "put price 1 --user ana:a", "run 2s",
	} {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	v, r := s.View(), &explain.Reader{}
	for _, m := range v.Members {
		for i := m.Raft.Last; i > 0; i-- {
			e, ok := m.Raft.Entry(i)
			if ok && r.WriteOf(v, &e).Key == "price" {
				if r.TookEffect(v, &e) {
					t.Errorf("entry %d of n%d changed the price, though Ana may not", i, m.ID)
				}
				return
			}
		}
	}
	t.Fatal("no log has Ana's write")
}
