package whatif_test

import (
	"errors"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/whatif"
)

func TestLargeClusterIsNotCopied(t *testing.T) {
	s := start(t, config.Config{Nodes: 5})
	exec(t, s, "run 500ms")
	for !s.Large() {
		big, err := command.FromExternal(api.Caller{Via: 1, Client: 2}, &pb.PutRequest{
			Key: []byte("big"), Value: make([]byte, 1<<20),
		})
		if err := errors.Join(err, s.Do(big)); err != nil {
			t.Fatal(err)
		}
		exec(t, s, "run 100ms")
	}
	exec(t, s, "crash n1 n2 n3", "run 2s")
	var r explain.Reader
	m := r.SteadyState(now(s))
	if remedy, err := whatif.Advise(s, &m); err != nil || remedy.Kind != "" {
		t.Errorf("got the remedy %+v and the error %v, want neither", remedy, err)
	}
	q, err := whatif.NewInquiry(s, now(s), &m)
	if err != nil {
		t.Fatal(err)
	}
	if err := q.Finish(); err != nil {
		t.Fatal(err)
	}
	if f := q.Finding(); f.Verdict != whatif.TooLarge || f.Replays != 0 || q.Remedy().Kind != "" {
		t.Errorf("got the finding %+v and the remedy %+v", f, q.Remedy())
	}
}
