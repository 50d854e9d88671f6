package panes

import (
	"cmp"
	"math"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
)

// verdicts say why a read brought what it brought.
var verdicts = i18n.Each("verdict.*", trace.NumVerdicts)

// outcomes say what a client knows of its request, by its state.
var outcomes = [...]i18n.String{
	api.OpPending: i18n.Text("outcome.still-waits"),
	api.OpDone:    i18n.Text("outcome.told-done"),
	api.OpFailed:  i18n.Text("outcome.told-no-never"),
	api.OpUnknown: i18n.Text("outcome.no-answer-may"),
}

// Verdict says in one sentence what a request brought, and why that may be so.
func Verdict(l i18n.Lang, b *trace.Bar) string {
	o := b.Op
	words, reads := outcomes[o.State], o.KVOp().Range != nil
	switch {
	case b.Verdict > trace.ConcurrentWrite:
		words = verdicts[b.Verdict]
	case reads && o.State == api.OpDone:
		words = i18n.Text("read.got")
	case reads && o.State == api.OpFailed:
		words = i18n.Text("read.denied")
	case reads && o.State != api.OpPending:
		words = i18n.Text("read.failed")
	}
	newer := ""
	if b.Newer != nil {
		newer = cmp.Or(i18n.Value(l, explain.ValueTo(b.Newer, o.Key())), i18n.OpValue(l, b.Newer))
	}
	return words.In(l,
		"value", i18n.OpValue(l, o), "reason", o.Err, "newer", newer, "who", i18n.Member(o.Via),
		"client", i18n.Client(l, o.Client()))
}

// becauses say why an old value may be an answer, or may not.
var becauses = i18n.Each("verdict.*.because", trace.NumVerdicts)

// VerdictBecause is the rule behind a verdict; empty where nothing needs one.
func VerdictBecause(l i18n.Lang, b *trace.Bar) string {
	if b.Verdict != trace.ConcurrentWrite {
		return becauses[b.Verdict][l]
	}
	first := b.Op
	if b.Newer.Rev < first.Rev {
		first = b.Newer
	}
	return becauses[b.Verdict].In(l, "first", i18n.OpValue(l, first))
}

// ChartLines says all requests and faults, in the order in which they began.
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
		o, words := c.Bars[i].Op, i18n.Text("chart.bar")
		if until(o.Called); o.State == api.OpPending {
			words = i18n.Text("chart.open")
		}
		out = append(out, words.In(l, "from", Millis(o.Called), "to", Millis(o.Returned), "title", o.Label(),
			"verdict", Verdict(l, &c.Bars[i])))
	}
	until(math.MaxInt64)
	return out
}
