package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // defines -rewrite

	"etcdscope/cluster/config"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
	"etcdscope/tui/view/cluster"
	"etcdscope/tui/view/viewtest"
)

// Scripts for five members and the seed 7, in which n2 wins the first election.
const (
	steady = `run until size(leaders()) == 1 and commit(all) >= 1
		watch seat --via n2 --by c3
		put seat ana --via leader --by c1
		run 90ms
		put meal tea --via leader --by c1
		run 260ms
		`
	writing = steady + `put seat ben --via leader --by c1
		run until stable(n1) == 4 and stable(n5) == 4
		run 3ms
		`
	twoLeaders = steady + `rule checkquorum off
		partition n1,n2 / n3,n4,n5
		put seat cy --via n2 --by c1
		run until size(leaders()) == 2
		run 120ms
		put seat dee --via leader --by c2
		run 75ms
		`
	unsynced = steady + `slow-disk n1 1s
		put a 1 --via n2
		run 60ms
		`
	figure7 = `scene logs n1=1,1,1,4,4,5,5,6,6,6 n2=1,1,1,4,4,5,5,6,6 n3=1,1,1,4 n4=1,1,1,4,4,4,4 n5=1,1,1,2,2,2,3,3,3,3,3
		`
)

func start(t testing.TB, script string) *viewtest.Run {
	t.Helper()
	return viewtest.Start(t, config.Config{Nodes: 5, Seed: 7}, script)
}

func TestGolden(t *testing.T) {
	viewtest.Golden(t, "write", viewtest.Draw(t, cluster.New(), start(t, writing).Input(), 120, 35))
	viewtest.Golden(t, "two-leaders", viewtest.Draw(t, cluster.New(), start(t, twoLeaders).Input(), 80, 19))
}

func TestSituationsAreVisible(t *testing.T) {
	for _, c := range []struct {
		name, script string
		want         []string
	}{
		{"partition", twoLeaders, []string{"n1 n2: no quorum", "n3 n4 n5: quorum", "✗t1 seat=cy", "stale", "checkquorum"}},
		{"two watchers", twoLeaders + "watch meal --via n2 --by c4\nrun 20ms", []string{"c3 seat=ana", "c4 nothing yet"}},
		{"three sides", steady + "partition n1,n3 / n2 / n4,n5", []string{"partition n1 n3 / n2 / n4 n5"}},
		{"lost message", steady + "isolate n5\nput a 1\nrun 15ms", []string{"✕ AppendEntries #4"}},
		{"one-way cut", steady + "cut n2->n4", []string{"✕ cut n2→n4"}},
		{"slow link", steady + "delay n2->n5 80ms", []string{"+80 ms n2→n5"}},
		{"lossy link", steady + "drop n2->n5 30%", []string{"30% loss n2→n5"}},
		{"held messages", steady + "hold n2->n5\nrun 120ms", []string{"held n2→n5", "║ heartbeat ×"}},
		{"down", steady + "crash n1\npoweroff n3\npause n4", []string{"crashed", "power loss", "║ paused"}},
		{"disks", steady + "slow-disk n1 1s\ndisk fill n3 100\ndisk misdirect n4 wal 9", []string{
			"slow disk", "disk full", "misdirected",
		}},
		{"clock", steady + "clock n1 2", []string{"clock ×2"}},
		{"learner", steady + "member add n6 --learner\nrun 200ms\nstart n6\nrun 300ms", []string{"◇ learner"}},
		{"removed", steady + "member remove n4\nrun 2s", []string{"removed"}},
		{"joint", steady + "member set n1,n2,n3\nrun 65ms", []string{"C-old,new", "C-new ", "#4 is committed"}},
		{"read", steady + "get seat --via n1\nrun 32ms", []string{"◉ quorum", "1/5"}},
		{"snapshot", "flag snapshot-count 2\nflag snapshot-catchup-entries 1\n" + steady + `crash n4
			put a 1
			put b 2
			put c 3
			put d 4
			run 500ms
			hold n2->n4 snapshot
			restart n4
			run 200ms`, []string{"InstallSnapshot #7", " snapshot "}},
		{"alarm", "flag quota-backend-bytes 1\n" + steady, []string{"NOSPACE alarm"}},
		{"no quorum", steady + "crash n1\ncrash n3\ncrash n4\nput a 1 --via n2\nrun 8s", []string{
			"No leader", "fewer can reach",
		}},
		{"before repair", twoLeaders + "heal", []string{"✗t1 ", "to be overwritten", "#4 ✓t2", "▼ cannot commit"}},
		{"after repair", twoLeaders + "heal\nrun until last(n2) == 5", []string{"✗t1 seat=cy", "(t2 no-op", "truncated"}},
		{"truncated write", twoLeaders + "heal\nrun 300ms", []string{"waiting…", "#4 was truncated"}},
		{"watched key", steady, []string{"c3 watches seat", "saw ana, rev 2"}},
		{"committed before the fsync", steady + "slow-disk n1 1s\nput a 1 --via n2\nrun 150ms", []string{
			"(t1 a=1)", "#4 in fsync", "(committed, not on disk)",
		}},
		{"lost in a power loss", unsynced + "poweroff n1", []string{"✗t1 a=1", "#4 lost"}},
		{"in the page cache after a crash", unsynced + "crash n1", []string{"(t1 a=1)", "#4 in cache"}},
		{"figure 7", figure7, []string{"[t2] [t2] [t2] [t3] [t3] [t3] [t3] [t3]"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := viewtest.Draw(t, cluster.New(), start(t, c.script).Input(), 120, 35).Trimmed()
			for _, want := range c.want {
				if !strings.Contains(text, want) {
					t.Errorf("%q is missing:\n%s", want, text)
				}
			}
		})
	}
}

