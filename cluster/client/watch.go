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

// watch returns the watch with a tag that goes on, or nil.
func (c *Clients) watch(tag string) (*api.Op, int) {
	for i, o := range c.Ops {
		if o.Mode() == api.Streaming && o.State == api.OpPending && o.Caller.Tag == tag {
			return o, i
		}
	}
	return nil, 0
}

// CheckWatch refuses a tag that no watch has.
func (c *Clients) CheckWatch(tag string) error {
	if o, _ := c.watch(tag); o == nil {
		return &errdefs.CommandError{Reason: errdefs.NoSuchWatch, Text: tag}
	}
	return nil
}

// AskProgress lets the client of a watch ask how far it is.
func (c *Clients) AskProgress(tag string, e *event.Event) {
	o, _ := c.watch(tag)
	c.askProgress(o, e)
}

func (c *Clients) askProgress(o *api.Op, e *event.Event) {
	e.Op = o.ID
	c.world.After(c.Config.Timing.Client, event.ScheduledEvent{
		Task: event.Task{Kind: event.ProgressRequest, Op: o.ID, Cause: e.ID}, Member: o.Via,
	})
}

// StopReading lets the client of a watch take nothing until Read.
func (c *Clients) StopReading(tag string, e *event.Event) { c.pace(tag, true, e) }

// Read lets the client of a watch take everything at once again.
func (c *Clients) Read(tag string, e *event.Event) { c.pace(tag, false, e) }

func (c *Clients) pace(tag string, slow bool, e *event.Event) {
	o, i := c.watch(tag)
	e.Op = o.ID
	c.Update(i, func(o *api.Op) { o.Slow = slow })
	c.world.Read(o.Via, e)
}

// Slow says whether the client of a watch takes nothing, or is paused: what comes for it fills the buffer of its
// watcher.
func (c *Clients) Slow(op api.OpID) bool {
	o, _ := c.Op(op)
	return o != nil && (o.Slow || c.pausedClient(o) != nil)
}

// watchRefused ends a watch that a member does not serve (any more). Where another member would, the client's next
// request goes elsewhere.
func (c *Clients) watchRefused(i int, why string, e *event.Event) {
	o := c.Ops[i]
	if o.Caller.Via == raft.None && (why == apierr.ErrNoLeader || why == apierr.ErrNotSupportedForLearner) {
		c.Client(o.Client()).endpoint = c.next(o.Via)
	}
	c.fails(i, why, e)
}

// watchCreated tells a client that its watch stands, and from which revision it follows.
func (c *Clients) watchCreated(it *event.ScheduledEvent, i int, e *event.Event) bool {
	if c.Ops[i].Via != it.Member || !c.world.Runs(it.Member) {
		return false
	}
	if it.Response.Err != "" {
		c.watchRefused(i, it.Response.Err, e)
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

// WatchEvent is the arrival of batches at a watching client.
func (c *Clients) WatchEvent(it *event.ScheduledEvent, e *event.Event) bool {
	o, i := c.Op(it.Op)
	if o == nil || o.State != api.OpPending {
		return false
	}
	if o.Caller.External() && o.LargerThan(largeAnswer) { // the program has them
		c.Update(i, func(o *api.Op) { o.Received = nil })
	}
	var events []mvcc.Event
	told := &event.ClientResult{}
	for _, b := range it.Response.Batches {
		events = append(events, b.Events...)
		told.Rev = b.Revision
		c.Update(i, func(o *api.Op) { c.receive(o, &b) })
		if b.CompactRevision != 0 {
			e.Err, told.Rev = apierr.ErrCompacted, b.CompactRevision
		}
	}
	if o.Caller.External() {
		c.Update(i, func(o *api.Op) { o.LatestBatches = it.Response.Batches })
	}
	told.N, told.Text = len(events), apitext.WatchEvents(events)
	e.Payload = told
	c.stepped(c.Ops[i], e)
	return true
}

// seenMax is how many of the newest events of a watch are kept for the picture.
const seenMax = 4096

// receive adds one batch to what the client has seen. The list may be shared with views and clones, so only
// its owner appends in place.
func (c *Clients) receive(o *api.Op, b *watch.Response) {
	if o.Owner != c.owner {
		o.Received, o.Owner = append(o.Received[:len(o.Received):len(o.Received)], b.Events...), c.owner
	} else {
		o.Received = append(o.Received, b.Events...)
	}
	if len(o.Received) > seenMax {
		o.Received = o.Received[len(o.Received)-seenMax/2:]
	}
	o.Batches++
	o.Rev = b.Revision
	switch n := len(b.Events); {
	case n > 0:
		o.NextRev = b.Events[n-1].KV.ModRevision + 1
	case b.CompactRevision == 0:
		o.NextRev = max(o.NextRev, b.Revision+1) // progress
	}
	if b.CompactRevision != 0 {
		o.State, o.Err, o.Returned = api.OpFailed, apierr.ErrCompacted, c.world.Now()
		o.Compacted = b.CompactRevision
	}
}

// stream returns the watch, the keep-alive or the observation with a tag that goes on, or nil.
func (c *Clients) stream(tag string) *api.Op {
	i := slices.IndexFunc(c.Ops, func(o *api.Op) bool { return o.Cancellable() && o.Caller.Tag == tag })
	if i < 0 {
		return nil
	}
	return c.Ops[i]
}

// CheckStream refuses a tag of nothing that goes on until it is cancelled.
func (c *Clients) CheckStream(tag string) error {
	if c.stream(tag) == nil {
		return &errdefs.CommandError{Reason: errdefs.NoSuchStream, Text: tag}
	}
	return nil
}

// Cancel ends what goes on under a tag.
func (c *Clients) Cancel(tag string, e *event.Event) {
	o := c.stream(tag)
	e.AddChange(fault.Change{Kind: fault.StreamCanceled, Client: o.Client()})
	c.cancel(o.ID)
}

// reconnectDelay is how long a watching client waits before it tries the next member.
const reconnectDelay = 100 * clock.Millisecond

// Reconnect lets a watching client try the next member, from where it stopped.
func (c *Clients) Reconnect(id api.OpID, by uint64) {
	o, i := c.Op(id)
	if o == nil || o.State != api.OpPending {
		return
	}
	if o.Caller.External() {
		c.respond(o.ID, o.Via, &api.Response{Err: apierr.ErrConnReset}, by)
		return
	}
	if cl := c.pausedClient(o); cl != nil { // it notices when it goes on
		c.Update(i, func(o *api.Op) { o.Watch = 0 })
		again := event.ScheduledEvent{Task: event.Task{Kind: event.ClientRequest, Op: id, Cause: by}, Member: o.Via}
		cl.Keep(c.world.Now(), &again)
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
