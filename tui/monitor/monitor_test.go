package monitor

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// views returns states of a run under load and intense chaos.
func views(t testing.TB, n int) (all []*state.View) {
	s, err := session.New(config.Config{Nodes: 3, Seed: effort.Seed()}, session.Options{Dir: t.TempDir(), NoCheck: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	lines := append([]string{"workload --rate 20", "chaos --every 300ms"}, slices.Repeat([]string{"run 370ms"}, n)...)
	for _, line := range lines {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
		all = append(all, s.View())
	}
	return all
}

func panel(v *state.View, l i18n.Lang, w, h int) *Panel {
	th, _ := theme.Named("dark")
	return &Panel{Frame: frame.New(w, h), View: v, Theme: &th, Lang: l, MenuKey: "I", WorkloadKey: "O", ChaosKey: "*"}
}

// TestReadBack compares the cells of the panel with the state, at random sizes.
func TestReadBack(t *testing.T) {
	var draws uint64
	for _, v := range views(t, effort.Pick(20, 100, 1000)) {
		for _, l := range i18n.Langs() {
			draws++
			size := clock.Rand(effort.Seed(), 0, 0, 0, draws)
			w, h := 40+int(size%161), 19+int(size>>32%41)
			p := panel(v, l, w, h)
			top := p.Draw(p.Frame.Bounds()).H
			text := p.Frame.Trimmed()
			checkFaults(t, p, text)
			if h < chartsAt {
				continue
			}
			plot := frame.Rect{X: 1 + legendWidth, Y: top, W: w - 2 - legendWidth}
			if w >= listBesideAt {
				plot.Y, plot.W = top+1, plot.W-listWidth-2
			}
			if wrong := checkCharts(p, plot, barRows(h)); wrong != "" {
				t.Fatalf("%dx%d at %v: %s\n%s", w, h, v.At, wrong, text)
			}
		}
	}
}

// checkFaults checks that each active fault can be clicked or is counted.
func checkFaults(t *testing.T, p *Panel, text string) {
	w, h := p.Frame.Size()
	shown := 0
	for at := range w * h {
		if hit, _ := p.Frame.HitAt(at%w, at/w); hit.ID == RegionFault {
			shown = max(shown, hit.N+1)
		}
	}
	groups := p.View.Faults().Groups()
	if hidden := len(groups) - shown; hidden != 0 && !strings.Contains(text, fmt.Sprint("+", hidden)) {
		t.Fatalf("%d of %d faults are listed:\n%s", shown, len(groups), text)
	}
	for _, g := range groups[:shown] {
		if w >= 80 && !strings.Contains(text, Label(g.Label())) {
			t.Fatalf("%q is not listed:\n%s", g.Label(), text)
		}
	}
}

// checkCharts returns what is wrong with the charts, whose columns begin at the top left of plot, or "".
func checkCharts(p *Panel, plot frame.Rect, rows int) string {
	samples := last(&p.View.Activity, plot.W)
	cell := func(i, row int) rune { return p.Frame.Cell(plot.Right()-len(samples)+i, plot.Y+row).R }
	height := func(i, first int) (eighths int) {
		for row := range rows {
			eighths += slices.Index(bars, cell(i, first+row)) + 1
		}
		return eighths
	}
	for i, s := range samples {
		switch leader := cell(i, 2*rows); {
		case s.Failed > 0 != (cell(i, 0) == '×'):
			return fmt.Sprint("failures of sample ", i)
		case s.Failed == 0 && s.Succeeded > 0 != (height(i, 0) > 0), s.Slowest > 0 != (height(i, rows) > 0):
			return fmt.Sprint("bars of sample ", i)
		case s.Leader == raft.None != (leader == '·'), leader >= '1' && leader <= '9' && leader != '0'+rune(s.Leader):
			return fmt.Sprint("leader of sample ", i)
		case s.Injected != "" != (cell(i, 2*rows+1) == '!'):
			return fmt.Sprint("fault of sample ", i)
		}
		for j, o := range samples {
			if s.Slowest > o.Slowest && height(i, rows) < height(j, rows) ||
				s.Failed == 0 && s.Succeeded > o.Succeeded && height(i, 0) < height(j, 0) {
				return fmt.Sprint("order of samples ", i, j)
			}
		}
	}
	return ""
}

func BenchmarkDraw(b *testing.B) {
	all := views(b, 30)
	p := panel(all[len(all)-1], i18n.English, 120, 39)
	for b.Loop() {
		p.Frame.Reset(120, 39)
		p.Draw(p.Frame.Bounds())
	}
}
