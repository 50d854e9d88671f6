// Package workload generates client requests at a steady rate.
//
// A [Workload] produces ordinary command lines, chosen by the seed and the state of the cluster. It uses a fixed set of
// keys, limits its pending requests and compacts the store, as Kubernetes' API server does, so it can run indefinitely.
package workload

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
)

// Limits and defaults of Options.
const (
	DefaultRate    = 50
	MaxRate        = 1000
	DefaultClients = 3
	MaxClients     = 8
)

const (
	firstClient   = 2   // c1 is left to the user
	maxPending    = 200 // pending requests at which a workload waits
	keptRevisions = 500 // history that a compaction leaves
)

// Options describes a workload. Zero fields select the defaults.
type Options struct {
	Kinds   []string // elements of Kinds(), which are sent in equal shares; by default writes and reads
	Rate    int      // requests per second of virtual time, from all clients together
	Clients int
}

// Workload is the state of a workload. It is a value, and its methods return modified copies.
type Workload struct {
	Options
	Sent      uint64 // number of requests so far
	Compacted int64  // revision of the latest compaction that it requested
	Stopping  bool   // whether it only ends its watches and releases its locks
}

// With returns w with new options.
func (w Workload) With(o Options) Workload {
	if len(o.Kinds) == 0 {
		o.Kinds = []string{"writes", "reads"}
	}
	if o.Rate == 0 {
		o.Rate = DefaultRate
	}
	if o.Clients == 0 {
		o.Clients = DefaultClients
	}
	w.Options, w.Stopping = o, false
	return w
}

// Next returns the command line to execute now, or "", and the state and the time to wait until the next call. A
// negative wait means that the workload has finished.
func (w Workload) Next(v *state.View) (line string, next Workload, wait clock.Time) {
	wait = clock.Second / clock.Time(w.Rate)
	if line, busy := w.cleanUp(v); line != "" || w.Stopping {
		if !busy {
			wait = -1
		}
		return line, w, wait
	}
	if pending(v) >= maxPending {
		return "", w, max(wait, v.Config.Timing.Tick)
	}
	w.Sent++
	r := &request{view: v, number: w.Sent, client: firstClient + int(w.Sent%uint64(w.Clients))}
	if s := r.store(); s != nil && s.Revision >= w.lastCompaction(s.CompactRevision, s.Revision)+2*keptRevisions {
		w.Compacted = s.Revision - keptRevisions
		return r.send("compact %d", w.Compacted), w, wait
	}
	name := w.Kinds[r.intN(len(w.Kinds))]
	return kinds[slices.Index(Kinds(), name)].line(r), w, wait
}

// lastCompaction returns the revision of the latest compaction, including one that is not applied yet. A restore can
// move the current revision back behind the one that was requested.
func (w Workload) lastCompaction(applied, current int64) int64 {
	if w.Compacted > current {
		return applied
	}
	return max(applied, w.Compacted)
}

// cleanUp returns a command that ends a watch or a lock that w no longer wants, or "". busy reports whether any are
// left.
func (w Workload) cleanUp(v *state.View) (line string, busy bool) {
	for _, o := range v.Ops {
		if !o.Caller.Generated || o.Caller.Tag == "" || o.Parent != 0 || w.wants(o) {
			continue
		}
		switch {
		case o.Cancellable():
			return "unwatch " + o.Caller.Tag, true
		case o.Contender == nil || !o.Contender.Active():
		case o.Contender.State != api.LockGrantingLease && o.Contender.State != api.LockReleasing && !paused(v, o.Client()):
			return "unlock " + o.Caller.Tag, true
		default:
			busy = true
		}
	}
	return "", busy
}

// wants reports whether a tagged operation belongs to a kind and a client that are still running.
func (w Workload) wants(o *api.Op) bool {
	return !w.Stopping && o.Client() < firstClient+w.Clients &&
		slices.ContainsFunc(w.Kinds, func(kind string) bool { return o.Caller.Tag == tag(kind, o.Client()) })
}

// tag returns the tag of the watch or lock that a client keeps for a kind of request.
func tag(kind string, client int) string { return fmt.Sprintf("%s_c%d", kind, client) }

func pending(v *state.View) (n int) {
	for _, c := range v.Clients {
		n += c.Pending
	}
	return n
}

func paused(v *state.View, client int) bool {
	return slices.ContainsFunc(v.Clients, func(c *state.ClientView) bool { return c.ID == client && c.Paused })
}
