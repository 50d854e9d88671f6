package predicate

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// claimObject is what claim answers.
type claimObject struct {
	State    string `expr:"state"`
	Key      string `expr:"key"`
	Token    int    `expr:"token"`
	Behind   string `expr:"behind"`
	WaitsFor string `expr:"waits_for"`
	Value    string `expr:"value"`
	Client   int    `expr:"client"`
	Over     bool   `expr:"over"`
	Exists   bool   `expr:"exists"`
	Requests int    `expr:"requests"`
}

// queueObject is what lock and election answer.
type queueObject struct {
	Holder    int    `expr:"holder"`
	Leader    int    `expr:"leader"` // the same as Holder, for elections
	Token     int    `expr:"token"`
	Value     string `expr:"value"`
	Waiters   []int  `expr:"waiters"`
	Believers []int  `expr:"believers"`
}

const queueHelp = "as the keys in the store of the cluster's leader say: holder (or leader; 0 is nobody, -1 somebody " +
	"unknown), token (create revision of his key), value, waiters (in order); and believers, who believe that they " +
	"hold it."

var claimFunctions = []Function{
	{
		Name:      "claim",
		Params:    []param{AText},
		result:    (*claimObject)(nil),
		Example:   "claim(a).token < claim(b).token",
		partWords: map[string][]string{"state": api.LockStateNames()},
		Help: "The lock, the election or the observation with this tag, as its client sees it: state, key, token (create " +
			"revision of the key), behind (the key that it waits for), waits_for (the tag of that key's owner), value, " +
			"client, over (it knows that its session has ended), requests; and exists: the cluster's leader has its key.",
		call: func(s *scene, a []any) (any, error) {
			o := s.claim(a[0].(string))
			if o == nil {
				return nil, errMissing
			}
			return s.claimOf(o), nil
		},
	},
	{
		Name: "election", Params: []param{AText}, result: (*queueObject)(nil), Example: "election(e).leader == c1",
		Help: "The election of this name, " + queueHelp,
		call: func(s *scene, a []any) (any, error) { return s.queue(a[0].(string)) },
	},
	{
		Name: "holds", Params: []param{AText}, result: false, Example: "holds(a) and not holds(b)",
		Help: "Whether the client of the lock, or of the election, with this tag believes that it holds it.",
		call: func(s *scene, a []any) (any, error) {
			o := s.claim(a[0].(string))
			return o != nil && o.HoldsLock(), nil
		},
	},
	{
		Name: "lock", Params: []param{AText}, result: (*queueObject)(nil),
		Example: "lock(l).holder == c2 and size(lock(l).waiters) == 1",
		Help:    "The lock of this name, " + queueHelp,
		call:    func(s *scene, a []any) (any, error) { return s.queue(a[0].(string)) },
	},
	{
		Name:    "waits_for",
		Params:  []param{AText},
		result:  "",
		Example: "waits_for(b) == \"a\"",
		Help:    "The tag of the lock or the election whose key the one with this tag waits for; missing when it does not.",
		call: func(s *scene, a []any) (any, error) {
			o := s.claim(a[0].(string))
			if o == nil || o.Contender.Predecessor == "" {
				return nil, errMissing
			}
			return s.claimOf(o).WaitsFor, nil
		},
	},
}

// claim is the newest lock, election or observation with a tag, or nil.
func (s *scene) claim(tag string) *api.Op {
	if o := s.view.OpByTag(tag); o != nil && o.Contender != nil {
		return o
	}
	return nil
}

func (s *scene) claimOf(o *api.Op) *claimObject {
	l := o.Contender
	out := &claimObject{
		State: l.State.String(), Key: l.Key, Token: int(l.Token), Behind: l.Predecessor, Value: l.Value,
		Client: o.Client(), Over: l.SessionExpired, Requests: l.Requests,
	}
	if other := s.view.Predecessor(o); other != nil && other != o {
		out.WaitsFor = other.Caller.Tag
	}
	if lead := s.view.Leader(); lead != nil && lead.Store != nil {
		_, out.Exists = lead.Store.Get(l.Key, 0)
	}
	return out
}

// queue returns the holder and the waiters of a name, by the keys in the leader's store, and the clients that believe
// that they hold it.
func (s *scene) queue(name string) (any, error) {
	lead := s.view.Leader()
	if lead == nil || lead.Store == nil {
		return nil, errMissing
	}
	out := &queueObject{Waiters: []int{}, Believers: []int{}}
	for i, kv := range keysUnder(lead.Store, name+"/") {
		if client := s.owner(kv.Key); i > 0 {
			out.Waiters = append(out.Waiters, client)
		} else {
			out.Holder, out.Leader, out.Token, out.Value = client, client, int(kv.CreateRevision), string(kv.Value)
		}
	}
	for _, o := range s.view.Contenders() {
		if o.HoldsLock() && o.LockName() == name {
			out.Believers = append(out.Believers, o.Client())
		}
	}
	return out, nil
}

// keysUnder lists the keys with a prefix in the order of their creation.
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
func (s *scene) owner(key []byte) int {
	for _, o := range s.view.Contenders() {
		if o.Kind() != opcode.ClientObserve && o.Contender.Key == string(key) {
			return o.Client()
		}
	}
	return -1
}
