package cluster

import (
	"fmt"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// BenchmarkEvents measures events per second in a five-member cluster while one client sends puts sequentially.
func BenchmarkEvents(b *testing.B) {
	c, err := New(config.Config{Seed: 7}, b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	defer c.Close()
	var e event.Event
	w := writer{c: c}
	for range 2000 {
		w.step(b, &e)
	}
	b.ReportAllocs()
	b.ResetTimer()
	for range b.N {
		w.step(b, &e)
	}
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "events/s")
}

// BenchmarkClone measures cloning a cluster under write load, once every 2,000 events.
func BenchmarkClone(b *testing.B) {
	c, err := New(config.Config{Seed: 7}, b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	defer c.Close()
	var e event.Event
	w := writer{c: c}
	for range b.N {
		b.StopTimer()
		for range 2000 {
			w.step(b, &e)
		}
		b.StartTimer()
		d, err := c.Clone()
		if err != nil {
			b.Fatal(err)
		}
		b.StopTimer()
		if err := d.Close(); err != nil {
			b.Fatal(err)
		}
		b.StartTimer()
	}
}

// writer is a client that always has one put in flight.
type writer struct {
	c    *Cluster
	n    int
	busy api.OpID
}

func (w *writer) step(tb testing.TB, e *event.Event) {
	if w.busy == 0 && w.c.leader() != 0 {
		w.n++
		put := &api.Put{PutOp: mvcc.PutOp{Key: fmt.Appendf(nil, "k%d", w.n%100), Value: fmt.Appendf(nil, "%d", w.n)}}
		text := fmt.Sprintf("put %s %s", put.Key, put.Value)
		cmd := control.Command{Kind: opcode.ClientPut, Text: text, ClientAction: &control.ClientAction{Body: put}}
		if err := w.c.Do(cmd, e); err != nil {
			tb.Fatal(err)
		}
		w.busy = e.Op
		return
	}
	if !w.c.Step(e) {
		tb.Fatal("no more events are scheduled")
	}
	if (e.Kind == event.ClientResponse || e.Kind == event.ClientTimeout) && e.Op == w.busy {
		w.busy = 0
	}
}
