package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// CheckPause returns an error if the client does not exist or is already in the requested state.
func (c *Clients) CheckPause(id int, pause bool) error {
	i := slices.IndexFunc(c.list, func(cl *client) bool { return cl.id == id })
	switch {
	case i < 0:
		return &errdefs.CommandError{Reason: errdefs.ClientNotStarted, Client: id}
	case pause && c.list[i].paused:
		return &errdefs.CommandError{Reason: errdefs.ClientAlreadyPaused, Client: id}
	case !pause && !c.list[i].paused:
		return &errdefs.CommandError{Reason: errdefs.ClientNotPaused, Client: id}
	}
	return nil
}

// CheckNotPaused returns an error if the client is paused.
func (c *Clients) CheckNotPaused(id int) error {
	if slices.ContainsFunc(c.list, func(cl *client) bool { return cl.id == id && cl.paused }) {
		return &errdefs.CommandError{Reason: errdefs.ClientPaused, Client: id}
	}
	return nil
}

// Pause suspends a client like SIGSTOP. It sends no keep-alives, and its responses are queued.
func (c *Clients) Pause(id int, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.ClientPaused, Client: id})
	c.Client(id).paused = true
}

// Resume resumes a paused client. Events that became due in the meantime are delivered immediately.
func (c *Clients) Resume(id int, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.ClientResumed, Client: id})
	cl := c.Client(id)
	cl.paused = false
	for _, it := range cl.stash {
		c.env.After(max(0, it.At-c.env.Now()), it.Value)
	}
	cl.stash = nil
	c.env.FlushWatches(raft.None, e)
}

// PausedRecipient returns the client that would handle the scheduled event if that client is paused, or else nil.
func (c *Clients) PausedRecipient(it *event.ScheduledEvent) *client {
	switch it.Kind {
	case event.ClientResponse, event.ClientTimeout, event.KeepAliveDue, event.WatchEvent:
		if o, _ := c.Op(it.Op); o != nil {
			return c.pausedClient(o)
		}
	}
	return nil
}

// pausedClient returns the client of o if it is paused, or else nil.
func (c *Clients) pausedClient(o *api.Op) *client {
	for _, cl := range c.list {
		if cl.id == o.Client() && cl.paused {
			return cl
		}
	}
	return nil
}

// Defer queues an event until the client resumes.
func (cl *client) Defer(at clock.Time, it *event.ScheduledEvent) {
	cl.stash = append(cl.stash, clock.Item[event.ScheduledEvent]{At: at, Value: *it})
}
