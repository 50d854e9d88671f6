package interop

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"net/url"
	"os"
	"runtime"
	"runtime/pprof"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/pprof/profile"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/scopetest/effort"
)

var figures = flag.Bool("figures", false, "compare puts per second with etcd's; that needs the machine for itself")

// simCluster serves a simulated three-member cluster on free ports, with invariant checking enabled.
func simCluster(tb testing.TB, lines ...string) *grpcserver.Server {
	s, err := session.New(config.Localhost(3, 1), session.Options{})
	check(tb, err)
	for _, line := range lines {
		_, err := s.Exec(line)
		check(tb, err)
	}
	check(tb, s.AwaitLeader(10*clock.Second))
	f, err := grpcserver.New(s, grpcserver.Options{Listen: grpcserver.Ports("127.0.0.1", 0)})
	check(tb, err)
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- f.Run(ctx, func(err error) { tb.Log(err) }) }()
	tb.Cleanup(func() {
		stop()
		check(tb, <-ended)
		f.Close()
		for _, v := range s.Violations() {
			tb.Errorf("the judge says: %+v", v)
		}
		check(tb, s.Close())
	})
	return f
}

// embeddedCluster starts three etcd members in this process. Like ours, their files are in memory.
func embeddedCluster(t *testing.T) (endpoints []string) {
	at := func() []url.URL { return []url.URL{{Scheme: "http", Host: freeAddr(t)}} }
	var all []*embed.Config
	var initialMembers []string
	for i := range 3 {
		c := embed.NewConfig()
		c.Name, c.Dir, c.LogLevel = fmt.Sprint("n", i+1), t.TempDir(), "fatal"
		c.ListenClientUrls, c.ListenPeerUrls = at(), at()
		c.AdvertiseClientUrls, c.AdvertisePeerUrls = c.ListenClientUrls, c.ListenPeerUrls
		all, initialMembers = append(all, c), append(initialMembers, c.Name+"="+c.ListenPeerUrls[0].String())
		endpoints = append(endpoints, c.ListenClientUrls[0].String())
	}
	for _, c := range all {
		c.InitialCluster = strings.Join(initialMembers, ",")
		e, err := embed.StartEtcd(c)
		check(t, err)
		t.Cleanup(e.Close)
	}
	return endpoints
}

// writers returns n clients with separate connections, spread over the endpoints.
func writers(tb testing.TB, endpoints []string, n int) (all []*clientv3.Client) {
	for i := range n {
		c, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoints[i%len(endpoints)]}, Logger: silent})
		check(tb, err)
		tb.Cleanup(func() { c.Close() })
		all = append(all, c)
	}
	return all
}

// putConcurrently sends 256-byte puts to 1,000 keys from all clients, and returns the puts per second.
func putConcurrently(tb testing.TB, clients []*clientv3.Client, puts int) float64 {
	ctx, cancel := context.WithTimeout(tb.Context(), 5*time.Minute)
	defer cancel()
	var made atomic.Int64
	var all sync.WaitGroup
	value, began := strings.Repeat("v", 256), time.Now()
	for _, c := range clients {
		all.Go(func() {
			for n := made.Add(1); n <= int64(puts); n = made.Add(1) {
				if _, err := c.Put(ctx, fmt.Sprint("key/", n%1000), value); err != nil {
					tb.Error(err)
					return
				}
			}
		})
	}
	all.Wait()
	return float64(puts) / time.Since(began).Seconds()
}

