package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/watch"
)

// watch returns the active watch with the given tag and its index, or nil.
func (c *Clients) watch(tag string) (*api.Op, int) {
	for i, o := range c.Ops {
		if o.Mode() == api.Streaming && o.State == api.OpPending && o.Caller.Tag == tag {
			return o, i
		}
	}
	return nil, 0
}

// CheckWatch returns an error unless tag names an active watch.
func (c *Clients) CheckWatch(tag string) error {
	if o, _ := c.watch(tag); o == nil {
		return &errdefs.CommandError{Reason: errdefs.NoSuchWatch, Text: tag}
	}
	return nil
}

// RequestProgress requests a progress notification for the watch with the given tag.
func (c *Clients) RequestProgress(tag string, e *event.Event) {
	o, _ := c.watch(tag)
	c.requestProgress(o, e)
}

func (c *Clients) requestProgress(o *api.Op, e *event.Event) {
	e.Op = o.ID
	c.env.After(c.Config.Timing.Client, event.ScheduledEvent{
		Task: event.Task{Kind: event.ProgressRequest, Op: o.ID, Cause: e.ID}, Member: o.Via,
	})
}

// StopReading makes the client stop receiving a watch's events until ResumeReading is called.
func (c *Clients) StopReading(tag string, e *event.Event) { c.pace(tag, true, e) }

// ResumeReading undoes StopReading and delivers the buffered events.
func (c *Clients) ResumeReading(tag string, e *event.Event) { c.pace(tag, false, e) }

func (c *Clients) pace(tag string, slow bool, e *event.Event) {
	o, i := c.watch(tag)
	e.Op = o.ID
	c.Update(i, func(o *api.Op) { o.Slow = slow })
	c.env.FlushWatches(o.Via, e)
}

// IsSlowWatcher reports whether a watch's client has stopped reading or is paused, so that events fill the watcher's
// buffer.
func (c *Clients) IsSlowWatcher(op api.OpID) bool {
	o, _ := c.Op(op)
	return o != nil && (o.Slow || c.pausedClient(o) != nil)
}

// watchRejected ends a watch that a member has rejected or canceled. If the error is specific to that member, the
// client switches endpoints.
func (c *Clients) watchRejected(i int, reason string, e *event.Event) {
	o := c.Ops[i]
	if o.Caller.Via == raft.None && (reason == apierr.ErrNoLeader || reason == apierr.ErrNotSupportedForLearner) {
		c.Client(o.Client()).endpoint = c.next(o.Via)
	}
	c.fail(i, reason, e)
}

// watchCreated handles the response to a watch creation, which determines the start revision.
func (c *Clients) watchCreated(it *event.ScheduledEvent, i int, e *event.Event) bool {
	if c.Ops[i].Via != it.Member || !c.env.IsUp(it.Member) {
		return false
	}
	if it.Response.Err != "" {
		c.watchRejected(i, it.Response.Err, e)
		return true
	}
	e.Note.Code = event.WatchCreated
	c.Update(i, func(o *api.Op) {
		o.Watch, o.Rev, o.Header = it.Response.Created, it.Response.Rev, it.Response.Header
		if o.NextRev == 0 {
			o.NextRev = it.Response.Rev + 1
		}
	})
	return true
}

// HandleWatchEvent delivers watch responses to a client. It returns false if the watch has ended.
func (c *Clients) HandleWatchEvent(it *event.ScheduledEvent, e *event.Event) bool {
	o, i := c.Op(it.Op)
	if o == nil || o.State != api.OpPending {
		return false
	}
	var events []mvcc.Event
	result := &event.ClientResult{}
	for _, b := range it.Response.Batches {
		if events == nil {
			events = slices.Clip(b.Events)
		} else {
			events = append(events, b.Events...)
		}
		if result.Rev = b.Revision; b.CompactRevision != 0 {
			e.Err, result.Rev = apierr.ErrCompacted, b.CompactRevision
		}
	}
	c.Update(i, func(o *api.Op) {
		c.makeRoom(o, api.EventsBytes(events))
		for _, b := range it.Response.Batches {
			c.receive(o, &b)
		}
		if o.Caller.External() {
			o.LatestBatches = it.Response.Batches
		}
	})
	result.N, result.Text = len(events), apitext.WatchEvents(events)
	e.Payload = result
	c.stepDone(c.Ops[i], e)
	return true
}

