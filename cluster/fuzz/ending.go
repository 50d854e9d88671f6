package fuzz

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/session"
)

// Ending is what came of a story.
type Ending struct {
	Refused []string            // commands, with the reason
	Broken  []session.Violation // promises
	Count   string              // what it counts; "": nothing
	N       int64               // what that came to; Never
	Heard   []string            // what clients with a tag were told
	Left    []string            // members, with the keys that they end with
}

func (w *telling) ending() *Ending {
	end := &Ending{Refused: w.refused, Broken: w.Violations(), Count: w.counting.name}
	if end.Count != "" {
		end.N = w.counted()
	}
	v := w.View()
	for _, o := range v.Ops {
		if o.Caller.Tag != "" {
			end.Heard = append(end.Heard, o.Caller.Tag+": "+strings.Join(slices.DeleteFunc(answer(o), empty), ", "))
		}
	}
	for _, m := range v.Members {
		if !m.Up {
			end.Left = append(end.Left, fmt.Sprintf("n%d is down: %s", m.ID, m.DownReason))
			continue
		}
		var keys []string
		for _, h := range m.Store.Keys(m.Store.Len()) {
			if kv, ok := m.Store.Get(h.Key, 0); ok {
				keys = append(keys, fmt.Sprintf("%s=%s@%d", h.Key, kv.Value[:min(8, len(kv.Value))], kv.ModRevision))
			}
		}
		end.Left = append(end.Left, fmt.Sprintf("n%d at revision %d: %s", m.ID, m.Store.Revision, strings.Join(keys, " ")))
	}
	return end
}

// mostSeen is how many events of a watch before the last one are told.
const mostSeen = 10

func empty(s string) bool { return s == "" }

func answer(o *api.Op) (out []string) {
	out = append(out, o.Err, apitext.Summary(o))
	if o.State == api.OpDone {
		out = append(out, fmt.Sprintf("revision %d", o.Rev))
	}
	for i := range o.KVs {
		out = append(out, fmt.Sprintf("%s=%s", o.KVs[i].Key, o.KVs[i].Value))
	}
	for i := range o.Received {
		if i >= mostSeen && i < len(o.Received)-1 {
			if i == mostSeen {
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
