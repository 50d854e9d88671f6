package grpcserver

import (
	"context"
	"errors"
	"io"
	"sync"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"

	"etcdscope/cluster/api"
)

// watchStream holds the watches of one gRPC stream.
type watchStream struct {
	owner *Server
	ctx   context.Context
	end   context.CancelCauseFunc
	rpc   api.RPC
	made  int // number of watches requested

	ids    map[int64]*watcher // by watch ID; receiving goroutine only
	nextID int64

	mu     sync.Mutex
	outbox []notification
	slow   bool
	calls  map[*call]bool // calls that can still get responses; nil after the stream ends
	ready  chan struct{}
}

// watcher is one watch in a stream.
type watcher struct {
	call     *call
	id       int64
	fragment bool
}

func (f *Server) newWatchStream(ctx context.Context) *watchStream {
	ctx, end := context.WithCancelCause(ctx)
	return &watchStream{
		owner: f, ctx: ctx, end: end, rpc: f.nextRPC(), ids: map[int64]*watcher{}, calls: map[*call]bool{},
		ready: make(chan struct{}, 1),
	}
}

// watch implements Watch.Watch. A new goroutine receives requests while this one sends responses.
func (f *Server) watch(s grpc.ServerStream) error {
	w := f.newWatchStream(s.Context())
	defer w.close()
	f.busy.Go(func() {
		if err := w.receive(s); !errors.Is(err, io.EOF) { // a half-closed stream still gets events
			w.end(err)
		}
	})
	maxMessage := connOf(w.ctx).maxMessage
	err := w.send(func(r *pb.WatchResponse, to *watcher) (err error) {
		if to == nil || !to.fragment {
			return s.SendMsg(r)
		}
		for _, piece := range fragments(r, maxMessage) {
			err = errors.Join(err, s.SendMsg(piece))
		}
		return err
	})
	if errors.Is(err, context.Canceled) {
		return rpctypes.ErrGRPCWatchCanceled
	}
	return err
}

// receive handles the client's requests in order. It stalls while the client does not read the responses.
func (w *watchStream) receive(s grpc.ServerStream) (err error) {
	defer recoverHandler(&err)
	for err == nil {
		r := new(pb.WatchRequest)
		switch err = s.RecvMsg(r); {
		case err != nil:
		case r.GetCreateRequest() != nil:
			err = w.create(r.GetCreateRequest())
		case r.GetCancelRequest() != nil:
			err = w.cancel(r.GetCancelRequest().WatchId)
		case r.GetProgressRequest() != nil:
			err = w.requestProgress()
		}
	}
	return err
}

// create creates a watch and waits until the response has been sent.
func (w *watchStream) create(r *pb.WatchCreateRequest) error {
	sent := make(chan struct{})
	if r.WatchId != 0 && w.ids[r.WatchId] != nil {
		w.owner.queue.put(&call{before: func() bool {
			w.push(notification{own: idTaken(w.header()), sent: sent})
			return false
		}})
		return w.await(sent)
	}
	one := &watcher{id: r.WatchId, fragment: r.Fragment}
	if one.id == 0 {
		for w.ids[w.nextID] != nil {
			w.nextID++
		}
		one.id = w.nextID
	}
	rejected := false // written on the session's goroutine before sent is closed
	err := w.begin(one, r, func(o *api.Op) notification {
		rejected = o.Err != ""
		return notification{to: one, op: o, first: true, sent: sent}
	})
	if err == nil {
		err = w.await(sent)
	}
	if err == nil && !rejected {
		if w.ids[one.id] = one; r.WatchId == 0 {
			w.nextID++
		}
	}
	return err
}

// begin queues the request that creates a watch. The function first converts the member's first response into a
// notification for the outbox.
func (w *watchStream) begin(one *watcher, r *pb.WatchCreateRequest, first func(*api.Op) notification) (err error) {
	w.made++
	if one.call, err = w.owner.prepare(w.ctx, api.RPC{ID: w.rpc.ID, Watch: w.made}, r); err != nil {
		return err
	}
	one.call.onResponse = func(o *api.Op) {
		n := notification{to: one, op: o}
		if first != nil {
			n, first = first(o), nil
		}
		w.push(n)
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.calls == nil {
		return context.Canceled
	}
	one.call.charged = watchBytes + 3*int64(len(r.Key)+len(r.RangeEnd))
	if !w.owner.shares.watches.charge(one.call.charged) {
		return errOverloaded
	}
	w.calls[one.call] = true
	w.owner.queue.put(one.call)
	return nil
}

// cancel cancels a watch. The response is sent after all earlier events of the watch.
func (w *watchStream) cancel(id int64) error {
	one, sent := w.ids[id], make(chan struct{})
	if one == nil {
		return nil
	}
	delete(w.ids, id)
	w.owner.queue.put(&call{command: externalAction(actionCancel, one.call.command.ClientAction.RPC), before: func() bool {
		w.push(notification{to: one, own: idFreed(w.header(), id), sent: sent})
		return w.owner.forget(one.call)
	}})
	return w.await(sent)
}

// requestProgress requests a progress notification, which the member sends if all watches are synced.
func (w *watchStream) requestProgress() error {
	given := make(chan struct{})
	w.owner.queue.put(&call{command: externalAction(actionProgress, w.rpc), before: func() bool {
		close(given)
		return w.ctx.Err() == nil
	}})
	return w.await(given)
}

func (w *watchStream) header() *pb.ResponseHeader { return w.owner.header(connOf(w.ctx).port.id) }

func (w *watchStream) await(done <-chan struct{}) error {
	select {
	case <-done:
		return nil
	case <-w.ctx.Done():
		return context.Cause(w.ctx)
	}
}

// close cancels all watches of the stream. It can be called more than once.
func (w *watchStream) close() {
	w.end(nil)
	w.mu.Lock()
	calls := w.calls
	w.calls, w.outbox = nil, nil
	w.mu.Unlock()
	for c := range calls {
		c.gone.Store(true)
		w.owner.shares.watches.release(c.charged)
	}
	if w.owner.queue.removeAll(calls) == len(calls) { // the session knows none of them
		return
	}
	w.owner.queue.put(&call{command: externalAction(actionCancel, w.rpc), before: func() (some bool) {
		for c := range calls {
			some = w.owner.forget(c) || some
		}
		return some
	}})
}

// watchFor runs a watch on behalf of the Lock or Election service. It passes each response to the callback see, until
// the callback returns true.
func (f *Server) watchFor(ctx context.Context, r *pb.WatchCreateRequest, see func(*pb.WatchResponse) bool) error {
	w := f.newWatchStream(ctx)
	defer w.close()
	one := &watcher{}
	first := func(o *api.Op) notification { return notification{to: one, op: o, first: true} }
	if err := w.begin(one, r, first); err != nil {
		return err
	}
	err := w.send(func(r *pb.WatchResponse, _ *watcher) error {
		switch {
		case r.CompactRevision != 0:
			return rpctypes.ErrGRPCCompacted
		case r.Canceled:
			return errors.New(r.CancelReason)
		case see(r):
			return io.EOF
		}
		return nil
	})
	if errors.Is(err, io.EOF) {
		return nil
	}
	return err
}
