package predicate

import (
	"cmp"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/mvcc"
)

// keyObject is the result of the key function.
type keyObject struct {
	Create  int `expr:"create"`
	Mod     int `expr:"mod"`
	Version int `expr:"version"`
}

var storeFunctions = []Function{
	{
		Name: "kv", Params: []param{MemberArg, TextArg, intArg}, optional: 1, result: "", Example: `kv(all, x) == "1"`,
		Help: "The value of a key in the member's store, or at a revision; missing when there is none.",
		call: valueOf,
	},
	{
		Name: "kv_at", Params: []param{MemberArg, TextArg, intArg}, result: "", Help: "The value of a key at a revision.",
		Example: `kv_at(n1, x, 2) == "1"`,
		call:    valueOf,
	},
	{
		Name: "has_key", Params: []param{MemberArg, TextArg}, result: false,
		Help:    "Whether the member's store has the key.",
		Example: "not has_key(n3, x)",
		call: func(s *evalContext, a []any) (any, error) {
			st, err := s.store(a[0])
			if err != nil {
				return nil, err
			}
			_, ok := st.Get(a[1].(string), 0)
			return ok, nil
		},
	},
	{
		Name: "key", Params: []param{MemberArg, TextArg}, result: (*keyObject)(nil),
		Help:    "The revisions of a key: create, mod and version.",
		Example: "key(n1, x).version == 2", call: func(s *evalContext, a []any) (any, error) {
			st, err := s.store(a[0])
			if err != nil {
				return nil, err
			}
			kv, ok := st.Get(a[1].(string), 0)
			if !ok {
				return nil, errMissing
			}
			return &keyObject{int(kv.CreateRevision), int(kv.ModRevision), int(kv.Version)}, nil
		},
	},
	{
		Name: "tombstone", Params: []param{MemberArg, TextArg}, result: false,
		Help: "Whether the key's latest revision is a tombstone.", Example: "tombstone(n1, x)",
		call: func(s *evalContext, a []any) (any, error) {
			st, err := s.store(a[0])
			if err != nil {
				return nil, err
			}
			h, ok := st.Key(a[1].(string))
			return ok && len(h.Generations) > 0 && h.Generations[len(h.Generations)-1].Tombstone, nil
		},
	},
	{
		Name: "rev", Params: []param{MemberArg}, result: 0, Help: "The revision of the member's store.",
		Example: "rev(leader) == 5",
		call:    ofStore(func(v *mvcc.View) int { return int(v.Revision) }),
	},
	{
		Name: "compact_rev", Params: []param{MemberArg}, result: 0,
		Help:    "The revision up to which the member's store is compacted; -1 when it is not.",
		Example: "compact_rev(n1) == -1", call: ofStore(func(v *mvcc.View) int { return int(v.CompactRevision) }),
	},
	{
		Name: "pending", Params: []param{MemberArg}, result: 0,
		Help:    "The number of buffered operations awaiting the member's next backend commit.",
		Example: "pending(n1) >= 1", call: ofStore(func(v *mvcc.View) int { return v.Pending }),
	},
	{
		Name: "cindex", Params: []param{MemberArg}, result: 0, Help: "The member's consistent index.",
		Example: "cindex(n1) == applied(n1)",
		call:    ofStore(func(v *mvcc.View) int { return int(v.ConsistentIndex) }),
	},
}

func ofStore(get func(*mvcc.View) int) func(*evalContext, []any) (any, error) {
	return func(s *evalContext, a []any) (any, error) {
		st, err := s.store(a[0])
		if err != nil {
			return nil, err
		}
		return get(st), nil
	}
}

func valueOf(s *evalContext, a []any) (any, error) {
	st, err := s.store(a[0])
	if err != nil {
		return nil, err
	}
	rev := 0
	if len(a) == 3 {
		rev = a[2].(int)
	}
	kv, ok := st.Get(a[1].(string), int64(rev))
	if !ok || rev < 0 {
		return nil, errMissing
	}
	return string(kv.Value), nil
}

