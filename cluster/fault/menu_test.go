package fault_test

import (
	"slices"
	"testing"

	"etcdscope/cluster/command"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/lessons/i18n"
)

// TestOffersCoverEveryFault fails if a command can inject a kind of fault that no menu offers.
func TestOffersCoverEveryFault(t *testing.T) {
	offered := []fault.Kind{fault.DiskRepaired, fault.Injected} // a repair is no offer; generic faults are Types
	subject := fault.Subject{Member: "n3", Peer: "n1", Client: "c1", Message: "#1"}
	for part := range fault.NumParts {
		for _, o := range fault.Offers(part) {
			if i18n.Text("offer." + o.Name).Empty() {
				t.Errorf("add offer.%s to lessons/i18n/catalog/lab.txt", o.Name)
			}
			for _, arg := range append([]string{""}, o.Samples...) {
				if o.Name == "flip" && arg != "" { // the WAL is still shorter than the other offsets
					continue
				}
				offered = append(offered, inject(t, o.Line(subject, arg))...)
			}
		}
	}
	for k := fault.Killed; k <= fault.Cleared; k++ {
		if k.IsFault() && !slices.Contains(offered, k) {
			t.Errorf("no offer makes a change of kind %d; add one to cluster/fault/menu.go", k)
		}
	}
}

// inject executes a line while the first message is in flight, and returns the kinds of its changes.
func inject(t *testing.T, line string) (kinds []fault.Kind) {
	c := simulate(t, "campaign n1")
	if line == "wipe n3" {
		c = simulate(t, "crash n3")
	}
	var e event.Event
	call, err := command.Parse(line, 3, 0)
	if err == nil {
		err = c.Do(*call.Command, &e)
	}
	if err != nil {
		t.Errorf("%s: %v", line, err)
	}
	for _, x := range e.Changes {
		kinds = append(kinds, x.Kind)
	}
	return kinds
}

func TestEachFaultIsRemovedByItself(t *testing.T) {
	lines := []string{"slow-disk n1 1s wal", "partition n1,n2 / n3", "delay n3->any 1s"}
	for _, typ := range fault.Types() {
		if typ.Part != fault.Process {
			lines = append(lines, typ.Example)
		}
	}
	lines = append(lines, "crash n1", "pause n2", "stop n3")
	labels := func(lines ...string) (all []string) {
		for _, g := range simulate(t, lines...).View().Faults().Groups() {
			all = append(all, g.Label())
		}
		return all
	}
	all := labels(lines...)
	if len(all) != len(lines) || all[1] != "cut n3<->n1,n2" || all[2] != "delay n3->n1,n2 1s" {
		t.Fatalf("the faults of %q are listed as %q", lines, all)
	}
	for i, g := range simulate(t, lines...).View().Faults().Groups() {
		got, want := labels(append(slices.Clone(lines), g.Repair())...), slices.Delete(slices.Clone(all), i, i+1)
		if !slices.Equal(got, want) {
			t.Errorf("%q leaves %q, want %q", g.Repair(), got, want)
		}
	}
}