// crowded is the number of operations from which the watches of external clients keep only their latest events.
const crowded = 4 * opsRetained

// makeRoom drops the events that a watch has received so far if they are too large to keep, before it receives another
// n bytes. Those of an external client have already been forwarded, so only a few are kept.
func (c *Clients) makeRoom(o *api.Op, n int64) {
	limit := int64(bytesRetained / 4)
	if o.Caller.External() {
		limit, c.large = largeResponse, c.large || n > largeResponse
	}
	if o.ReceivedBytes > limit || o.Caller.External() && len(c.Ops) > crowded {
		o.Received, o.ReceivedBytes = nil, 0
	}
	o.ReceivedBytes += n
}

// maxReceived is the maximum number of a watch's events that are kept for display.
const maxReceived = 4096

// receive appends a batch of watch events to o.Received. The slice can be shared with views and clones, so it is copied
// first unless this copy of Clients owns it.
func (c *Clients) receive(o *api.Op, b *watch.Response) {
	switch {
	case len(o.Received) == 0:
		o.Received = slices.Clip(b.Events) // immutable, so the first append copies it
	case o.Owner != c.owner:
		o.Received, o.Owner = append(slices.Clip(o.Received), b.Events...), c.owner
	default:
		o.Received = append(o.Received, b.Events...)
	}
	if len(o.Received) > maxReceived {
		o.Received = o.Received[len(o.Received)-maxReceived/2:]
		o.ReceivedBytes = api.EventsBytes(o.Received)
	}
	o.Batches++
	o.Rev = b.Revision
	switch n := len(b.Events); {
	case n > 0:
		o.NextRev = b.Events[n-1].KV.ModRevision + 1
	case b.CompactRevision == 0:
		o.NextRev = max(o.NextRev, b.Revision+1) // a progress notification
	}
	if b.CompactRevision != 0 {
		o.State, o.Err, o.ReturnTime = api.OpFailed, apierr.ErrCompacted, c.env.Now()
		o.Compacted = b.CompactRevision
	}
}

// stream returns the active watch, keep-alive or observe operation with the given tag, or nil.
func (c *Clients) stream(tag string) *api.Op {
	i := slices.IndexFunc(c.Ops, func(o *api.Op) bool { return o.Cancellable() && o.Caller.Tag == tag })
	if i < 0 {
		return nil
	}
	return c.Ops[i]
}

// CheckStream returns an error unless tag names an active watch, keep-alive or observe operation.
func (c *Clients) CheckStream(tag string) error {
	if c.stream(tag) == nil {
		return &errdefs.CommandError{Reason: errdefs.NoSuchStream, Text: tag}
	}
	return nil
}

// Cancel ends the watch, keep-alive or observe operation with the given tag.
func (c *Clients) Cancel(tag string, e *event.Event) {
	o := c.stream(tag)
	e.AddChange(fault.Change{Kind: fault.StreamCanceled, Client: o.Client()})
	c.cancel(o.ID)
}

// reconnectDelay is how long a client waits before it tries the next member.
const reconnectDelay = 100 * clock.Millisecond

// Reconnect resumes a watch on the next member, starting at the first revision that the client has not received. The
// watch of an external client gets a connection reset instead.
func (c *Clients) Reconnect(id api.OpID, by uint64) {
	o, i := c.Op(id)
	if o == nil || o.State != api.OpPending {
		return
	}
	if o.Caller.External() {
		c.respond(o.ID, o.Via, &api.Response{Err: apierr.ErrConnReset}, by)
		return
	}
	if cl := c.pausedClient(o); cl != nil { // it reconnects when it resumes
		c.Update(i, func(o *api.Op) { o.Watch = 0 })
		again := event.ScheduledEvent{Task: event.Task{Kind: event.ClientRequest, Op: id, Cause: by}, Member: o.Via}
		cl.Defer(c.env.Now(), &again)
		return
	}
	cl := c.Client(o.Client())
	via := c.next(o.Via)
	if o.Caller.Via == raft.None {
		cl.endpoint = via
	}
	c.Update(i, func(o *api.Op) {
		if o.Via, o.Watch = via, 0; !c.Config.On(config.RuleWatchResume) {
			o.NextRev = 0
		}
	})
	c.post(id, via, reconnectDelay, by)
}
