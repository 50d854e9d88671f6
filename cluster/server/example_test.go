package server_test

import (
	"fmt"
	"os"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/server"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// simulation is a minimal discrete-event simulator: a queue of pending events, and the responses that clients got.
type simulation struct {
	now       clock.Time
	queue     clock.Queue[func(e *event.Event)]
	servers   map[raft.ID]*server.Server
	responses map[api.OpID]*api.Response
}

// host implements server.Host for one member. Every message takes a millisecond.
type host struct {
	*simulation
	id raft.ID
}

func (h host) Now() clock.Time { return h.now }

func (h host) Schedule(at clock.Time, task event.Task) {
	h.queue.Push(at, func(e *event.Event) { h.servers[h.id].Do(&task, e) })
}

func (h host) Send(msg *transport.Message, _ *event.Event) {
	h.queue.Push(h.now+clock.Millisecond, func(e *event.Event) { h.servers[msg.To].Deliver(msg, e) })
}

func (h host) SendToPeer(to raft.ID, task event.Task) bool {
	task.From = h.id
	h.queue.Push(h.now+clock.Millisecond, func(e *event.Event) { h.servers[to].Do(&task, e) })
	return true
}

func (h host) Respond(to api.OpID, resp *api.Response, _ uint64) { h.responses[to] = resp }

func (host) ClientReady(api.OpID) bool                           { return true }
func (host) ActiveSince(raft.ID) (clock.Time, bool)              { return 0, true }
func (host) ConnectedSince(raft.ID, clock.Time) bool             { return true }
func (host) RequestOf(raft.Term, raft.Index) api.OpID            { return 0 }
func (host) Trace([]raft.TraceEvent, []raft.Entry, *event.Event) {}

// call sends a request to a member and runs the simulation until the response arrives.
func (sim *simulation) call(id raft.ID, req api.Request) *api.Response {
	req.Caller = &api.Caller{}
	sim.servers[id].Serve(&req, &event.Event{})
	for sim.responses[req.ID] == nil {
		next, _ := sim.queue.Pop()
		sim.now = next.At
		next.Value(&event.Event{})
	}
	return sim.responses[req.ID]
}

// This example runs three servers on a minimal Host, writes a key through one and reads it through another.
func Example() {
	dir, err := os.MkdirTemp("", "example")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(dir)
	cfg, err := config.Config{Nodes: 3}.Complete()
	if err != nil {
		panic(err)
	}
	sim := &simulation{servers: map[raft.ID]*server.Server{}, responses: map[api.OpID]*api.Response{}}
	for id := raft.ID(1); id <= 3; id++ {
		sim.servers[id] = server.New(id, host{sim, id}, &cfg, dir, nil)
		sim.servers[id].Start(0)
		defer sim.servers[id].Close()
	}
	put := sim.call(1, api.Request{
		ID: 1, Body: &api.Put{PutOp: mvcc.PutOp{Key: []byte("city"), Value: []byte("Zürich")}},
	})
	fmt.Println("n1 stored the key at revision", put.Rev)
	get := sim.call(3, api.Request{ID: 2, Body: &api.Get{RangeOp: mvcc.RangeOp{Key: []byte("city")}}})
	fmt.Printf("n3 has %s = %s\n", get.KVs[0].Key, get.KVs[0].Value)
	// Output:
	// n1 stored the key at revision 2
	// n3 has city = Zürich
}
