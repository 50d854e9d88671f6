package member

import (
	"slices"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // defines -rewrite

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

// warmUp leaves n2 as the leader of three members, with some keys, a lease and a watcher.
const warmUp = `
	run until size(leaders()) == 1 and commit(all) >= 1
	run 200ms
	watch /services/ --prefix --via n2 --by c2
	lease grant 60 --tag l
	run 100ms
	put /config/mode blue --via n2
	put /services/web/1 10.0.0.5:80 --via n2
	put /services/db/1 10.0.0.9:5432 --via n2 --lease l
	run 100ms
	del /config/mode --via n2
	run 300ms
`

func start(t testing.TB, script string) *viewtest.Run {
	t.Helper()
	return viewtest.Start(t, config.Config{Seed: 7, Nodes: 3}, warmUp+script)
}

func inputOf(r *viewtest.Run, member raft.ID) *view.Input {
	in := r.Input()
	in.Selection.Member = member
	return in
}

func TestPictureIsTrue(t *testing.T) {
	v, frames := New(), 0
	viewtest.RunRandom(t, effort.Pick(3, 12, 100), func(t *testing.T, in *view.Input, w, h int) {
		frames++
		in.Selection.Member = raft.ID(1 + frames/16%len(in.View.Members))
		in.Paused = frames%2 == 0
		if frames%5 == 0 {
			size := smallSizes[frames/5%len(smallSizes)]
			w, h = size[0], size[1]
		}
		readBack(t, v, in, w, h)
	})
}

var smallSizes = [][2]int{{38, 18}, {48, 26}, {80, 12}, {60, 35}, {78, 35}, {100, 55}, {38, 14}}

func TestAnySize(t *testing.T) {
	r := start(t, "put /services/web/1 10.0.0.7:80 --via n2\nrun 8ms")
	v, in := New(), r.Input()
	for w := 0; w < 125; w += 1 + w/40 {
		for h := 0; h < 38; h += 1 + w%3 {
			in.Lang, in.Hidden = i18n.Lang(h%2), view.Layers(w*h%29)&view.AllLayers
			f := frame.New(w, h)
			f.OnOverlap = func(x, y int, text string) {
				t.Fatalf("%dx%d: %q overlaps at %d,%d\n%s", w, h, text, x, y, f.Trimmed())
			}
			v.Draw(f, f.Bounds(), in)
		}
	}
}

func TestGolden(t *testing.T) {
	r := start(t, "put /services/web/1 10.0.0.7:80 --via n2\nrun 8ms")
	viewtest.Golden(t, "put", viewtest.Draw(t, New(), r.Input(), 120, 35))
	r.Script("poweroff n2")
	viewtest.Golden(t, "power-loss", viewtest.Draw(t, New(), inputOf(r, 2), 80, 19))
}

func TestHiddenLayers(t *testing.T) {
	in := start(t, "put /services/web/1 x --via n2\nrun 8ms").Input()
	in.Hidden = view.WAL | view.MVCC | view.Watch
	text := viewtest.Draw(t, New(), in, 120, 35).Trimmed()
	for _, word := range []string{"WAL", "bbolt", "treeIndex", "watch"} {
		if strings.Contains(text, word) || !strings.Contains(text, "Raft log") {
			t.Fatalf("%s should be hidden, and the log shown:\n%s", word, text)
		}
	}
}

// press applies a key as the screen would.
func press(t *testing.T, v *View, in *view.Input, key string) {
	t.Helper()
	a := v.Key(key, in)
	if !a.Handled || a.Select == nil {
		t.Fatalf("%s: %+v", key, a)
	}
	in.Selection = *a.Select
}

func checkSelectionVisible(t *testing.T, v *View, in *view.Input, w, h int) {
	t.Helper()
	readBack(t, v, in, w, h)
	if !slices.ContainsFunc(in.Targets, func(x view.Target) bool { return x.Selection == in.Selection }) {
		t.Fatalf("%+v is not visible:\n%s", in.Selection, viewtest.Draw(t, v, in, w, h).Trimmed())
	}
}

// TestEverythingIsReachable explores all selections that the arrow keys lead to.
func TestEverythingIsReachable(t *testing.T) {
	r := start(t, "put /services/web/2 x --via n2\nrun until applied(n2) == 7")
	v, in := New(), inputOf(r, 2)
	seen, counts := map[view.Selection]bool{}, map[group]int{}
	for queue := []view.Selection{in.Selection}; len(queue) > 0; queue = queue[1:] {
		for _, key := range []string{"up", "down", "left", "right"} {
			in.Selection = queue[0]
			if press(t, v, in, key); !seen[in.Selection] {
				seen[in.Selection], queue = true, append(queue, in.Selection)
				counts[groupOf(&in.Selection)]++
				checkSelectionVisible(t, v, in, 120, 35)
			}
		}
	}
	written := len(in.Member().Disk.Records)
	for g, want := range [...]int{entries: 7, records: written, leases: 1, watchers: 1, keys: 4, rows: 5} {
		if counts[group(g)] != want {
			t.Errorf("group %d: reached %d items, want %d", g, counts[group(g)], want)
		}
	}
}

func TestManyKeys(t *testing.T) {
	r := viewtest.Start(t, config.Config{Seed: 7, Nodes: 1}, "run 500ms")
	r.PutKeys(10_000)
	v, in := New(), inputOf(r, 1)
	readBack(t, v, in, 80, 19)
	for _, key := range []string{"down", "right", "end", "pgup", "pgdown"} {
		press(t, v, in, key)
		checkSelectionVisible(t, v, in, 120, 35)
	}
	if !strings.HasSuffix(in.Selection.Key, "09999") {
		t.Errorf("selected %q, want the last key", in.Selection.Key)
	}
	for _, key := range []string{"down", "pgup", "up", "home", "pgdown"} {
		press(t, v, in, key)
		checkSelectionVisible(t, v, in, 120, 35)
	}
}

func TestCommands(t *testing.T) {
	r := start(t, "put --via n2 -- '-a b' c\nrun 100ms")
	v := New()
	for key, want := range map[string]string{"G": "read-index", "s": "range", "K": "check", "Z": "lock"} {
		r.Script(v.Key(key, inputOf(r, 1)).Command)
		if steps := v.follow(inputOf(r, 1), r.View().Member(1)).steps; steps[1].name != want {
			t.Errorf("%s: the second step is %s, want %s", key, steps[1].name, want)
		}
		r.Script("run 300ms")
	}
	in := inputOf(r, 2)
	if press(t, v, in, "o"); in.Selection.Kind != view.Request || v.follow(in, in.Member()).op.ID != in.Selection.Op {
		t.Errorf("o selected %+v", in.Selection)
	}
}

func TestDescribe(t *testing.T) {
	r := start(t, "put k \\x1b[2J --via n2\nrun until applied(n2) == 7\nput /services/web/1 x --via n2\nrun 8ms")
	text := strings.Join(New().Describe(r.Input()), "\n")
	for _, want := range []string{
		"fsync: in progress", "last index 8, stable 7", `k=\x1b[2J rev 6`, "/services/..: synced",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing:\n%s", want, text)
		}
	}
}

