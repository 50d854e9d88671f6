package client

import (
	"slices"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/lease"
)

// External clients, such as etcdctl, do their own authentication, timeouts, retries and reconnects. Their requests are
// relayed as they are, and every response is passed back.

// errGone is clientv3's error for a canceled request.
const errGone = "context canceled"

// relay sends the request of an external client.
func (c *Clients) relay(op *api.Op, e *event.Event) {
	by := *op.Caller
	if a, ok := op.Body.(*api.Auth); ok && a.Method == api.Authenticate {
		op.Login, op.Password, by.User = true, a.Password, a.User
	} else if i := slices.IndexFunc(c.tokens, func(l login) bool { return l.token == by.Token }); i >= 0 {
		by.User = c.tokens[i].user // for the invariant checker; members use the token
	}
	op.Caller, op.Token = &by, by.Token
	cl := c.Client(op.Client())
	cl.endpoint = by.Via
	c.register(op, cl)
	c.noteRequest(cl, op)
	e.Op = op.ID
	it := event.ScheduledEvent{Task: event.Task{Kind: event.ClientRequest, Op: op.ID, Cause: e.ID}, Member: op.Via}
	c.env.After(c.Config.Timing.Client, it)
}

// tokensRetained is the number of recent tokens whose user is known to observers.
const tokensRetained = 4096

// recordExternalToken records the user of a token issued to an external client.
func (c *Clients) recordExternalToken(o *api.Op, token string) {
	if token != "" {
		c.tokens = append(slices.Clip(c.tokens[max(0, len(c.tokens)+1-tokensRetained):]), login{
			user: o.Caller.User, token: token,
		})
	}
}

// parseLeaseID parses a hexadecimal lease ID. External clients cannot use tags.
func parseLeaseID(name string) (lease.ID, error) {
	id, err := strconv.ParseInt(name, 16, 64)
	if err != nil {
		return 0, &errdefs.CommandError{Reason: errdefs.NoSuchLease, Text: name}
	}
	return lease.ID(id), nil
}

// ExternalResponses returns the operations of external clients that received a response or watch events in e.
func (c *Clients) ExternalResponses(e *event.Event) (out []*api.Op) {
	switch e.Kind {
	case event.ClientResponse, event.WatchEvent:
		if o, _ := c.Op(e.Op); o != nil && o.Caller.External() {
			out = append(out, o)
		}
	case event.UserCommand:
		for _, o := range c.Ops {
			if e.Command().Kind == opcode.ExternalCall && o.ReturnEvent == e.ID && o.Mode() == api.Streaming {
				out = append(out, o)
			}
		}
	}
	return out
}

// calls returns the indexes of the pending external operations that belong to the given RPCs, or all if none are given.
func (c *Clients) calls(which []api.RPC) (at []int) {
	for i, o := range c.Ops {
		req := func(r api.RPC) bool { return r.Contains(o.Caller.RPC) }
		if o.State == api.OpPending && o.Caller.External() && (len(which) == 0 || slices.ContainsFunc(which, req)) {
			at = append(at, i)
		}
	}
	return at
}

// ExternalActions lists the actions on an external client's pending calls: cancel them, resume reading watch events
// ("fast"), request a progress notification, or stop reading watch events ("slow").
var ExternalActions = []string{"cancel", "fast", "progress", "slow"}

// ApplyExternalAction applies action, one of ExternalActions, to the pending calls of external clients that are listed
// in which. An empty list selects all pending calls.
func (c *Clients) ApplyExternalAction(action string, which []api.RPC, e *event.Event) {
	for _, i := range c.calls(which) {
		switch o := c.Ops[i]; {
		case action == "cancel":
			c.cancelExternal(i)
		case o.Mode() != api.Streaming:
		case action == "progress": // one notification covers the whole stream
			c.requestProgress(o, e)
			return
		default:
			c.Update(i, func(o *api.Op) { o.Slow = action == "slow" })
			c.env.FlushWatches(o.Via, e)
		}
	}
}

// cancelExternal ends a request whose caller has stopped waiting. A write can still take effect.
func (c *Clients) cancelExternal(i int) {
	c.Client(c.Ops[i].Client()).Pending--
	c.Update(i, func(o *api.Op) {
		o.State, o.ReturnTime, o.Err, o.LatestBatches = api.OpFailed, c.env.Now(), errGone, nil
		switch {
		case o.Mode() == api.Streaming:
			o.State, o.Err = api.OpDone, ""
		case o.Mutates():
			o.State = api.OpUnknown
		}
	})
}
