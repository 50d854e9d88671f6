package fuzz

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/session"
)

// Outcome is the result of playing a RuleScenario.
type Outcome struct {
	Rejected   []Rejection         // commands that were rejected
	Violations []session.Violation // invariants that were violated
	Metric     string              // name of the scenario's metric, or ""
	Value      int64               // value of the metric, or Never
	Responses  []string            // result of each tagged operation
	Members    []string            // final keys of each member
}

// Rejection is a command that was rejected, and the reason.
type Rejection struct {
	Line string
	Err  error
}

func (p *player) outcome() *Outcome {
	end := &Outcome{Rejected: p.rejected, Violations: p.Violations(), Metric: p.metric.name}
	if end.Metric != "" {
		end.Value = p.metricValue()
	}
	v := p.View()
	for _, o := range v.Ops {
		if o.Caller.Tag != "" {
			end.Responses = append(end.Responses,
				o.Caller.Tag+": "+strings.Join(slices.DeleteFunc(describeResponse(o), empty), ", "))
		}
	}
	for _, m := range v.Members {
		if !m.Up {
			end.Members = append(end.Members, fmt.Sprintf("n%d is down: %s", m.ID, m.DownReason))
			continue
		}
		var keys []string
		for _, h := range m.Store.Keys(m.Store.Len()) {
			if kv, ok := m.Store.Get(h.Key, 0); ok {
				keys = append(keys, fmt.Sprintf("%s=%s@%d", h.Key, kv.Value[:min(8, len(kv.Value))], kv.ModRevision))
			}
		}
		end.Members = append(end.Members, fmt.Sprintf("n%d at revision %d: %s", m.ID, m.Store.Revision,
			strings.Join(keys, " ")))
	}
	return end
}

// maxWatchEvents is the number of watch events listed before the last one.
const maxWatchEvents = 10

func empty(s string) bool { return s == "" }

func describeResponse(o *api.Op) (out []string) {
	out = append(out, o.Err, apitext.Summary(o))
	if o.State == api.OpDone {
		out = append(out, fmt.Sprintf("revision %d", o.Rev))
	}
	for i := range o.KVs {
		out = append(out, fmt.Sprintf("%s=%s", o.KVs[i].Key, o.KVs[i].Value))
	}
	for i := range o.Received {
		if i >= maxWatchEvents && i < len(o.Received)-1 {
			if i == maxWatchEvents {
				out = append(out, "and so on")
			}
			continue
		}
		verb := "put"
		if o.Received[i].Delete {
			verb = "delete"
		}
		out = append(out, fmt.Sprintf("%s %s@%d", verb, o.Received[i].KV.Key, o.Received[i].KV.ModRevision))
	}
	if o.Batches > 0 {
		out = append(out, fmt.Sprintf("%d responses", o.Batches))
	}
	return out
}
