package cluster

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/server"
	"etcdscope/mvcc"
)

// opBytes is the estimated memory use of one operation, across the client, the members and their views.
const opBytes = 1 << 10

// Bytes returns an estimate of the memory that c does not share with its clones.
func (c *Cluster) Bytes() int64 {
	total := 64<<10 + c.queue.Bytes() + int64(len(c.clients.Ops))*opBytes
	for _, m := range c.members {
		total += m.MemoryBytes() + 8<<10
	}
	return total
}

// Footprint returns an estimate of all the memory that c holds, in bytes, including its files and what its pending
// writes will need. It takes time proportional to the length of the logs and the number of operations.
func (c *Cluster) Footprint() int64 {
	total := c.queue.Bytes() + int64(c.queue.Len()+len(c.held))*server.MessageMemory
	most := int64(0)
	for _, m := range c.members {
		own, shared := m.Footprint()
		total, most = total+own, max(most, shared)
	}
	return total + most + c.clients.MemoryBytes(c.copiesOfWrite())
}

// copiesOfWrite returns how often a written value is held: in the request, the log entry and the interned value, and in
// the WAL and the backend of every member.
func (c *Cluster) copiesOfWrite() int64 { return 3 + 2*int64(len(c.members)) }

// RequestCost returns an estimate of the bytes that sending a request allocates, up to the time when all members have
// applied it. Only a write that is small enough to be proposed is copied.
func (c *Cluster) RequestCost(a *control.ClientAction) int64 {
	if a == nil || a.Body == nil {
		return 0
	}
	n, request := api.BodyBytes(a.Body), api.Request{Body: a.Body}
	if request.IsProposal() {
		n += min(n, int64(c.config.Flags.MaxMessage())) * (c.copiesOfWrite() - 1)
	}
	return n
}

// EventCost returns an estimate of the bytes that e, the latest event, has allocated, not counting its command or the
// fixed size of an event. They stay alive as long as the event or a later clone does.
func (c *Cluster) EventCost(e *event.Event) int64 {
	n := int64(8 * len(e.Leases))
	switch p := e.Payload.(type) {
	case *event.Applied:
		n += int64(p.N) * mvcc.RowMemory
	case *event.ClientResult:
		n += int64(len(p.Text))
	}
	for _, m := range e.Sent {
		n += m.Size
	}
	switch {
	case e.Member == 0:
	case e.Kind == event.SnapshotInstall, e.Kind == event.RestoreStep, e.Note.Code == event.DefragDone:
		n += c.reloadCost(c.member(e.Member))
	case e.Kind == event.BatchStart:
		n += max(0, c.member(e.Member).PendingBytes()-ordinaryBatch)
	}
	for i := range e.Changes {
		for _, id := range e.Changes[i].Members {
			if e.Changes[i].Kind == fault.Started && int(id) <= len(c.members) {
				n += c.reloadCost(c.member(id))
			}
		}
	}
	return n
}

// ordinaryBatch is the size in bytes up to which a backend commit counts as paid for by its requests. A larger one can
// come from small requests, such as puts that keep the existing value.
const ordinaryBatch = 8 << 20

// reloadCost estimates the bytes that a member allocates when it loads or rewrites its files.
func (c *Cluster) reloadCost(m *server.Server) int64 {
	own, _ := m.Footprint()
	return own / 2
}