func TestOptions(t *testing.T) {
	r := start(t, writing)
	for _, c := range []struct {
		name         string
		set          func(*view.Input)
		want, absent []string
	}{
		{"members only", func(in *view.Input) {
			in.Hidden = view.AllLayers
		}, []string{"LEADER"}, []string{"Raft log", "WAL", "MVCC", "c3"}},
		{"no WAL", func(in *view.Input) { in.Hidden = view.WAL }, []string{"Raft log", "MVCC", "c3"}, []string{"WAL"}},
		{"no timers", func(in *view.Input) { in.HideTimers = true }, []string{"follower"}, []string{"━"}},
		{"novice", func(in *view.Input) {
			in.Hidden, in.Beginner, in.Projector = view.AllLayers, true, true
		}, []string{"LEADER", "asks for votes"}, []string{"quorum", "term"}},
		{"prediction", func(in *view.Input) {
			in.PickMember, in.Prediction = true, 3
		}, []string{"press 1", "your pick"}, []string{"press 3"}},
		{"names", func(in *view.Input) { in.Names = []string{"Ana"} }, []string{"Ana put seat=ben"}, []string{"c1"}},
		{
			"projector", func(in *view.Input) { in.Projector = true },
			[]string{"█", "quorum 3", "[t1]", "#4"},
			[]string{"WAL"},
		},
		{"projector in ASCII", func(in *view.Input) {
			in.Projector, in.Theme.Glyph = true, theme.ASCII()
		}, []string{"n2", "1/5"}, []string{"█", "▄"}},
		{"large logs", func(in *view.Input) { in.LargeLogs = true }, []string{"match next"}, []string{"▸ WAL"}},
	} {
		in := r.Input()
		c.set(in)
		text := viewtest.Draw(t, cluster.New(), in, 120, 35).Trimmed()
		for _, s := range slices.Concat(c.want, c.absent) {
			if strings.Contains(text, s) != slices.Contains(c.want, s) {
				t.Errorf("%s: %q is wrongly shown or missing:\n%s", c.name, s, text)
			}
		}
	}
}

func TestSmallNetworkCountsWhatItOmits(t *testing.T) {
	in := start(t, writing).Input()
	in.Hidden = view.Watch
	want := 1 // the client
	for _, f := range in.View.InFlight {
		if f.Type == raft.MsgApp || f.Type == raft.MsgAppResp {
			want++
		}
	}
	for _, w := range []int{44, 80} {
		text := viewtest.Draw(t, cluster.New(), in, w, 12).Trimmed()
		if top, _, _ := strings.Cut(text, "Raft log"); !strings.Contains(top, fmt.Sprint("+", want)) {
			t.Errorf("%d clients and messages are not counted:\n%s", want, text)
		}
	}
}

func TestReducedMotion(t *testing.T) {
	for _, reduced := range []bool{false, true} {
		in := start(t, writing).Input()
		in.ReducedMotion = reduced
		before := viewtest.Draw(t, cluster.New(), in, 120, 35)
		in.Now += 4000
		if still := before.Equal(viewtest.Draw(t, cluster.New(), in, 120, 35)); still != reduced {
			t.Errorf("reduced motion: %v, but messages stand still: %v", reduced, still)
		}
	}
}

