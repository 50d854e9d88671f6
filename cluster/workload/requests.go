package workload

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

const (
	numKeys  = 8 // keys under each prefix
	leaseTTL = 2 // seconds
)

// kinds lists the kinds of load, each with the function that chooses its next command line.
var kinds = []struct {
	name string
	line func(*request) string
}{
	{"writes", (*request).write},
	{"reads", (*request).read},
	{"transactions", func(r *request) string { return r.compareAndSwap(r.key("key")) }},
	{"watches", (*request).watch},
	{"leases", func(r *request) string { return r.leased(r.key("session")) }},
	{"locks", (*request).lock},
	{"kubernetes", (*request).kubernetes},
}

// Kinds returns the names of the kinds of load.
func Kinds() (names []string) {
	for _, k := range kinds {
		names = append(names, k.name)
	}
	return names
}

// request holds what is needed to choose one request.
type request struct {
	view   *state.View
	number uint64 // position in the workload, which is also the value to write
	client int
	drawn  uint64 // random numbers used so far
}

func (r *request) intN(n int) int {
	r.drawn++
	return int(clock.Rand(r.view.Config.Seed, clock.ForWorkload, r.drawn, 0, r.number) % uint64(n))
}

func (r *request) key(prefix string) string { return fmt.Sprint(prefix, r.intN(numKeys)) }

// store returns the most advanced store of a running member, or nil. It stands in for what a real client knows from
// earlier responses.
func (r *request) store() (newest *mvcc.View) {
	for _, m := range r.view.Members {
		if m.Store != nil && !r.view.IsForeign(m) && (newest == nil || m.Store.Revision > newest.Revision) {
			newest = m.Store
		}
	}
	return newest
}

// send completes a command line. Like clientv3, it balances requests over the endpoints that accept connections.
func (r *request) send(format string, args ...any) string {
	line := fmt.Sprintf(format, args...) + fmt.Sprintf(" --by c%d", r.client)
	ready := slices.DeleteFunc(slices.Clone(r.view.Voters()), func(id raft.ID) bool {
		if int(id) > len(r.view.Members) {
			return true
		}
		m := r.view.Members[id-1]
		return !m.Up || !m.Serving || m.Stopping
	})
	if len(ready) == 0 {
		return line
	}
	return line + fmt.Sprintf(" --via n%d", ready[r.number%uint64(len(ready))])
}

func (r *request) write() string { return r.send("put %s %d", r.key("key"), r.number) }

func (r *request) read() string { return r.send("get %s", r.key("key")) }

// compareAndSwap updates key unless it has changed since the client last saw it.
func (r *request) compareAndSwap(key string) string {
	var seen mvcc.KeyValue
	if s := r.store(); s != nil {
		seen, _ = s.Get(key, 0)
	}
	return r.send("txn if mod(%[1]s) = %[2]d then put %[1]s %[3]d else get %[1]s", key, seen.ModRevision, r.number)
}

// latest returns the client's most recent operation that matches, or nil.
func (r *request) latest(match func(*api.Op) bool) *api.Op {
	for _, o := range slices.Backward(r.view.Ops) {
		if o.Caller.Generated && o.Client() == r.client && o.Parent == 0 && match(o) {
			return o
		}
	}
	return nil
}

// openWatch returns the line that opens the client's watch for a kind of load, or "" if it is open.
func (r *request) openWatch(kind, prefix string) string {
	name := tag(kind, r.client)
	if r.latest(func(o *api.Op) bool { return o.Caller.Tag == name && o.Cancellable() }) != nil {
		return ""
	}
	return fmt.Sprintf("watch %s --prefix --by c%d --tag %s", prefix, r.client, name)
}

// watch keeps a watch open, and writes the keys that it watches.
func (r *request) watch() string {
	if line := r.openWatch("watches", "key"); line != "" {
		return line
	}
	return r.write()
}

// leased attaches key to the client's latest lease or renews that lease. Once the lease is half a TTL old, the client
// grants another and lets the old one expire.
func (r *request) leased(key string) string {
	grant := r.latest(func(o *api.Op) bool { return o.Kind() == opcode.ClientLeaseGrant })
	switch {
	case grant == nil || r.view.At-grant.CallTime > leaseTTL*clock.Second/2:
		return r.send("lease grant %d", leaseTTL)
	case grant.State != api.OpDone || grant.Lease == nil:
		return r.send("get %s", key)
	case r.intN(3) == 0:
		return r.send("lease keep-alive %x --once", int64(grant.Lease.ID))
	}
	return r.send("put %s %d --lease %x", key, r.number, int64(grant.Lease.ID))
}

// lock makes the clients take turns holding one lock. A client reads while it waits.
func (r *request) lock() string {
	name := tag("locks", r.client)
	switch o := r.latest(func(o *api.Op) bool { return o.Caller.Tag == name && o.Contender != nil }); {
	case o == nil || !o.Contender.Active():
		return fmt.Sprintf("lock mutex --ttl %d --by c%d --tag %s", leaseTTL, r.client, name)
	case o.HoldsLock():
		return "unlock " + name
	}
	return r.read()
}

// kubernetes imitates an API server. It watches the pods, updates objects only with transactions, lists with a limit,
// and attaches events to leases. Node heartbeats are the most frequent write.
func (r *request) kubernetes() string {
	const pods = "/registry/pods/"
	if line := r.openWatch("kubernetes", pods); line != "" {
		return line
	}
	switch n := r.intN(20); {
	case n < 7:
		return r.compareAndSwap(r.key("/registry/leases/node-"))
	case n < 11:
		return r.compareAndSwap(r.key(pods + "web-"))
	case n < 12:
		return r.send("txn if version(%[1]s) > 0 then del %[1]s", r.key(pods+"web-"))
	case n < 16:
		return r.send("get %s", r.key(pods+"web-"))
	case n < 17:
		return r.send("get %s --prefix --limit 500", pods)
	}
	return r.leased(r.key("/registry/events/web-"))
}
