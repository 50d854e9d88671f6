package server

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

func TestDefragmenterBlocksReadsUntilItFinishes(t *testing.T) {
	f, d := newFixture(t, config.Config{}), &defragmenter{}
	d.inject(f.env, f.state, f.dir, f.lock, f)
	f.put("k", "v")
	d.start(request(1, &api.Defrag{}), newEvent())
	blocked := []bool{
		d.block(request(2, getBody("k"))), d.block(request(3, getBody("k"))),
		d.block(request(4, putBody("k", "v"))), d.block(request(5, &api.EndpointStatus{})),
	}
	equal(t, "get, get, put and status blocked", blocked, []bool{true, true, false, false})
	d.cancel(3)
	for f.hasTask(event.DefragStep) {
		equal(t, "lock held", f.lock.held(), true)
		f.takeTask(event.DefragStep)
		d.step(newEvent())
	}
	equal(t, "error", f.response(1).Err, "")
	equal(t, "lock held afterwards", f.lock.held(), false)
	equal(t, "resumed requests", f.handled, []api.OpID{2})
}