// BenchmarkDraw draws a put in progress. "running" draws a new state in every frame, and "jump" has no caches at all.
func BenchmarkDraw(b *testing.B) {
	for _, size := range []string{"small", "large"} {
		r := start(b, "")
		if size == "large" {
			r.PutKeys(10_000)
			for r.Pos() < 250_000 {
				r.Script("put k v --via n2\nrun 100ms")
			}
		}
		r.Script("put /services/web/1 10.0.0.7:80 --via n2\nrun 8ms")
		in, f := r.Input(), frame.New(120, 35)
		for _, mode := range []string{"running", "jump"} {
			b.Run(size+"/"+mode, func(b *testing.B) {
				v := New()
				for b.Loop() {
					if v.wal.member = nil; mode == "jump" {
						v = New()
					}
					f.Reset(120, 35)
					in.Targets = in.Targets[:0]
					v.Draw(f, f.Bounds(), in)
				}
			})
		}
	}
}

func TestOmittedBoxesAreCounted(t *testing.T) {
	in := viewtest.Start(t, config.Config{Nodes: 3}, "run 1s").Input()
	for _, width := range []int{38, 59, 60} {
		text := viewtest.Draw(t, New(), in, width, 26).Plain()
		if strings.Contains(text, "+3 boxes") == strings.Contains(text, "lessor") {
			t.Errorf("at width %d:\n%s", width, text)
		}
	}
}

func TestHeartbeatsYieldToTheRoute(t *testing.T) {
	r := viewtest.Start(t, config.Config{Nodes: 3}, "campaign n1\nrun 1s\nslow-disk n2 300ms\nslow-disk n3 300ms")
	beats := func() (n int) {
		for range 20 {
			r.Script("run 5ms")
			n += strings.Count(viewtest.Draw(t, New(), r.Input(), 120, 35).Plain(), "♥")
		}
		return n
	}
	if beats() == 0 {
		t.Error("an idle leader shows no heartbeats")
	}
	if r.Script("put a 1 --via n1"); beats() > 0 {
		t.Error("heartbeats are shown during a put")
	}
}
