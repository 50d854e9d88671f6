package requesttext

import (
	"cmp"
	"math"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
)

var verdicts = i18n.EnumTexts("verdict.*", trace.NumVerdicts)

// outcomes describes what a client knows about its request, by the request's state.
var outcomes = [...]i18n.String{
	api.OpPending: i18n.Text("outcome.still-waits"),
	api.OpDone:    i18n.Text("outcome.told-done"),
	api.OpFailed:  i18n.Text("outcome.told-no-never"),
	api.OpUnknown: i18n.Text("outcome.no-answer-may"),
}

// Verdict states in one sentence what a request returned and, for a read, whether that was the latest value.
func Verdict(l i18n.Lang, b *trace.Bar) string {
	o := b.Op
	message, reads := outcomes[o.State], o.KVOp().Range != nil
	switch {
	case b.Verdict > trace.ConcurrentWrite:
		message = verdicts[b.Verdict]
	case reads && o.State == api.OpDone:
		message = i18n.Text("read.got")
	case reads && o.State == api.OpFailed:
		message = i18n.Text("read.denied")
	case reads && o.State != api.OpPending:
		message = i18n.Text("read.failed")
	}
	newer := ""
	if b.Newer != nil {
		newer = cmp.Or(i18n.Value(l, explain.ValueForKey(b.Newer, o.Key())), i18n.OpValue(l, b.Newer))
	}
	return message.In(l,
		"value", i18n.OpValue(l, o), "reason", o.Err, "newer", newer, "who", i18n.Member(o.Via),
		"client", i18n.Client(l, o.Client()))
}

var verdictReasons = i18n.EnumTexts("verdict.*.because", trace.NumVerdicts)

// VerdictReason explains a verdict. It returns "" if the verdict needs no explanation.
func VerdictReason(l i18n.Lang, b *trace.Bar) string {
	if b.Verdict != trace.ConcurrentWrite {
		return verdictReasons[b.Verdict][l]
	}
	first := b.Op
	if b.Newer.Rev < first.Rev {
		first = b.Newer
	}
	return verdictReasons[b.Verdict].In(l, "first", i18n.OpValue(l, first))
}

// ChartLines describes all requests and faults, one per line, in the order in which they started.
func ChartLines(l i18n.Lang, c *trace.Chart) []string {
	if len(c.Bars) == 0 {
		return []string{i18n.Text("requests.none")[l]}
	}
	var out []string
	faults := c.Faults
	until := func(at clock.Time) {
		for len(faults) > 0 && faults[0].At <= at {
			out = append(out, i18n.Text("chart.fault").In(l, "from", Millis(faults[0].At), "command", faults[0].Text))
			faults = faults[1:]
		}
	}
	for i := range c.Bars {
		o, message := c.Bars[i].Op, i18n.Text("chart.bar")
		if until(o.CallTime); o.State == api.OpPending {
			message = i18n.Text("chart.open")
		}
		out = append(out, message.In(l, "from", Millis(o.CallTime), "to", Millis(o.ReturnTime), "title", o.Label(),
			"verdict", Verdict(l, &c.Bars[i])))
	}
	until(math.MaxInt64)
	return out
}
