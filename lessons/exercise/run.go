package exercise

import (
	"fmt"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Limits of a random run. They keep the state small enough to read at a glance.
const (
	members    = 5
	maxEntries = 9
	maxTerm    = 9
	maxSteps   = 600
)

// packet is a message in flight.
type packet struct {
	raft.Message
	request raft.Message // the message whose delivery produced this one
	success bool         // whether the sender granted or accepted request
}

// run is a random run of Raft nodes on a network that loses, duplicates and reorders messages. Disks take no time.
type run struct {
	random   func(n int) int // returns a number in [0, n)
	nodes    []*raft.Node
	inFlight []packet
	isolated []raft.ID // members whose messages stay in flight for now
}

// dice returns a source of random numbers that is determined by its arguments.
func dice(seed, a, b uint64) func(n int) int {
	var counter uint64
	return func(n int) int {
		counter++
		return int(clock.Rand(seed, clock.ForExercise, a, b, counter) % uint64(n))
	}
}

func newRun(random func(n int) int) (*run, error) {
	r := &run{random: random}
	var conf raft.ConfState
	for id := raft.ID(1); id <= members; id++ {
		conf.Voters = append(conf.Voters, id)
	}
	for _, id := range conf.Voters {
		// Election timers never expire. CheckQuorum then has one effect: a stale AppendEntries gets a response, as in
		// the paper. MaxSizePerMsg allows three entries.
		n, err := raft.New(raft.Config{
			ID: id, ElectionTick: 2 * maxSteps, HeartbeatTick: 1, CheckQuorum: true, MaxInflight: 1, MaxSizePerMsg: 21,
			Rules: raft.Switches{
				NoNoop: true, NoVoteLease: true, VoteDespiteLeader: true, StayCandidate: true, SlowBacktrack: true,
			},
		}, raft.Persisted{Snapshot: raft.SnapshotMeta{Conf: conf}})
		if err != nil {
			return nil, err
		}
		r.nodes = append(r.nodes, n)
	}
	return r, nil
}

// step performs one random action. It returns the delivery if that is usable as an exercise, or else nil.
func (r *run) step() *Exercise {
	n := r.nodes[r.random(members)]
	switch roll, leads := r.random(100), n.Role() == raft.Leader; {
	case roll < 3:
		r.isolated = []raft.ID{raft.ID(r.random(members + 1)), raft.ID(r.random(members + 1))}
	case roll < 6 && !leads && n.View().Term < maxTerm:
		n.Campaign()
	case roll < 28 && leads && n.View().Last < maxEntries:
		_ = n.Propose([]byte{'x'}) // a leader without limits accepts every proposal
	case roll < 40 && leads:
		n.Tick()
	case roll >= 40 && len(r.inFlight) > 0:
		return r.transmit()
	}
	r.flush(n, packet{})
	return nil
}

// transmit loses, delivers or duplicates one message.
func (r *run) transmit() *Exercise {
	i := r.random(len(r.inFlight))
	p, roll := r.inFlight[i], r.random(10)
	blocked := slices.Contains(r.isolated, p.From) || slices.Contains(r.isolated, p.To)
	if blocked && roll < 5 {
		return nil
	}
	if roll > 0 {
		r.inFlight = slices.Delete(r.inFlight, i, i+1)
	}
	if blocked {
		return nil
	}
	return r.deliver(p)
}

func (r *run) deliver(p packet) *Exercise {
	n := r.nodes[p.To-1]
	e := &Exercise{Message: p.Message, Request: p.Message, Before: stateOf(n)}
	n.TakeTrace()
	_ = n.Step(p.Message) // only forwarded proposals and reads can fail
	trace := n.TakeTrace()
	e.After = stateOf(n)
	e.Success = traced(trace, raft.TraceVoteGranted) || traced(trace, raft.TraceAppended)
	r.flush(n, packet{request: p.Message, success: e.Success})
	switch p.Type {
	case raft.MsgVote:
		e.Topic, e.Case = Vote, e.voteCase(trace)
	case raft.MsgApp:
		e.Topic, e.Case = Append, e.appendCase(trace)
	case raft.MsgAppResp:
		e.Request, e.Success = p.request, p.success
		e.Topic, e.Case = Leader, e.leaderCase(trace)
	}
	if e.Case == "" || len(e.Before.Log) < 2 {
		return nil
	}
	return e
}

// flush persists, sends and applies the node's output. Each message is sent in a copy of envelope.
func (r *run) flush(n *raft.Node, envelope packet) {
	for ready, ok := n.Ready(); ok; ready, ok = n.Ready() {
		n.Durable(ready.Seq)
		for _, m := range slices.Concat(ready.Msgs, ready.AfterSync) {
			envelope.Message = m
			r.inFlight = append(r.inFlight, envelope)
		}
		if k := len(ready.Committed); k > 0 {
			n.Applied(ready.Committed[k-1].Index)
		}
	}
}

// maxRuns bounds the search for one exercise. The rarest case takes a few dozen runs.
const maxRuns = 10_000

// find plays random runs until one contains the wanted case. It depends only on its arguments.
func find(seed uint64, number int, want Case) (*Exercise, error) {
	for attempt := range uint64(maxRuns) {
		r, err := newRun(dice(seed, uint64(number), attempt+1))
		if err != nil {
			return nil, err
		}
		skip := r.random(maxSteps / 2) // otherwise common cases would always have short logs
		for i := range maxSteps {
			if e := r.step(); e != nil && e.Case == want && i >= skip {
				return e, nil
			}
		}
	}
	return nil, fmt.Errorf("no case %s in %d runs with seed %d", want, maxRuns, seed)
}
