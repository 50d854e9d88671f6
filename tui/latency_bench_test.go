package tui

import (
	"slices"
	"strings"
	"testing"
	"time"

	"etcdscope/cluster/api"
)

// BenchmarkKeyLatency reports the 90th percentile of the time from a key to its frame, and the length of the time
// slices, while a hundred clients write and while a long command runs.
func BenchmarkKeyLatency(b *testing.B) {
	b.Run("busy", func(b *testing.B) {
		m := &meter{b: b}
		m.viewer = startLoop(b, m.front)
		defer m.quit()
		m.types("run until size(leaders()) == 1")
		for _, key := range []string{"space", "+", "+", "+", "+", "+", "+"} {
			m.Key(key)
		}
		for range 100 {
			m.Do(m.write)
		}
		for b.Loop() {
			m.presses("?", "/ search")
			m.presses("esc", "? help")
		}
		m.report()
	})
	b.Run("working", func(b *testing.B) {
		m := &meter{b: b}
		for b.Loop() {
			m.viewer = startLoop(b, m.front)
			m.types("run 1h")
			m.sees("run 1h: ")
			m.presses("?", "Then: ?")
			m.presses("esc", "stopped after")
			m.quit()
		}
		m.report()
	})
}

// meter is a viewer that measures time.
type meter struct {
	*viewer
	b               *testing.B
	answers, slices []time.Duration
}

func (m *meter) front(v *viewer) Frontend {
	m.viewer = v
	return m
}

// Yield records the length of the time slice.
func (m *meter) Yield() { m.slices = append(m.slices, time.Since(m.sliceStart)) }

// presses sends a key and waits for the frame that shows its effect.
func (m *meter) presses(key, shows string) {
	began := time.Now()
	m.Key(key)
	m.sees(shows)
	m.answers = append(m.answers, time.Since(began))
}

// write keeps a hundred puts pending.
func (m *meter) write(p *App) {
	waiting := 0
	for _, o := range p.session.View().Ops {
		if o.State == api.OpPending {
			waiting++
		}
	}
	if waiting < 100 {
		p.ShowError(func() error { _, err := p.session.Exec("put x " + strings.Repeat("y", 256)); return err }())
	}
	m.Do(m.write)
}

func (m *meter) report() {
	at := func(all []time.Duration, part float64) float64 {
		slices.Sort(all)
		return float64(all[int(part*float64(len(all)-1))].Microseconds()) / 1000
	}
	m.b.ReportMetric(at(m.answers, 0.9), "ms/answer")
	m.b.ReportMetric(at(m.slices, 0.5), "ms/slice")
	m.b.ReportMetric(at(m.slices, 1), "ms/longest")
}
