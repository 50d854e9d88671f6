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

// TestAnswersLeaveNothingBehind: what ends a request that takes too long is not in the queue any more when the request
// was answered. Every copy of the world has a copy of the queue.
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
			t.Errorf("%d plans are left of 1000 requests that were answered (%v)", n, rpc)
		}
	}
}
