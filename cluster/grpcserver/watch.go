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

// watches are those of one stream.
type watches struct {
	front *Server
	ctx   context.Context
	rpc   api.RPC
	made  int // how many were asked for

	ids    map[int64]*watcher // by the ID that the program knows; the receiver's
	nextID int64

	lock   sync.Mutex
	outbox []news
	slow   bool
	calls  map[*call]bool // that the member may still answer; nil: the stream has ended
	bell   chan struct{}
}

// watcher is one watch.
type watcher struct {
	call     *call
	id       int64
	fragment bool
}

func (f *Server) newWatches(ctx context.Context) *watches {
	return &watches{
		front: f, ctx: ctx, rpc: f.number(), ids: map[int64]*watcher{}, calls: map[*call]bool{},
		bell: make(chan struct{}, 1),
	}
}

// watch serves a stream: one goroutine reads what the program wants, and this one sends.
func (f *Server) watch(s grpc.ServerStream) error {
	ctx, end := context.WithCancelCause(s.Context())
	defer end(nil)
	w := f.newWatches(ctx)
	defer w.close()
	f.busy.Go(func() {
		if err := w.receive(s); !errors.Is(err, io.EOF) { // who has nothing more to ask still listens
			end(err)
		}
	})
	largest := connOf(ctx).largest
	err := w.send(func(r *pb.WatchResponse, to *watcher) (err error) {
		if to == nil || !to.fragment {
			return s.SendMsg(r)
		}
		for _, piece := range fragments(r, largest) {
			err = errors.Join(err, s.SendMsg(piece))
		}
		return err
	})
	if errors.Is(err, context.Canceled) {
		return rpctypes.ErrGRPCWatchCanceled
	}
	return err
}

// receive does what the program wants, one thing after the other. While it does not read, it is not listened to.
func (w *watches) receive(s grpc.ServerStream) (err error) {
	defer survive(&err)
	for err == nil {
		r := new(pb.WatchRequest)
		switch err = s.RecvMsg(r); {
		case err != nil:
		case r.GetCreateRequest() != nil:
			err = w.create(r.GetCreateRequest())
		case r.GetCancelRequest() != nil:
			err = w.cancel(r.GetCancelRequest().WatchId)
		case r.GetProgressRequest() != nil:
			err = w.askProgress()
		}
	}
	return err
}

// create asks for a watch, and waits until the program has the answer.
func (w *watches) create(r *pb.WatchCreateRequest) error {
	sent := make(chan struct{})
	if r.WatchId != 0 && w.ids[r.WatchId] != nil {
		w.front.queue.put(&call{before: func() bool {
			w.push(news{own: idTaken(w.header()), sent: sent})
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
	refused := false // the owner's until sent is closed
	err := w.begin(one, r, func(o *api.Op) news {
		refused = o.Err != ""
		return news{to: one, op: o, first: true, sent: sent}
	})
	if err == nil {
		err = w.await(sent)
	}
	if err == nil && !refused {
		if w.ids[one.id] = one; r.WatchId == 0 {
			w.nextID++
		}
	}
	return err
}

// begin asks the member for a watch. first makes the news of its first answer.
func (w *watches) begin(one *watcher, r *pb.WatchCreateRequest, first func(*api.Op) news) (err error) {
	w.made++
	if one.call, err = w.front.prepare(w.ctx, api.RPC{ID: w.rpc.ID, Watch: w.made}, r); err != nil {
		return err
	}
	one.call.hear = func(o *api.Op) {
		n := news{to: one, op: o}
		if first != nil {
			n, first = first(o), nil
		}
		w.push(n)
	}
	w.lock.Lock()
	defer w.lock.Unlock()
	if w.calls == nil {
		return context.Canceled
	}
	w.calls[one.call] = true
	w.front.queue.put(one.call)
	return nil
}

// cancel ends a watch. The answer goes behind all that the member has said to it.
func (w *watches) cancel(id int64) error {
	one, sent := w.ids[id], make(chan struct{})
	if one == nil {
		return nil
	}
	delete(w.ids, id)
	w.front.queue.put(&call{command: deed(cancels, one.call.command.ClientAction.RPC), before: func() bool {
		w.push(news{to: one, own: idFreed(w.header(), id), sent: sent})
		return w.front.forget(one.call)
	}})
	return w.await(sent)
}

// askProgress lets the member say how far all watches are, if they have heard everything.
func (w *watches) askProgress() error {
	given := make(chan struct{})
	w.front.queue.put(&call{command: deed(asksProgress, w.rpc), before: func() bool {
		close(given)
		return w.ctx.Err() == nil
	}})
	return w.await(given)
}

func (w *watches) header() *pb.ResponseHeader { return w.front.header(connOf(w.ctx).port.id) }

func (w *watches) await(done <-chan struct{}) error {
	select {
	case <-done:
		return nil
	case <-w.ctx.Done():
		return context.Cause(w.ctx)
	}
}

// close ends all watches of the stream.
func (w *watches) close() {
	w.lock.Lock()
	calls := w.calls
	w.calls, w.outbox = nil, nil
	w.lock.Unlock()
	for c := range calls {
		c.gone.Store(true)
	}
	w.front.queue.put(&call{command: deed(cancels, w.rpc), before: func() (some bool) {
		for c := range calls {
			some = w.front.forget(c) || some
		}
		return some
	}})
}

// watchFor is a watch of the front itself: see is called with every change, until it says that it has seen enough.
func (f *Server) watchFor(ctx context.Context, r *pb.WatchCreateRequest, see func(*pb.WatchResponse) bool) error {
	w := f.newWatches(ctx)
	defer w.close()
	one := &watcher{}
	if err := w.begin(one, r, func(o *api.Op) news { return news{to: one, op: o, first: true} }); err != nil {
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
