package state

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
)

// OpsInRange lists the operations of a that the view still holds; all says that none of them is pending.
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

// Writes lists the requests that go through the log, oldest first.
func (v *View) Writes() (ops []*api.Op) {
	for _, o := range v.Ops {
		if o.IsWrite() {
			ops = append(ops, o)
		}
	}
	return ops
}

// SimilarOps lists the requests that are like one of them, writes or reads, oldest first.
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

// FindWrite is the newest write that a word means: its title, its client, its tag or its key. Without a word it is the
// newest of all; nil is none.
func (v *View) FindWrite(query string) *api.Op { return findOp(v.Writes(), query) }

// FindOp is WriteNamed for reads, too: "get" is the newest, "get x" that of a key; else a read is meant where no write
// is. "slowest" is the write whose client waited longest.
func (v *View) FindOp(query string) *api.Op {
	reads := v.SimilarOps(&api.Op{Request: api.Request{Body: &api.Get{}}})
	if first, key, _ := strings.Cut(query, " "); first == "get" {
		return findOp(reads, key)
	}
	if o := v.FindWrite(query); o != nil || query == "" {
		return o
	}
	if query == "slowest" { // and no key is called so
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

// slowLatencyHops is how many slow messages one after the other make an answer slow; that to a follower's write takes five.
const slowLatencyHops = 6

// Latency is how long the client of a request has waited for the answer.
func (v *View) Latency(o *api.Op) clock.Time {
	if o.State == api.OpPending {
		return v.At - o.Called
	}
	return o.Returned - o.Called
}

// IsSlow says whether the client of a request waited longer than messages explain.
func (v *View) IsSlow(o *api.Op) bool {
	return v.Config != nil && v.Latency(o) > slowLatencyHops*v.Config.Timing.LinkMax
}

// SlowerOp is a request like one of them for which a client waited longer: the slowest of all, unless one for the same
// key was slow, too. nil is none.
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

// SlowOutlier is a slow request beside one that is not slow itself; nil is none.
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
