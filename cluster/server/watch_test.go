package server

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

func newWatchServer(f *fixture) *watchServer {
	w := &watchServer{}
	w.inject(f.env, f.raft, f.state, f.lock)
	return w
}

// watchedValues returns the values in the watch events that the client op has received.
func watchedValues(f *fixture, op api.OpID) (values []string) {
	for _, resp := range f.host.responses[op] {
		for _, batch := range resp.Batches {
			for _, ev := range batch.Events {
				values = append(values, string(ev.KV.Value))
			}
		}
	}
	return values
}

func TestWatchServerHoldsEventsForASlowClient(t *testing.T) {
	f := newFixture(t, config.Config{})
	w := newWatchServer(f)
	w.create(request(1, &api.Watch{Key: []byte("k")}), newEvent())
	f.host.slowClient = true
	f.put("k", "v")
	w.flush(newEvent())
	equal(t, "events while the client is slow", watchedValues(f, 1), nil)
	f.host.slowClient = false
	w.flush(newEvent())
	equal(t, "events", watchedValues(f, 1), []string{"v"})
}

func TestWatchServerSyncsFromAnOldRevision(t *testing.T) {
	f := newFixture(t, config.Config{})
	w := newWatchServer(f)
	f.put("k", "a")
	f.put("k", "b")
	req := request(1, &api.Watch{Key: []byte("k")})
	req.NextRev = 2
	w.create(req, newEvent())
	w.progress(&event.Task{Op: 1}, newEvent())
	f.response(1) // the creation; an unsynced watcher gets no progress notification
	f.takeTask(event.WatchSync)
	w.sync(newEvent())
	equal(t, "events", watchedValues(f, 1), []string{"a", "b"})
}

func TestWatchServerCancelsWatchesThatRequireALeader(t *testing.T) {
	f := newFixture(t, config.Config{})
	w := newWatchServer(f)
	w.create(request(1, &api.Watch{Key: []byte("k"), RequireLeader: true}), newEvent())
	w.create(request(2, &api.Watch{Key: []byte("k")}), newEvent())
	f.raft.view.Lead = raft.None
	clear(f.host.responses)
	for range maxNoLeaderCnt * f.env.config.Timing.ElectionMin {
		f.wantNoResponse(1)
		w.monitorLeader(newEvent())
	}
	equal(t, "error", f.response(1).Err, apierr.ErrNoLeader)
	f.wantNoResponse(2)
}
