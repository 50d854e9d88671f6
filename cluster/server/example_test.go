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

// room is where three servers stand: a list of what is due, and the answers for clients.
type room struct {
	now     clock.Time
	due     clock.Queue[func(e *event.Event)]
	servers map[raft.ID]*server.Server
	answers map[api.OpID]*api.Response
}

// host is the place of one server in the room.
type host struct {
	*room
	id raft.ID
}

func (h host) Now() clock.Time { return h.now }

func (h host) Schedule(at clock.Time, w event.Task) {
	h.due.Push(at, func(e *event.Event) { h.servers[h.id].Do(&w, e) })
}

func (h host) Send(msg *transport.Message, _ *event.Event) {
	h.due.Push(h.now+clock.Millisecond, func(e *event.Event) { h.servers[msg.To].Deliver(msg, e) })
}

func (h host) SendToPeer(to raft.ID, w event.Task) bool {
	w.From = h.id
	h.due.Push(h.now+clock.Millisecond, func(e *event.Event) { h.servers[to].Do(&w, e) })
	return true
}

func (h host) Respond(to api.OpID, r *api.Response, _ uint64) { h.answers[to] = r }

func (host) ClientReady(api.OpID) bool                           { return true }
func (host) ConnectedSince(raft.ID, clock.Time) bool             { return true }
func (host) RequestOf(raft.Term, raft.Index) api.OpID            { return 0 }
func (host) Trace([]raft.TraceEvent, []raft.Entry, *event.Event) {}

// ask gives a server a request and lets things happen until the answer is there.
func (r *room) ask(id raft.ID, o api.Request) *api.Response {
	o.Caller = &api.Caller{}
	r.servers[id].Serve(&o, &event.Event{})
	for r.answers[o.ID] == nil {
		next, _ := r.due.Pop()
		r.now = next.At
		next.What(&event.Event{})
	}
	return r.answers[o.ID]
}

// Three servers need a clock, and a host that carries what they send. One takes a put, another one has it.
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
	r := &room{servers: map[raft.ID]*server.Server{}, answers: map[api.OpID]*api.Response{}}
	for id := raft.ID(1); id <= 3; id++ {
		r.servers[id] = server.New(id, host{r, id}, &cfg, dir, nil)
		r.servers[id].Start(0)
		defer r.servers[id].Close()
	}
	put := r.ask(1, api.Request{
		ID: 1, Body: &api.Put{PutOp: mvcc.PutOp{Key: []byte("city"), Value: []byte("Zürich")}},
	})
	fmt.Println("n1 has stored it as revision", put.Rev)
	get := r.ask(3, api.Request{ID: 2, Body: &api.Get{RangeOp: mvcc.RangeOp{Key: []byte("city")}}})
	fmt.Printf("n3 has %s = %s\n", get.KVs[0].Key, get.KVs[0].Value)
	// Output:
	// n1 has stored it as revision 2
	// n3 has city = Zürich
}
