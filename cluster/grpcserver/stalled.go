package grpcserver

import (
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"etcdscope/cluster/budget"
	"etcdscope/mvcc"
)

// The responses that a client does not read keep their values alive, even after a compaction. etcd holds them
// indefinitely. This server ends a watch stream whose client has fallen too far behind; the client can then resume from
// the last revision that it has received.

// errStalled has a code after which etcd's clients resume their watches.
var errStalled = status.Error(codes.Unavailable, "etcdscope: the client is not reading its watch responses")

// stalls finds the watch streams whose clients do not read. It belongs to the session's goroutine.
type stalls struct {
	traffic int64 // bytes of requests and of large watch responses since the last check
	checks  int
	behind  map[*watchStream]bool // streams whose outbox may not be empty
}

// noteTraffic counts n bytes that unread responses may come to hold. After each half of budget.Transfer, it ends the
// streams that have not sent a response queued before the previous half.
func (s *stalls) noteTraffic(n int64) {
	if s.traffic += n; s.traffic < budget.Transfer/2 {
		return
	}
	s.traffic, s.checks = 0, s.checks+1
	for w := range s.behind {
		oldest, waiting := w.oldestQueued()
		if waiting && oldest > s.checks-2 {
			continue
		}
		if delete(s.behind, w); waiting {
			w.abort()
		}
	}
}

// largeBatch is the number of events from which a watch response counts as traffic. Watchers share the values of
// events, but not the lists.
const largeBatch = 64

// noteQueued records that n has been added to the outbox of w.
func (s *stalls) noteQueued(w *watchStream, n *notification) {
	if s.behind[w] = true; len(s.behind) > 2*budget.Transfer/watchBytes { // mostly streams that have ended
		s.forgetIdle()
	}
	if n.op == nil {
		return
	}
	for _, b := range n.op.LatestBatches {
		if len(b.Events) >= largeBatch {
			s.noteTraffic(int64(len(b.Events)) * mvcc.KeyValueMemory)
		}
	}
}

func (s *stalls) forgetIdle() {
	for w := range s.behind {
		if _, waiting := w.oldestQueued(); !waiting {
			delete(s.behind, w)
		}
	}
}

// oldestQueued returns the value that stalls.checks had when the first response in the outbox was queued.
func (w *watchStream) oldestQueued() (check int, ok bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.outbox) == 0 {
		return 0, false
	}
	return w.outbox[0].check, true
}

// abort drops the stream's responses and watches. Its handler returns errStalled as soon as it is no longer blocked.
func (w *watchStream) abort() {
	w.end(errStalled)
	w.close()
}
