package fuzz

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// TestKeptSince judges stories that broke a promise once, each as short as the check made it. A story without lines is
// the whole run of its seed.
func TestKeptSince(t *testing.T) {
	datadriven.RunTest(t, "testdata/again", func(t *testing.T, d *datadriven.TestData) string {
		r := Run{Config: config.Config{Nodes: 3}, Lines: strings.Split(d.Input, "\n")}
		d.MaybeScanArgs(t, "nodes", &r.Config.Nodes)
		d.MaybeScanArgs(t, "seed", &r.Config.Seed)
		d.MaybeScanArgs(t, "profile", &r.Config.Profile)
		if d.HasArg("off") {
			r.Config.Off = make([]string, 1)
			d.ScanArgs(t, "off", &r.Config.Off[0])
		}
		if d.Cmd == "draw" {
			r = Draw(r.Config.Seed, Chaos, 0)
		}
		v, err := r.Judge(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		out := "kept\n"
		for i := range v.Broken {
			out += v.Broken[i].Text(i18n.English)
		}
		for i := range v.Excused {
			out += "excused: " + v.Excused[i].Name + "\n"
		}
		return out
	})
}
