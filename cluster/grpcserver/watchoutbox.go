package grpcserver

import (
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/etcdctl"
)

// Thresholds for the number of responses in a stream's outbox. When the number rises to lagging, the member is told
// that the client is slow and starts buffering events, as etcd does. When the number falls to caughtUp, the member
// resumes sending.
const (
	lagging  = 128
	caughtUp = 8
	// perWatch raises lagging for each further watch of the stream. One write can queue a response for all of them at
	// once, which says nothing about the client, and telling the member costs as much as the write.
	perWatch = 4
)

// notification is an item in a stream's outbox: a member's response to a watcher, or one produced by this package.
type notification struct {
	to    *watcher
	op    *api.Op
	check int               // see stalls
	first bool              // whether it responds to the create request
	own   *pb.WatchResponse // if not nil, sent instead of op
	sent  chan struct{}     // if not nil, closed after sending
}

// push adds n to the outbox. It must be called on the session's goroutine.
func (w *watchStream) push(n notification) {
	n.check = w.owner.stalls.checks
	defer w.owner.stalls.noteQueued(w, &n)
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.calls == nil {
		return
	}
	if n.to != nil && (n.op == nil || n.op.State != api.OpPending) && w.calls[n.to.call] {
		w.owner.shares.watches.release(n.to.call.charged)
		delete(w.calls, n.to.call)
	}
	w.outbox = append(w.outbox, n)
	if len(w.outbox) >= lagging+perWatch*max(0, len(w.calls)-1) && (!w.slow || n.first) {
		w.slow = true
		w.owner.queue.put(&call{command: externalAction(actionSlow, w.rpc)})
	}
	select {
	case w.ready <- struct{}{}:
	default: // already signaled
	}
}

func (w *watchStream) pop() (n notification, ok bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.slow && len(w.outbox) <= caughtUp {
		w.slow = false
		w.owner.queue.put(&call{command: externalAction(actionFast, w.rpc)})
	}
	if len(w.outbox) == 0 {
		return n, false
	}
	n, w.outbox[0] = w.outbox[0], notification{}
	w.outbox = w.outbox[1:]
	return n, true
}

// send takes responses from the outbox and passes each to the given callback, until the stream ends.
func (w *watchStream) send(to func(*pb.WatchResponse, *watcher) error) error {
	for {
		n, ok := w.pop()
		if !ok {
			if err := w.await(w.ready); err != nil {
				return err
			}
			continue
		}
		responses, err := n.responses()
		for _, r := range responses {
			if err == nil {
				err = to(r, n.to)
			}
		}
		if err != nil {
			return err
		}
		if n.sent != nil {
			close(n.sent)
		}
	}
}

// responses converts the notification n into the messages to send to the client. If it returns an error, the stream
// must end.
func (n *notification) responses() ([]*pb.WatchResponse, error) {
	if n.own != nil {
		return []*pb.WatchResponse{n.own}, nil
	}
	switch why := n.op.Err; {
	case why == apierr.ErrNoLeader, why == apierr.ErrNotSupportedForLearner, why == apierr.ErrConnReset,
		why == apierr.ErrConnRefused,
		n.op.ID == 0: // rejected by the session
		return nil, asStatus(why)
	}
	all := etcdctl.WatchResponses(n.op)
	for _, r := range all {
		switch r.Created = n.first; {
		case r.Created && r.Canceled:
			r.WatchId, r.CancelReason = noWatch, cancelReason(r.CancelReason)
		case r.WatchId != noWatch:
			r.WatchId = n.to.id
		}
	}
	return all, nil
}

// cancelReason formats the reason for rejecting a watch. etcd formats auth errors as gRPC status errors, and clients
// depend on that.
func cancelReason(why string) string {
	if strings.Contains(why, "mvcc: ") {
		return why
	}
	return asStatus(why).Error()
}
