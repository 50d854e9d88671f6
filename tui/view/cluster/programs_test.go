package cluster

import (
	"regexp"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/config"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

func TestProgramsMatchState(t *testing.T) {
	viewtest.RunPrograms(t, effort.Pick(2, 12, 100),
		func(t *testing.T, in *view.Input, programs []*viewtest.Program, w, h int) {
			viewtest.Draw(t, New(), in, 14+w%50, 1+h%26)
			viewtest.CheckPrograms(t, viewtest.Draw(t, New(), in, w, h), in, programs)
		})
}

// TestLongWriteOfProgramIsInEveryLog is a regression test: an entry with a long key once left all logs empty.
func TestLongWriteOfProgramIsInEveryLog(t *testing.T) {
	r, p := viewtest.Start(t, config.Config{Nodes: 3, Seed: 7}, "campaign n1\nrun 1s"), &viewtest.Program{Client: 2}
	r.Campaign(&viewtest.Program{Client: 3, Name: "app", Lock: "job", Format: viewtest.HexQueue}, 1, 10)
	r.Send(p, 2, &pb.PutRequest{Key: []byte("/services/web/1"), Value: []byte("10.0.0.7:80")})
	r.Script("run 3s")
	for _, size := range [][2]int{{80, 18}, {120, 34}} {
		in, members := r.Input(), map[uint64]bool{}
		f := viewtest.Draw(t, New(), in, size[0], size[1])
		for _, x := range in.Targets {
			if x.Kind == view.Entry && x.Index == in.View.Leader().Raft.Last && strings.TrimSpace(f.PlainText(x.Rect)) != "" {
				members[uint64(x.Member)] = true
			}
		}
		if len(members) != 3 {
			t.Errorf("the newest entry is in %d logs:\n%s", len(members), f.Trimmed())
		}
	}
}

// TestPatroni replays what the first node of a Patroni cluster does: it takes the leader key with a plain put, and
// abandons its first lease.
func TestPatroni(t *testing.T) {
	r := viewtest.Start(t, config.Config{Nodes: 3, Seed: 7}, "campaign n1\nrun 1s")
	want := func(text string) {
		t.Helper()
		if got := strings.Join(r.Input().DescribePrograms(), "\n"); !regexp.MustCompile(text).MatchString(got) {
			t.Errorf("got %q, want %s", got, text)
		}
	}
	p := &viewtest.Program{Client: 2, Name: "Patroni"}
	for _, m := range []proto.Message{
		&pb.LeaseGrantRequest{ID: 1, TTL: 2}, &pb.LeaseGrantRequest{ID: 2, TTL: 20},
		&pb.PutRequest{Key: []byte("/db/leader"), Value: []byte("pg1"), Lease: 2},
	} {
		r.Send(p, 1, m)
		r.Script("run 2s")
	}
	want(`n1, lease [\d.]+/20 s, leads /db/leader$`)
	r.Send(p, 2, &pb.LeaseRevokeRequest{ID: 2})
	for r.View().Leader().Store.Revision < 3 { // stop before the response arrives
		r.Script("run 1ms")
	}
	want(`at n2$`)
}
