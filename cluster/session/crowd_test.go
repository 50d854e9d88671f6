package session

import (
	"bytes"
	"fmt"
	"runtime"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
)

var loopback = config.Localhost(3, 7)

// crowd is a set of clients that each always have one request in flight.
type crowd struct {
	s    *Session
	ask  func(n int) api.Body // returns the nth request
	busy map[api.OpID]int     // client by pending operation
	n    int                  // number of requests sent
	done int
}

// write returns a request generator that puts 256-byte values to the given number of keys.
func write(keys int) func(n int) api.Body {
	return func(n int) api.Body {
		value := bytes.Repeat(fmt.Appendf(nil, "%08x", n), 32)
		return &api.Put{PutOp: mvcc.PutOp{Key: fmt.Appendf(nil, "key-%d", n%keys), Value: value}}
	}
}

// begin starts the given number of concurrent clients.
func (c *crowd) begin(tb testing.TB, clients int) {
	c.busy = map[api.OpID]int{}
	if _, err := c.s.RunTo(c.s.Now()+3*clock.Second, 0); err != nil {
		tb.Fatal(err)
	}
	for i := range clients {
		c.give(tb, i+1)
	}
}

func (c *crowd) give(tb testing.TB, client int) {
	c.n++
	body := c.ask(c.n)
	ask := control.ClientAction{Caller: api.Caller{Client: client}, Body: body}
	if err := c.s.Do(control.Command{Text: fmt.Sprintf("request %d", c.n), ClientAction: &ask}); err != nil {
		tb.Fatal(err)
	}
	c.busy[c.s.Event(c.s.Pos()).Op] = client
}

// await runs until the given number of further requests have completed.
func (c *crowd) await(tb testing.TB, requests int) {
	for end := c.done + requests; c.done < end; {
		e, err := c.s.advance(never)
		if err != nil {
			tb.Fatal(err)
		}
		if client := c.busy[e.Op]; client != 0 && (e.Kind == event.ClientResponse || e.Kind == event.ClientTimeout) {
			delete(c.busy, e.Op)
			c.done++
			c.give(tb, client)
		}
	}
}

// BenchmarkCrowd measures one put among 100 concurrent clients.
func BenchmarkCrowd(b *testing.B) {
	for _, o := range []Options{{}, {NoCheck: true}} {
		b.Run(fmt.Sprintf("checked=%v", !o.NoCheck), func(b *testing.B) {
			s := begin(b, loopback, o)
			c := crowd{s: s, ask: write(1000)}
			c.begin(b, 99)
			c.await(b, 2000)
			from := s.Pos()
			b.ResetTimer()
			c.await(b, b.N)
			b.ReportMetric(float64(s.Pos()-from)/float64(b.N), "events/op")
			b.ReportMetric(float64(live()>>10)/float64(c.done), "KiB/put")
			b.ReportMetric(float64(s.cache.total>>20), "MiB-counted")
		})
	}
}

// TestCheckpointsCountWhatTheyHold checks that the size estimate of checkpoints includes many pending writes.
func TestCheckpointsCountWhatTheyHold(t *testing.T) {
	s := begin(t, loopback, Options{CheckpointBytes: 1 << 30})
	c := crowd{s: s, ask: write(100)}
	c.begin(t, 99)
	c.await(t, 1500)
	all, counted, n := live(), s.cache.total, len(s.cur.checkpoints)
	if err := s.cache.clear(s.cur); err != nil {
		t.Fatal(err)
	}
	if held := all - live(); held > 2*counted || counted > 2*held {
		t.Errorf("%d checkpoints hold %d KiB, and %d are counted", n, held>>10, counted>>10)
	}
	runtime.KeepAlive(s)
}
