package fuzz

import (
	"errors"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// Never is the value of a latency metric if the awaited event did not happen.
const Never = -1

// metric is a measurement, such as a message count or a latency, that shows the benefit of a rule. The line "count
// NAME" in a scenario starts it. Package i18n describes each metric.
type metric struct {
	name string
	from uint64     // ID of the last event before the measurement
	at   clock.Time // time at which the measurement started
}

// eventMetrics holds the metrics that are sums over events.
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

// finalMetrics holds the metrics that are computed when the scenario ends.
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

// startMetric starts measuring the named metric.
func (p *player) startMetric(name string) error {
	if eventMetrics[name] == nil && finalMetrics[name] == nil {
		return errors.New("unknown metric")
	}
	p.metric = metric{name, p.Pos(), p.Now()}
	return nil
}

// metricValue returns the value of the metric: a count, or a latency in milliseconds.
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

// successLatency returns the milliseconds that the latest tagged request took to succeed, or Never.
func (p *player) successLatency() int64 {
	o := p.lastTaggedOp()
	if o == nil || o.State != api.OpDone && !o.HoldsLock() {
		return Never
	}
	return latencyMillis(o)
}

// responseLatency returns the milliseconds that the latest tagged request took to get any response, or Never.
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

func latencyMillis(o *api.Op) int64 { return int64((o.ReturnTime - o.CallTime) / clock.Millisecond) }

// timeToLeader returns the milliseconds until a leader was elected, or Never.
func (p *player) timeToLeader() int64 {
	for id := p.metric.from + 1; id <= p.Pos(); id++ {
		if e := p.Event(id); countNamed(e, "elected") > 0 {
			return int64((e.At - p.metric.at) / clock.Millisecond)
		}
	}
	return Never
}

// countRole returns the number of running members in a role.
func (p *player) countRole(role raft.Role) (n int64) {
	for _, m := range p.View().Members {
		if m.Up && m.Raft.Role == role {
			n++
		}
	}
	return n
}

// maxLag returns the number of entries by which the slowest running member trails the leader.
func (p *player) maxLag() (n int64) {
	v := p.View()
	for _, m := range v.Members {
		if lead := v.Leader(); lead != nil && m.Up {
			n = max(n, int64(lead.Raft.Last)-int64(m.Raft.Last))
		}
	}
	return n
}
