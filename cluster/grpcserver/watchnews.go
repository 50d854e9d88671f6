package grpcserver

import (
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/etcdctl"
)

// When so many answers lie at a stream, its program is told to the member as slow, and when so few are left, as fast
// again. The member then keeps what there is to say, as etcd does.
const (
	lagging  = 128
	caughtUp = 8
)

// news is something to send: what a member has said to a watcher, or an answer of the front.
type news struct {
	to    *watcher
	op    *api.Op
	first bool              // it answers the request for the watch
	own   *pb.WatchResponse // instead of op
	sent  chan struct{}     // is closed then; may be nil
}

// push leaves news for the sender.
func (w *watches) push(n news) {
	w.lock.Lock()
	defer w.lock.Unlock()
	if w.calls == nil {
		return
	}
	if n.to != nil && (n.op == nil || n.op.State != api.OpPending) {
		delete(w.calls, n.to.call)
	}
	w.outbox = append(w.outbox, n)
	if len(w.outbox) >= lagging && (!w.slow || n.first) {
		w.slow = true
		w.front.queue.put(&call{command: deed(lags, w.rpc)})
	}
	select {
	case w.bell <- struct{}{}:
	default: // it rings already
	}
}

func (w *watches) pop() (n news, ok bool) {
	w.lock.Lock()
	defer w.lock.Unlock()
	if w.slow && len(w.outbox) <= caughtUp {
		w.slow = false
		w.front.queue.put(&call{command: deed(catchesUp, w.rpc)})
	}
	if len(w.outbox) == 0 {
		return n, false
	}
	n, w.outbox[0] = w.outbox[0], news{}
	w.outbox = w.outbox[1:]
	return n, true
}

// send passes all news on, until the stream ends.
func (w *watches) send(to func(*pb.WatchResponse, *watcher) error) error {
	for {
		n, ok := w.pop()
		if !ok {
			if err := w.await(w.bell); err != nil {
				return err
			}
			continue
		}
		answers, err := n.answers()
		for _, r := range answers {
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

// answers are the messages that say the news. An error ends the stream.
func (n *news) answers() ([]*pb.WatchResponse, error) {
	if n.own != nil {
		return []*pb.WatchResponse{n.own}, nil
	}
	switch why := n.op.Err; {
	case why == apierr.ErrNoLeader, why == apierr.ErrNotSupportedForLearner, why == apierr.ErrConnReset,
		why == apierr.ErrConnRefused,
		n.op.ID == 0: // the session has not taken it
		return nil, asStatus(why)
	}
	all := etcdctl.WatchAnswers(n.op)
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

// cancelReason is why a watch is refused. Of rights etcd says that with gRPC's words around it, and clients need them.
func cancelReason(why string) string {
	if strings.Contains(why, "mvcc: ") {
		return why
	}
	return asStatus(why).Error()
}
