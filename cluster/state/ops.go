package state

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
)

// OpsInRange returns the operations in a that the view still holds, and whether all of them have ended.
func (v *View) OpsInRange(a api.OpRange) (ops []*api.Op, all bool) {
	first, _ := slices.BinarySearchFunc(v.Ops, a.First, func(o *api.Op, id api.OpID) int { return cmp.Compare(o.ID, id) })
	all = true
	for _, o := range v.Ops[first:] {
		if o.ID > a.Last {
			break
		}
		ops = append(ops, o)
		all = all && o.State != api.OpPending
	}
	return ops, all
}

// Writes returns the operations for which IsWrite is true, oldest first.
func (v *View) Writes() (ops []*api.Op) {
	for _, o := range v.Ops {
		if o.IsWrite() {
			ops = append(ops, o)
		}
	}
	return ops
}

// SimilarOps returns all gets if op is a get, and all writes otherwise, oldest first.
func (v *View) SimilarOps(op *api.Op) (ops []*api.Op) {
	if !op.IsGet() {
		return v.Writes()
	}
	for _, o := range v.Ops {
		if o.IsGet() {
			ops = append(ops, o)
		}
	}
	return ops
}

// FindWrite returns the latest write whose label, client, tag or key equals query, or nil. An empty query matches any
// write.
func (v *View) FindWrite(query string) *api.Op { return findOp(v.Writes(), query) }

// FindOp is like FindWrite, but falls back to gets if no write matches. The query "get" or "get KEY" matches only gets,
// and "slowest" selects the write with the highest latency.
func (v *View) FindOp(query string) *api.Op {
	reads := v.SimilarOps(&api.Op{Request: api.Request{Body: &api.Get{}}})
	if first, key, _ := strings.Cut(query, " "); first == "get" {
		return findOp(reads, key)
	}
	if o := v.FindWrite(query); o != nil || query == "" {
		return o
	}
	if query == "slowest" { // no write has this key or tag
		return v.slowest(v.Writes())
	}
	return findOp(reads, query)
}

func findOp(ops []*api.Op, query string) *api.Op {
	for _, o := range slices.Backward(ops) {
		title := o.Label()
		client, id, _ := strings.Cut(title, "#")
		if query == "" || query == title || query == client || query == "#"+id || o.Caller.Tag == query ||
			string(o.Key()) == query {
			return o
		}
	}
	return nil
}

// slowLatencyHops is the latency above which a request is slow, in maximum link latencies. A write through a follower
// takes five hops.
const slowLatencyHops = 6

// Latency returns how long the client waited for o's response, or has waited so far.
func (v *View) Latency(o *api.Op) clock.Time {
	if o.State == api.OpPending {
		return v.At - o.CallTime
	}
	return o.ReturnTime - o.CallTime
}

// IsSlow reports whether o's latency is higher than network latency alone can explain.
func (v *View) IsSlow(o *api.Op) bool {
	return v.Config != nil && v.Latency(o) > slowLatencyHops*v.Config.Timing.LinkMax
}

// SlowerOp returns one of the SimilarOps of op that has a higher latency than op, or nil. It prefers the slowest
// operation on the same key, provided that IsSlow is true for that operation, and otherwise returns the slowest
// overall.
func (v *View) SlowerOp(op *api.Op) *api.Op {
	all := v.SimilarOps(op)
	same := slices.DeleteFunc(slices.Clone(all), func(o *api.Op) bool { return !bytes.Equal(o.Key(), op.Key()) })
	if o := v.slowest(same); o != nil && v.IsSlow(o) && v.Latency(o) > v.Latency(op) {
		return o
	}
	if o := v.slowest(all); o != nil && v.Latency(o) > v.Latency(op) {
		return o
	}
	return nil
}

// SlowOutlier returns one of the SimilarOps of op for which IsSlow is true. It returns nil if there is none or if op is
// itself slow.
func (v *View) SlowOutlier(op *api.Op) *api.Op {
	if o := v.SlowerOp(op); o != nil && v.IsSlow(o) && !v.IsSlow(op) {
		return o
	}
	return nil
}

func (v *View) slowest(ops []*api.Op) (worst *api.Op) {
	for _, o := range ops {
		if worst == nil || v.Latency(o) > v.Latency(worst) {
			worst = o
		}
	}
	return worst
}
