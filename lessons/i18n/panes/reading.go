package panes

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
)

// hops say the steps of a read.
var hops = i18n.Each("hop.*", trace.NumSteps)

// hopless say what a client waits for, or has waited for in vain.
var hopless = i18n.Each("hop.*.waits", trace.NumSteps)

// ReadLines tells the way of a read: how long each step took, what it was, and the rule that asks for it.
func ReadLines(l i18n.Lang, r *trace.ReadPath) []string {
	o, words := r.Op, i18n.Text("read.took")
	switch o.State {
	case api.OpPending:
		words = i18n.Text("read.waits")
	case api.OpFailed, api.OpUnknown:
		words = i18n.Text("read.nothing")
	}
	client, key := i18n.Client(l, o.Client()), i18n.KeyOf(o)
	out := []string{words.In(l, "client", client, "key", key, "all", Millis(r.End-r.Begin))}
	for i := range r.Hops {
		h := &r.Hops[i]
		took := Millis(h.Took())
		words := hops[h.Step]
		if h.Event == 0 {
			words = hopless[h.Step]
		}
		text := strings.Repeat(" ", max(0, 6-len(took))) + took + " ms  " + words.In(l,
			"client", client, "who", i18n.Member(h.Who), "other", i18n.Member(h.Other), "index", i18n.Number(h.Index),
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