// respObject is the result of the resp and asked functions.
type respObject struct {
	OK      bool   `expr:"ok"`
	Failed  bool   `expr:"failed"`
	Pending bool   `expr:"pending"`
	Unknown bool   `expr:"unknown"`
	Value   string `expr:"value"`
	Err     string `expr:"err"`
	Error   string `expr:"error"` // alias of Err
	Etcdctl string `expr:"etcdctl"`
	Rev     int    `expr:"rev"`
	Count   int    `expr:"count"`
	Took    int    `expr:"took"`
}

// watchObject is the result of the watch function.
type watchObject struct {
	State   string `expr:"state"`
	Seen    int    `expr:"seen"`
	Batches int    `expr:"batches"`
	Next    int    `expr:"next"`
	Lag     int    `expr:"lag"`
}

var watchStates = []string{"cancelled", "ended", "pending", "synced", "unsynced", "victim"}

var clientFunctions = []Function{
	{
		Name: "resp", Params: []param{TextArg}, result: (*respObject)(nil),
		Example: "resp(w).ok and resp(w).took >= 10",
		Help: "The result of the request with this tag: ok, failed (rejected), pending, unknown (timed out), " +
			"value, err or error (the server's error message, even if the client retried), " +
			"etcdctl (the error that etcdctl prints with default flags), rev, count, " +
			"took (ticks).",
		call: func(s *evalContext, a []any) (any, error) {
			op := s.view.OpByTag(a[0].(string))
			if op == nil {
				return nil, errMissing
			}
			return s.response(op)
		},
	},
	askedFunction,
	{
		Name: "watch", Params: []param{TextArg}, result: (*watchObject)(nil), Example: "watch(w).seen == 2",
		fieldWords: map[string][]string{"state": watchStates},
		Help: "The watch with this tag: state (pending, synced, unsynced, victim, cancelled, ended), " +
			"seen (events that reached the client), batches, " +
			"next (next revision to send), lag (revisions behind its member).",
		call: func(s *evalContext, a []any) (any, error) {
			op := s.view.OpByTag(a[0].(string))
			if op == nil || op.Mode() != api.Streaming {
				return nil, errMissing
			}
			return s.watch(op), nil
		},
	},
}

func (s *evalContext) response(op *api.Op) (any, error) {
	until := op.ReturnTime
	if op.State == api.OpPending {
		until = s.view.At
	}
	took, err := s.ticks(int64(op.CallTime), int64(until))
	if err != nil {
		return nil, err
	}
	message := cmp.Or(op.Err, op.RetriedErr)
	r := &respObject{
		OK: op.State == api.OpDone, Failed: op.State == api.OpFailed, Pending: op.State == api.OpPending,
		Unknown: op.State == api.OpUnknown, Err: message, Error: message, Rev: int(op.Rev),
		Count: int(op.Count), Took: took, Etcdctl: apitext.EtcdctlError(op),
	}
	for _, kvs := range [][]mvcc.KeyValue{op.Prev, op.KVs} {
		if len(kvs) > 0 {
			r.Value = string(kvs[0].Value)
		}
	}
	return r, nil
}

// watch combines the client's state of a watch with that of the server-side watcher.
func (s *evalContext) watch(op *api.Op) *watchObject {
	w := &watchObject{State: "ended", Seen: len(op.Received), Batches: op.Batches}
	m := s.view.Member(uint64(op.Via))
	switch {
	case op.State == api.OpFailed:
		w.State = "cancelled"
	case op.State == api.OpPending && op.Watch == 0:
		w.State = "pending"
	}
	if m == nil || !m.Up {
		return w
	}
	for i := range m.Watchers {
		if m.Watchers[i].ID != op.Watch || op.Watch == 0 {
			continue
		}
		w.State = [...]string{"synced", "unsynced", "victim", "cancelled"}[m.Watchers[i].State]
		w.Next = int(m.Watchers[i].NextRev)
		if m.Store != nil {
			// NextRev does not advance while other keys change, so it would make a synced watcher seem to lag.
			w.Lag = max(0, int(m.Store.Revision-m.Watchers[i].Position))
		}
	}
	return w
}
