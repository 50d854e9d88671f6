package server

import (
	"testing"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

// newReadLoop returns a readLoop in which request 1 has started a round and request 2 has arrived later.
func newReadLoop(f *fixture) *readLoop {
	l := &readLoop{}
	l.inject(f.env, f.raft, f.state, f.lock, f)
	l.enqueue(request(1, getBody("k")), newEvent())
	l.enqueue(request(2, getBody("k")), newEvent())
	return l
}

func TestReadLoopWaitsForTheReadIndex(t *testing.T) {
	f := newFixture(t, config.Config{})
	l := newReadLoop(f)
	equal(t, "ReadIndex requests", len(f.raft.readIndexes), 1)
	l.confirm(f.raft.readState(5), newEvent())
	l.serveConfirmed(newEvent())
	f.wantNoResponse(1)

	f.put("k", "v")
	f.state.applied = 5
	l.serveConfirmed(newEvent())
	equal(t, "keys found", len(f.response(1).KVs), 1)
	f.wantNoResponse(2)
	equal(t, "ReadIndex requests after the round", len(f.raft.readIndexes), 2)
}

func TestReadLoopIgnoresTheResponseToAnEarlierAttempt(t *testing.T) {
	f := newFixture(t, config.Config{})
	l := newReadLoop(f)
	stale := f.raft.readState(0)
	f.host.now = readIndexRetryTime - 1
	l.retry()
	equal(t, "ReadIndex requests before the retry time", len(f.raft.readIndexes), 1)
	f.host.now++
	l.retry()
	l.confirm(stale, newEvent())
	l.serveConfirmed(newEvent())
	f.wantNoResponse(1)
	l.confirm(f.raft.readState(0), newEvent())
	l.serveConfirmed(newEvent())
	f.response(1)
}

func TestReadLoopFailsTheRoundOnALeaderChange(t *testing.T) {
	f := newFixture(t, config.Config{})
	l := newReadLoop(f)
	f.raft.view.Lead = 2
	l.leaderChanged(newEvent())
	equal(t, "error", f.response(1).Err, apierr.ErrLeaderChanged)
	equal(t, "request 2 is in the next round", l.isUnconfirmed(2), true)
}

func TestReadLoopTimesOutByRound(t *testing.T) {
	f := newFixture(t, config.Config{})
	l := newReadLoop(f)
	limit := f.env.config.Timing.Request
	f.host.now = limit
	l.timeout(request(2, getBody("k")), newEvent())
	equal(t, "error", f.response(1).Err, apierr.ErrTimeout)
	f.wantNoResponse(2)
	equal(t, "request with a new timer", f.takeTask(event.RequestTimeout).Op, 2)
	equal(t, "its deadline", f.host.now, 2*limit)
}
