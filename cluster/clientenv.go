package cluster

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/client"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// Clients are those of this world, for orders that are about them.
func (c *Cluster) Clients() *client.Clients { return c.clients }

// clientEnv are the world as clients find it.
type clientEnv struct{ cluster *Cluster }

// Now is the true time.
func (s clientEnv) Now() clock.Time { return s.cluster.now }

// Event is the ID of the event that happens.
func (s clientEnv) Event() uint64 { return s.cluster.events + 1 }

// After plans what clients do or send. A question about a watch goes over the connection that stands.
func (s clientEnv) After(d clock.Time, it event.ScheduledEvent) {
	if it.Kind == event.ProgressRequest {
		it.Incarnation = s.cluster.member(it.Member).Incarnation()
	}
	s.cluster.after(d, it)
}

// Size is how many members there are.
func (s clientEnv) Size() int { return len(s.cluster.members) }

// Runs says whether a member does.
func (s clientEnv) Runs(id raft.ID) bool { return s.cluster.member(id).Up() }

// Serves says whether clients choose a member by themselves.
func (s clientEnv) Serves(id raft.ID) bool { return s.cluster.selectable(id) }

// Leader is the leader, or None.
func (s clientEnv) Leader() raft.ID { return s.cluster.leader() }

// TimesOut is what the member says that holds the request.
func (s clientEnv) TimesOut(o *api.Op) string {
	return s.cluster.member(o.Via).TimeoutError(&o.Request, o.Called)
}

// Forget tells all members: a request may wait at several, as a promotion does at the leader, whoever was asked.
func (s clientEnv) Forget(id api.OpID) {
	for _, m := range s.cluster.members {
		m.Cancel(id)
	}
	s.cluster.sweepTimeouts()
}

// Read lets members deliver what they hold back for watches.
func (s clientEnv) Read(from raft.ID, e *event.Event) {
	for _, m := range s.cluster.members {
		if from == raft.None || from == m.ID() {
			m.FlushWatches(e)
		}
	}
}

// clientRequest is the arrival of a request at a member.
func (c *Cluster) clientRequest(it *event.ScheduledEvent, e *event.Event) bool {
	o, _ := c.clients.Op(it.Op)
	if o == nil || o.State != api.OpPending || o.Mode() == api.Streaming && o.Via != it.Member {
		return false
	}
	m := c.member(it.Member)
	e.Incarnation = m.Incarnation()
	if !m.Up() {
		e.Err = apierr.ErrConnRefused
		c.clients.Refused(o, e)
		return true
	}
	it.Request = &o.Request
	return m.Do(&it.Task, e)
}
