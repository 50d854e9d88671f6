package plain

import (
	"strings"

	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/monitor"
)

// faultMenu is the counterpart of the fault menu. It lists the faults that apply to the named part or, for any other
// argument, the active ones.
func (t *repl) faultMenu(name string) {
	var parts []string
	for part := range fault.NumParts {
		if parts = append(parts, part.String()); name != part.String() {
			continue
		}
		for _, o := range fault.Offers(part) {
			t.say("plain.offer", "fault", i18n.Offer(t.lang(), o), "command", o.Example)
		}
		return
	}
	groups := t.s.View().Faults().Groups()
	for _, g := range groups {
		t.say("plain.active-fault", "fault", g.Label(), "command", g.Repair())
	}
	if len(groups) == 0 {
		t.say("monitor.none")
	}
	t.say("plain.fault-parts", "parts", strings.Join(parts, ", "))
}

// generators prints the running workload and chaos, and the figures that the charts show.
func (t *repl) generators(v *state.View) {
	for _, line := range []string{v.Workload, v.Chaos} {
		if line != "" {
			t.say("plain.generator", "command", line)
		}
	}
	if text := monitor.Describe(t.lang(), v); text != "" {
		t.print(text)
	}
}
