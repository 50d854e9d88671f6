package requesttext

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
)

var steps = i18n.EnumTexts("hop.*", trace.NumSteps)

// pendingSteps holds the texts for steps of a read that have not completed yet.
var pendingSteps = i18n.EnumTexts("hop.*.waits", trace.NumSteps)

// ReadLines describes the path of a read: a summary, then one line for each step with its duration and rule.
func ReadLines(l i18n.Lang, r *trace.ReadPath) []string {
	o, message := r.Op, i18n.Text("read.took")
	switch o.State {
	case api.OpPending:
		message = i18n.Text("read.waits")
	case api.OpFailed, api.OpUnknown:
		message = i18n.Text("read.nothing")
	}
	client, key := i18n.Client(l, o.Client()), i18n.KeyOf(o)
	out := []string{message.In(l, "client", client, "key", key, "all", Millis(r.End-r.Begin))}
	for i := range r.Hops {
		h := &r.Hops[i]
		took := Millis(h.Duration())
		message := steps[h.Step]
		if h.Event == 0 {
			message = pendingSteps[h.Step]
		}
		text := strings.Repeat(" ", max(0, 6-len(took))) + took + " ms  " + message.In(l,
			"client", client, "who", i18n.Member(h.Member), "other", i18n.Member(h.Peer), "index", i18n.Number(h.Index),
			"value", i18n.OpValue(l, o), "rev", i18n.Number(o.Rev))
		switch h.Rule {
		case "":
		case "rule-switched-off":
			text += i18n.Text("read.free").In(l)
		default:
			text += i18n.Text("read.rule").In(l, "rule", h.Rule)
		}
		out = append(out, text)
	}
	return out
}
