package predicate

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// contenderObject is the result of the claim function: a client's view of its lock or election attempt.
type contenderObject struct {
	State       string `expr:"state"`
	Key         string `expr:"key"`
	Token       int    `expr:"token"`
	Predecessor string `expr:"behind"`
	WaitsFor    string `expr:"waits_for"`
	Value       string `expr:"value"`
	Client      int    `expr:"client"`
	Done        bool   `expr:"over"`
	Exists      bool   `expr:"exists"`
	Requests    int    `expr:"requests"`
}

// queueObject is the result of the lock and election functions.
type queueObject struct {
	Holder          int    `expr:"holder"`
	Leader          int    `expr:"leader"` // alias of Holder, for elections
	Token           int    `expr:"token"`
	Value           string `expr:"value"`
	Waiters         []int  `expr:"waiters"`
	PresumedHolders []int  `expr:"believers"`
}

const queueHelp = "according to the Raft leader's store: holder or leader (a client; 0 if none, -1 if " +
	"unknown), token (create revision of its key), value, waiters (in order), believers (clients that think they " +
	"hold it)."

var claimFunctions = []Function{
	{
		Name:       "claim",
		Params:     []param{TextArg},
		result:     (*contenderObject)(nil),
		Example:    "claim(a).token < claim(b).token",
		fieldWords: map[string][]string{"state": api.LockStateNames()},
		Help: "The client's view of the lock, election or observer with this tag: state, key, token (create " +
			"revision of the key), behind (the key that it waits for), waits_for (the tag of that key's owner), value, " +
			"client, over (it knows that its session has expired), requests, exists (the Raft leader has the key).",
		call: func(s *evalContext, a []any) (any, error) {
			o := s.claim(a[0].(string))
			if o == nil {
				return nil, errMissing
			}
			return s.claimOf(o), nil
		},
	},
	{
		Name: "election", Params: []param{TextArg}, result: (*queueObject)(nil), Example: "election(e).leader == c1",
		Help: "The election of this name, " + queueHelp,
		call: func(s *evalContext, a []any) (any, error) { return s.queue(a[0].(string)) },
	},
	{
		Name: "holds", Params: []param{TextArg}, result: false, Example: "holds(a) and not holds(b)",
		Help: "Whether the client believes that it holds the lock or election with this tag.",
		call: func(s *evalContext, a []any) (any, error) {
			o := s.claim(a[0].(string))
			return o != nil && o.HoldsLock(), nil
		},
	},
	{
		Name: "lock", Params: []param{TextArg}, result: (*queueObject)(nil),
		Example: "lock(l).holder == c2 and size(lock(l).waiters) == 1",
		Help:    "The lock of this name, " + queueHelp,
		call:    func(s *evalContext, a []any) (any, error) { return s.queue(a[0].(string)) },
	},
	{
		Name:    "waits_for",
		Params:  []param{TextArg},
		result:  "",
		Example: "waits_for(b) == \"a\"",
		Help:    "The tag of this contender's predecessor in a lock or election queue; missing if it has none.",
		call: func(s *evalContext, a []any) (any, error) {
			o := s.claim(a[0].(string))
			if o == nil || o.Contender.Predecessor == "" {
				return nil, errMissing
			}
			return s.claimOf(o).WaitsFor, nil
		},
	},
}

// claim returns the latest lock, election or observe operation with the given tag, or nil.
func (s *evalContext) claim(tag string) *api.Op {
	if o := s.view.OpByTag(tag); o != nil && o.Contender != nil {
		return o
	}
	return nil
}

func (s *evalContext) claimOf(o *api.Op) *contenderObject {
	l := o.Contender
	out := &contenderObject{
		State: l.State.String(), Key: l.Key, Token: int(l.Token), Predecessor: l.Predecessor, Value: l.Value,
		Client: o.Client(), Done: l.SessionExpired, Requests: l.Requests,
	}
	if other := s.view.Predecessor(o); other != nil && other != o {
		out.WaitsFor = other.Caller.Tag
	}
	if lead := s.view.Leader(); lead != nil && lead.Store != nil {
		_, out.Exists = lead.Store.Get(l.Key, 0)
	}
	return out
}

// queue returns the holder and waiters of a lock or election according to the leader's store, and the clients that
// believe they hold it.
func (s *evalContext) queue(name string) (any, error) {
	lead := s.view.Leader()
	if lead == nil || lead.Store == nil {
		return nil, errMissing
	}
	out := &queueObject{Waiters: []int{}, PresumedHolders: []int{}}
	for i, kv := range keysUnder(lead.Store, name+"/") {
		if client := s.owner(kv.Key); i > 0 {
			out.Waiters = append(out.Waiters, client)
		} else {
			out.Holder, out.Leader, out.Token, out.Value = client, client, int(kv.CreateRevision), string(kv.Value)
		}
	}
	for _, o := range s.view.Contenders() {
		if o.HoldsLock() && o.LockName() == name {
			out.PresumedHolders = append(out.PresumedHolders, o.Client())
		}
	}
	return out, nil
}

// keysUnder returns the keys with the given prefix, sorted by create revision.
func keysUnder(v *mvcc.View, prefix string) (out []mvcc.KeyValue) {
	for _, h := range v.Keys(v.Len()) {
		if !strings.HasPrefix(h.Key, prefix) {
			continue
		}
		if kv, ok := v.Get(h.Key, 0); ok {
			out = append(out, kv)
		}
	}
	slices.SortStableFunc(out, func(a, b mvcc.KeyValue) int { return cmp.Compare(a.CreateRevision, b.CreateRevision) })
	return out
}

// owner returns the client that a key belongs to, or -1 if none is known.
func (s *evalContext) owner(key []byte) int {
	for _, o := range s.view.Contenders() {
		if o.Kind() != opcode.ClientObserve && o.Contender.Key == string(key) {
			return o.Client()
		}
	}
	return -1
}
