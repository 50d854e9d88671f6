package cluster

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/client"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// Clients returns the simulated clients, for actions that control them.
func (c *Cluster) Clients() *client.Clients { return c.clients }

// clientEnv is the environment that the simulator provides to its clients.
type clientEnv struct{ cluster *Cluster }

// Now returns the simulation time.
func (s clientEnv) Now() clock.Time { return s.cluster.now }

// Event returns the ID of the event in progress.
func (s clientEnv) Event() uint64 { return s.cluster.events + 1 }

// After schedules a client's action or request. A progress request is tied to the member's current incarnation, because
// it travels over the existing connection.
func (s clientEnv) After(d clock.Time, it event.ScheduledEvent) {
	if it.Kind == event.ProgressRequest {
		it.Incarnation = s.cluster.member(it.Member).Incarnation()
	}
	s.cluster.after(d, it)
}

// Size returns the number of members.
func (s clientEnv) Size() int { return len(s.cluster.members) }

// IsUp reports whether a member is up.
func (s clientEnv) IsUp(id raft.ID) bool { return s.cluster.member(id).Up() }

// IsServing reports whether clients may choose the member as their endpoint.
func (s clientEnv) IsServing(id raft.ID) bool { return s.cluster.selectable(id) }

// Leader returns the ID of the leader, or raft.None.
func (s clientEnv) Leader() raft.ID { return s.cluster.leader() }

// TimeoutError returns the error that the member serving o would report if o timed out now.
func (s clientEnv) TimeoutError(o *api.Op) string {
	return s.cluster.member(o.Via).TimeoutError(&o.Request, o.CallTime)
}

// Forget cancels a request on all members. It may be pending on several: a promotion, for example, is forwarded to the
// leader.
func (s clientEnv) Forget(id api.OpID) {
	for _, m := range s.cluster.members {
		m.Cancel(id)
	}
	s.cluster.sweepTimeouts()
}

// FlushWatches makes a member, or all members if from is raft.None, send their buffered watch responses.
func (s clientEnv) FlushWatches(from raft.ID, e *event.Event) {
	for _, m := range s.cluster.members {
		if from == raft.None || from == m.ID() {
			m.FlushWatches(e)
		}
	}
}

// clientRequest handles the arrival of a client request at a member.
func (c *Cluster) clientRequest(it *event.ScheduledEvent, e *event.Event) bool {
	o, _ := c.clients.Op(it.Op)
	if o == nil || o.State != api.OpPending || o.Mode() == api.Streaming && o.Via != it.Member {
		return false
	}
	m := c.member(it.Member)
	e.Incarnation = m.Incarnation()
	if !m.Up() || m.Stopping() && it.From == raft.None {
		e.Err = apierr.ErrConnRefused
		c.clients.HandleConnectionRefused(o, e)
		return true
	}
	if e.Err = c.handshake(o.Caller); e.Err != "" {
		c.clients.HandleFailedHandshake(o, e)
		return true
	}
	it.Request = &o.Request
	return m.Do(&it.Task, e)
}

// handshake returns the error of the caller's TLS handshake, or "". Only etcdctl command lines are checked: the other
// simulated clients are configured correctly, and external clients have real connections.
func (c *Cluster) handshake(a *api.Caller) string {
	if a.WriteOut == "" && a.CACert == "" {
		return ""
	}
	return c.config.Flags.ClientTLS.Handshake(config.TLS{CA: a.CACert, Cert: a.Cert, Key: a.KeyFile})
}