// TestPutsBesideEtcd measures both clusters alternately. With -figures, it enforces a minimum for the median ratio.
func TestPutsBesideEtcd(t *testing.T) {
	ours, theirs := simCluster(t).Endpoints(), embeddedCluster(t)
	rounds := 1
	if *figures {
		rounds = 7
	}
	for _, c := range []struct {
		clients, puts int
		least         float64
	}{{1, 600, 0.5}, {10, 2000, 0.5}, {100, 4000, 0.35}} {
		a, b := writers(t, ours, c.clients), writers(t, theirs, c.clients)
		putConcurrently(t, slices.Concat(a, b), 4*c.clients)
		var own, etcd, ratios []float64
		for i := range rounds {
			own, etcd = append(own, putConcurrently(t, a, c.puts)), append(etcd, putConcurrently(t, b, c.puts))
			ratios = append(ratios, own[i]/etcd[i])
		}
		t.Logf("%3d clients: %.0f puts a second, etcd %.0f, ratio %.2f", c.clients, median(own), median(etcd), median(ratios))
		if *figures && median(ratios) < c.least {
			t.Errorf("want a ratio of at least %.2f: %.2f", c.least, ratios)
		}
	}
	t.Log("a put of one of 100 clients costs:", costs(t, writers(t, ours, 100), 2000*rounds))
}

func median(all []float64) float64 { return slices.Sorted(slices.Values(all))[len(all)/2] }

// TestMemoryIsBounded checks that memory stops growing once the history window is full, given regular compaction.
func TestMemoryIsBounded(t *testing.T) {
	const part = 5000
	f := simCluster(t)
	clients := writers(t, f.Endpoints(), 100)
	var held []uint64 // MB
	for made := 0; made < effort.Pick(15_000, 15_000, 200_000) && !t.Failed(); made += part {
		putConcurrently(t, clients, part)
		_, err := clients[0].Compact(t.Context(), int64(made+part))
		check(t, err)
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		held = append(held, (m.HeapAlloc+fileBytes())>>20)
	}
	t.Logf("MB of heap and files after each %d puts: %v", part, held)
	if most := slices.Max(held); most > 700 {
		t.Errorf("%d MB: the program stops at 1024", most)
	}
}

// fileBytes returns the total size of this process's open files, on systems that expose it.
func fileBytes() (sum uint64) {
	open, _ := os.ReadDir("/proc/self/fd")
	for _, fd := range open {
		if info, err := os.Stat("/proc/self/fd/" + fd.Name()); err == nil && info.Mode().IsRegular() {
			sum += uint64(info.Size())
		}
	}
	return sum
}

// layers attributes each CPU profile sample to the first layer that has a function on its stack.
var layers = [][2]string{
	{"garbage collector", "runtime.gc"},
	{"judge", "session.check"},
	{"checkpoints", "session.(*Session).checkpoint"},
	{"store and bbolt", "etcdscope/mvcc"},
	{"WAL", "etcdscope/raft/wal"},
	{"Raft", "etcdscope/raft."},
	{"servers", "etcdscope/cluster/server."},
	{"network, clients, events", "etcdscope/cluster."},
	{"history", "etcdscope/cluster/session"},
	{"request as a line", "etcdscope/cluster/command"},
	{"front", "etcdscope/cluster/grpcserver.(*Server)"},
	{"gRPC on both sides, and the test", ""},
}

// costs returns the CPU time per put in each layer.
func costs(t *testing.T, clients []*clientv3.Client, puts int) (text string) {
	var raw bytes.Buffer
	check(t, pprof.StartCPUProfile(&raw))
	putConcurrently(t, clients, puts)
	pprof.StopCPUProfile()
	p, err := profile.Parse(&raw)
	check(t, err)
	spent := make([]time.Duration, len(layers))
	for _, s := range p.Sample {
		var stack strings.Builder
		for _, at := range s.Location {
			for _, line := range at.Line {
				stack.WriteString(line.Function.Name + " ")
			}
		}
		i := slices.IndexFunc(layers, func(l [2]string) bool { return strings.Contains(stack.String(), l[1]) })
		spent[i] += time.Duration(s.Value[1])
	}
	for i, l := range layers {
		text += fmt.Sprintf("\n%5d µs  %s", spent[i].Microseconds()/int64(puts), l[0])
	}
	return text
}
