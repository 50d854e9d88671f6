package fuzz

import (
	"errors"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// Never is a time that does not come.
const Never = -1

// counting is what a story counts from a line "count NAME" on: what its rule saves. Package i18n words the names.
type counting struct {
	name string
	from uint64     // the event before the first that counts
	at   clock.Time // when that was
}

// sums are the counts that events add to.
var sums = map[string]func(*event.Event) int{
	"campaigns": func(e *event.Event) int { return named(e, "candidate") },
	"elections": func(e *event.Event) int { return named(e, "elected") },
	"messages":  func(e *event.Event) int { return len(e.Sent) },
	"snapshots": func(e *event.Event) int { return sent(e, raft.MsgSnap) },
	"questions": func(e *event.Event) int { return named(e, event.ClientRequest.String()) },
	"entries": func(e *event.Event) (n int) {
		for _, m := range e.Sent {
			n += len(m.Entries)
		}
		return n
	},
}

// states are the counts of what is so when the story ends.
var states = map[string]func(*telling) int64{
	"told":       (*telling).told,
	"answer":     (*telling).answered,
	"leader":     (*telling).led,
	"leaders":    func(w *telling) int64 { return w.playing(raft.Leader) },
	"candidates": func(w *telling) int64 { return w.playing(raft.Candidate) },
	"behind":     (*telling).behind,
}

func named(e *event.Event, name string) (n int) {
	for _, has := range e.Names(nil) {
		if has == name {
			n++
		}
	}
	return n
}

func sent(e *event.Event, t raft.MessageType) (n int) {
	for _, m := range e.Sent {
		if m.Type == t {
			n++
		}
	}
	return n
}

// count lets a count begin here.
func (w *telling) count(name string) error {
	if sums[name] == nil && states[name] == nil {
		return errors.New("there is no such count")
	}
	w.counting = counting{name, w.Pos(), w.Now()}
	return nil
}

// counted is what the count has come to: a number or milliseconds.
func (w *telling) counted() (n int64) {
	add := sums[w.counting.name]
	if add == nil {
		return states[w.counting.name](w)
	}
	for id := w.counting.from + 1; id <= w.Pos(); id++ {
		n += int64(add(w.Event(id)))
	}
	return n
}

// answered is how long the client of the newest request with a tag waited until that was done.
func (w *telling) answered() int64 {
	o := w.newest()
	if o == nil || o.State != api.OpDone && !o.HoldsLock() {
		return Never
	}
	return waited(o)
}

// told is how long that client waited for any answer, even for a refusal.
func (w *telling) told() int64 {
	o := w.newest()
	if o == nil || o.State == api.OpPending || o.State == api.OpUnknown {
		return Never
	}
	return waited(o)
}

func (w *telling) newest() *api.Op {
	for _, o := range slices.Backward(w.View().Ops) {
		if o.Caller.Tag != "" {
			return o
		}
	}
	return nil
}

func waited(o *api.Op) int64 { return int64((o.Returned - o.Called) / clock.Millisecond) }

// led returns how many milliseconds it took until a leader was elected.
func (w *telling) led() int64 {
	for id := w.counting.from + 1; id <= w.Pos(); id++ {
		if e := w.Event(id); named(e, "elected") > 0 {
			return int64((e.At - w.counting.at) / clock.Millisecond)
		}
	}
	return Never
}

// playing counts the members that run in a role.
func (w *telling) playing(role raft.Role) (n int64) {
	for _, m := range w.View().Members {
		if m.Up && m.Raft.Role == role {
			n++
		}
	}
	return n
}

// behind returns how many entries the slowest running member lacks of the leader's log.
func (w *telling) behind() (n int64) {
	v := w.View()
	for _, m := range v.Members {
		if lead := v.Leader(); lead != nil && m.Up {
			n = max(n, int64(lead.Raft.Last)-int64(m.Raft.Last))
		}
	}
	return n
}