func TestAnySize(t *testing.T) {
	v := cluster.New()
	viewtest.RunRandom(t, effort.Pick(2, 9, 50), func(t *testing.T, in *view.Input, w, h int) {
		bits := int(in.Pos * 2654435761 >> 4 & 0xffffff)
		in.Projector, in.LargeLogs, in.PickMember = bits%3 == 0, bits%5 == 0, bits%7 == 0
		if in.Beginner = bits%11 == 0; bits%4 == 0 {
			in.Hidden = view.Layers(bits>>4) & view.AllLayers
		}
		keys := []string{"up", "left", "home", "o", "K", "e", "pgup"}
		if a := v.Key(keys[bits>>8%len(keys)], in); a.Select != nil {
			in.Selection = *a.Select
		}
		viewtest.Draw(t, v, in, bits%w, bits>>8%h)
		viewtest.Draw(t, v, in, 36+bits%13, 14+bits>>8%13)
		if len(v.Describe(in)) < len(in.View.Members) {
			t.Errorf("Describe omits members")
		}
	})
}

func TestKeysReachWhatIsOmitted(t *testing.T) {
	script := steady + "watch meal --via n2 --by c4\nwatch k --via n2 --by c5\n"
	for _, key := range strings.Fields("k1 k2 k3 k4 k5 k6 k7 k8 k9 k10 k11 k12 k13") {
		script += "put " + key + " v\nrun 60ms\n"
	}
	v, in := cluster.New(), start(t, script).Input()
	reached := map[view.Kind]map[view.Selection]bool{view.Entry: {}, view.Key: {}, view.Watcher: {}}
	for _, key := range []string{"left", "K", "o"} {
		for range 30 {
			in.Selection = *v.Key(key, in).Select
			viewtest.Draw(t, v, in, 80, 19)
			drawn := slices.ContainsFunc(in.Targets, func(t view.Target) bool { return t.Selection == in.Selection })
			if set := reached[in.Selection.Kind]; drawn && set != nil {
				set[in.Selection] = true
			}
		}
	}
	e, k, w := len(reached[view.Entry]), len(reached[view.Key]), len(reached[view.Watcher])
	if e != 16 || k != 15 || w != 3 {
		t.Errorf("reached %d entries, %d keys and %d watchers, want 16, 15 and 3", e, k, w)
	}
	in.Selection = view.Selection{Kind: view.Entry, Member: 5, Index: 3}
	if got := v.Key("down", in).Select; got.Member != raft.ID(1) || got.Index != 3 {
		t.Errorf("down from n5's entry 3 selects %+v", got)
	}
}

func TestEnlargeKey(t *testing.T) {
	v, calm, repair := cluster.New(), start(t, steady).Input(), start(t, twoLeaders+"heal").Input()
	for i, step := range []struct {
		in           *view.Input
		press, large bool
	}{
		{calm, true, true},
		{repair, false, true},
		{repair, true, false},
		{calm, false, false},
		{repair, false, true},
	} {
		if step.press {
			v.Key("e", step.in)
		}
		text := viewtest.Draw(t, v, step.in, 80, 19).Trimmed()
		if large := !strings.Contains(text, "Cluster"); large != step.large {
			t.Errorf("step %d: enlarged = %v:\n%s", i, large, text)
		}
	}
}

func TestDescribe(t *testing.T) {
	text := strings.Join(cluster.New().Describe(start(t, twoLeaders).Input()), "\n")
	for _, want := range []string{
		"n2: LEADER, term 1, no quorum", "#4 t1 seat=cy (to be overwritten)", "WAL: on disk to #5",
		"MVCC: revision 4, meal=tea, seat=dee", "Watch: c3 seat=ana", "c1 put seat=cy: waiting", "#5 is committed",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing:\n%s", want, text)
		}
	}
}

// BenchmarkDraw draws a write at 120x35 cells. In the "new state" cases nothing is cached from the previous frame.
func BenchmarkDraw(b *testing.B) {
	for _, size := range []string{"short", "long"} {
		r := start(b, steady)
		if size == "long" {
			r.PutKeys(10_000)
			for r.Pos() < 250_000 {
				r.Script("run 10s")
			}
		}
		r.Script("put seat ben --via leader\nrun 15ms")
		in, f, v := r.Input(), frame.New(120, 35), cluster.New()
		states := [2]*view.Input{in, r.Input()}
		states[1].Selection.Kind = view.Event // draws the same, but invalidates the cache
		for changes, name := range []string{"same state", "new state"} {
			b.Run(size+" history/"+name, func(b *testing.B) {
				b.ReportAllocs()
				for i := 0; b.Loop(); i++ {
					in := states[i*changes%2]
					in.Targets = in.Targets[:0]
					f.Reset(120, 35)
					v.Draw(f, f.Bounds(), in)
				}
			})
		}
	}
}
