package cluster

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/server"
	"etcdscope/mvcc"
)

// FuzzMemberRows restarts a member with arbitrary rows in its membership, alarm, lease and cluster buckets, and an
// arbitrary ConfState. The member must either run or fail with an error, and must not panic.
func FuzzMemberRows(f *testing.F) {
	f.Add([]byte("1"), []byte(`{"id":1,"peerURLs":["http://a"],"name":"n1"}`), []byte(`{"voters":[1,2]}`))
	f.Add([]byte("ff"), []byte(`{"id":255,"isLearner":true}`), []byte(`{"voters":[1],"learners":[1]}`))
	f.Add([]byte{8, 1, 16, 1}, []byte{}, []byte(`{"voters":[0,0,18446744073709551615]}`))
	f.Add([]byte{0, 0, 0, 0, 0, 0, 0, 1}, []byte{8, 1, 16, 60}, []byte(`null`))
	f.Add([]byte("2"), []byte(`{}`), []byte(`{"voters":[1,2,3],"voters_outgoing":[1],"learners_next":[2]}`))
	first, err := New(config.Config{Nodes: 1, Seed: 1}, f.TempDir())
	if err != nil {
		f.Fatal(err)
	}
	for e := (event.Event{}); first.member(1).Raft().Applied == 0; {
		first.Step(&e)
	}
	f.Fuzz(func(t *testing.T, key, value, conf []byte) {
		for _, bucket := range []mvcc.Bucket{
			mvcc.BucketMembers, mvcc.BucketMembersRemoved, mvcc.BucketAlarm, mvcc.BucketLease, mvcc.BucketCluster,
		} {
			c, err := first.Clone()
			if err != nil {
				t.Fatal(err)
			}
			defer closeCluster(t, c)
			m := c.member(1)
			if len(key) > 0 {
				m.Store().SetRow(bucket, string(key), value)
			}
			m.Store().SetRow(mvcc.BucketMeta, "confState", conf)
			if err := m.Store().Commit(); err != nil {
				t.Fatal(err)
			}
			checkRestartOrError(t, c, m)
		}
	})
}

// checkRestartOrError restarts m and checks that it either reports an error or can run, be viewed and be cloned.
func checkRestartOrError(t *testing.T, c *Cluster, m *server.Server) {
	var e event.Event
	if err := c.Do(ToMembers(opcode.Restart, 1), &e); err != nil {
		t.Fatal(err)
	}
	if !m.Up() {
		if m.DownReason() == "" {
			t.Fatal("the member is down without a reason")
		}
		return
	}
	c.View()
	c.StateHash()
	for range 60 {
		c.Step(&e)
		e.Reason()
	}
	d, err := c.Clone()
	if err != nil {
		t.Fatal(err)
	}
	closeCluster(t, d)
}
