package cluster

import (
	"fmt"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// TestTimeoutsAreSwept checks that the timeouts of completed requests do not accumulate in the event queue, which every
// clone copies.
func TestTimeoutsAreSwept(t *testing.T) {
	for _, rpc := range []api.RPC{{}, {ID: 1}} {
		c, err := New(config.Config{Nodes: 1, Seed: 1, Profile: "etcd"}, t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		var e event.Event
		for range 300 {
			c.Step(&e)
		}
		for i := range 1000 {
			put := &api.Put{PutOp: mvcc.PutOp{Key: []byte("x"), Value: fmt.Append(nil, i)}}
			ask := &control.ClientAction{Caller: api.Caller{Via: raft.ID(1), RPC: rpc}, Body: put}
			if err := c.Do(control.Command{Kind: opcode.ClientPut, ClientAction: ask}, &e); err != nil {
				t.Fatal(err)
			}
			for op := e.Op; !c.opFinished(op); {
				c.Step(&e)
			}
		}
		if n := c.queue.Len(); n > 2*sweepThreshold {
			t.Errorf("%d events are still queued after 1000 completed requests (%v)", n, rpc)
		}
	}
}
