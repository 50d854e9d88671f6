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

// metric is what a story counts from a line "count NAME" on: what its rule saves. Package i18n words the names.
type metric struct {
	name string
	from uint64     // the event before the first that counts
	at   clock.Time // when that was
}

// eventMetrics are the counts that events add to.
var eventMetrics = map[string]func(*event.Event) int{
	"campaigns": func(e *event.Event) int { return countNamed(e, "candidate") },
	"elections": func(e *event.Event) int { return countNamed(e, "elected") },
	"messages":  func(e *event.Event) int { return len(e.Sent) },
	"snapshots": func(e *event.Event) int { return countSent(e, raft.MsgSnap) },
	"questions": func(e *event.Event) int { return countNamed(e, event.ClientRequest.String()) },
	"entries": func(e *event.Event) (n int) {
		for _, m := range e.Sent {
			n += len(m.Entries)
		}
		return n
	},
}

// finalMetrics are the counts of what is so when the story ends.
var finalMetrics = map[string]func(*player) int64{
	"told":       (*player).responseLatency,
	"answer":     (*player).successLatency,
	"leader":     (*player).timeToLeader,
	"leaders":    func(p *player) int64 { return p.countRole(raft.Leader) },
	"candidates": func(p *player) int64 { return p.countRole(raft.Candidate) },
	"behind":     (*player).maxLag,
}

func countNamed(e *event.Event, name string) (n int) {
	for _, has := range e.Names(nil) {
		if has == name {
			n++
		}
	}
	return n
}

func countSent(e *event.Event, t raft.MessageType) (n int) {
	for _, m := range e.Sent {
		if m.Type == t {
			n++
		}
	}
	return n
}

// startMetric lets a count begin here.
func (p *player) startMetric(name string) error {
	if eventMetrics[name] == nil && finalMetrics[name] == nil {
		return errors.New("there is no such count")
	}
	p.metric = metric{name, p.Pos(), p.Now()}
	return nil
}

// metricValue is what the count has come to: a number or milliseconds.
func (p *player) metricValue() (n int64) {
	add := eventMetrics[p.metric.name]
	if add == nil {
		return finalMetrics[p.metric.name](p)
	}
	for id := p.metric.from + 1; id <= p.Pos(); id++ {
		n += int64(add(p.Event(id)))
	}
	return n
}

// successLatency is how long the client of the newest request with a tag waited until that was done.
func (p *player) successLatency() int64 {
	o := p.lastTaggedOp()
	if o == nil || o.State != api.OpDone && !o.HoldsLock() {
		return Never
	}
	return latencyMillis(o)
}

// responseLatency is how long that client waited for any answer, even for a refusal.
func (p *player) responseLatency() int64 {
	o := p.lastTaggedOp()
	if o == nil || o.State == api.OpPending || o.State == api.OpUnknown {
		return Never
	}
	return latencyMillis(o)
}

func (p *player) lastTaggedOp() *api.Op {
	for _, o := range slices.Backward(p.View().Ops) {
		if o.Caller.Tag != "" {
			return o
		}
	}
	return nil
}

func latencyMillis(o *api.Op) int64 { return int64((o.Returned - o.Called) / clock.Millisecond) }

// timeToLeader returns how many milliseconds it took until a leader was elected.
func (p *player) timeToLeader() int64 {
	for id := p.metric.from + 1; id <= p.Pos(); id++ {
		if e := p.Event(id); countNamed(e, "elected") > 0 {
			return int64((e.At - p.metric.at) / clock.Millisecond)
		}
	}
	return Never
}

// countRole counts the members that run in a role.
func (p *player) countRole(role raft.Role) (n int64) {
	for _, m := range p.View().Members {
		if m.Up && m.Raft.Role == role {
			n++
		}
	}
	return n
}

// maxLag returns how many entries the slowest running member lacks of the leader's log.
func (p *player) maxLag() (n int64) {
	v := p.View()
	for _, m := range v.Members {
		if lead := v.Leader(); lead != nil && m.Up {
			n = max(n, int64(lead.Raft.Last)-int64(m.Raft.Last))
		}
	}
	return n
}
