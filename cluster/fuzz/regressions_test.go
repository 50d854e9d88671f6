package fuzz

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config"
)

// TestRegressions checks the counterexamples that the fuzzer has found in the past. The directive "draw" checks the
// whole generated run of a seed.
func TestRegressions(t *testing.T) {
	datadriven.RunTest(t, "testdata/regressions", func(t *testing.T, d *datadriven.TestData) string {
		r := Run{Config: config.Config{Nodes: 3}, Lines: strings.Split(d.Input, "\n")}
		d.MaybeScanArgs(t, "nodes", &r.Config.Nodes)
		d.MaybeScanArgs(t, "seed", &r.Config.Seed)
		d.MaybeScanArgs(t, "profile", &r.Config.Profile)
		if d.HasArg("off") {
			r.Config.Off = make([]string, 1)
			d.ScanArgs(t, "off", &r.Config.Off[0])
		}
		if d.Cmd == "draw" {
			r = Generate(r.Config.Seed, Chaos, 0)
		}
		v, err := r.Check(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		out := "kept\n"
		for i := range v.Failures {
			f := &v.Failures[i]
			out += f.Name + " is violated by\n" + f.Counterexample.Text()
		}
		for i := range v.Exempted {
			out += "excused: " + v.Exempted[i].Name + "\n"
		}
		return out
	})
}
