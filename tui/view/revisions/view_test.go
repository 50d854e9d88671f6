package revisions

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // defines -rewrite

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/mvcc"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

const story = `watch /jobs/ --prefix --by c1 --via n1
put /app/color red
put /app/owner ana
put /app/color tan
put /jobs/backup new
put /app/color sky
put /jobs/backup run
put /services/web/1 10.0.0.7:80
run 100ms
del /jobs/backup
run 100ms
watch "" --prefix --by c2 --via n1 --tag lazy
compact 7
run 300ms
put /jobs/backup new
run 100ms
slow lazy
put /app/color ash
watch /app/color --rev 3 --by c4 --via n1
run 300ms
put /app/owner eve
run until applied(n1) == last(n1) and rev(n1) == 12
watch /services/ --prefix --rev 7 --by c3 --via n1
run 3ms`

// start runs a script in a cluster of three members that n1 leads.
func start(t testing.TB, script string) *viewtest.Run {
	t.Helper()
	return viewtest.Start(t, config.Config{Nodes: 3, Seed: 7}, "campaign n1\nrun 1s\n"+script)
}

func TestGolden(t *testing.T) {
	in := start(t, story).Input()
	in.Selection = view.Selection{Kind: view.Revision, Member: 1, Revision: 9}
	viewtest.Golden(t, "story", viewtest.Draw(t, New(), in, 120, 35))
}

func TestPictureMatchesStore(t *testing.T) {
	v := New()
	viewtest.RunRandom(t, effort.Pick(3, 12, 100), func(t *testing.T, in *view.Input, w, h int) {
		in.Selection = view.Selection{Kind: view.Member, Member: in.View.Members[w%len(in.View.Members)].ID}
		viewtest.Draw(t, v, in, 14+w%35, 1+h%26)
		check(t, v, in, w, h)
		for _, key := range []string{"down", "left", "left", "home", "G"}[:in.Pos%6] {
			if a := v.Key(key, in); a.Select != nil {
				in.Selection = *a.Select
			}
		}
		check(t, v, in, w, h)
	})
}

// check reads the picture back: each mark is in the column of its revision and shows what the store has there.
func check(t *testing.T, v *View, in *view.Input, w, h int) {
	t.Helper()
	f, store := viewtest.Draw(t, v, in, w, h), in.Member().Store
	if unavailable(in) != "" {
		return
	}
	columns, keys, watchersShown := map[int64]int{}, map[string]bool{}, 0
	for _, target := range in.Targets {
		switch text := f.PlainText(target.Rect); {
		case target.Kind == view.Revision:
			columns[target.Revision] = target.Rect.X + 1
			if strings.Trim(text, " │") != fmt.Sprint(target.Revision) {
				t.Errorf("revision %d is labeled %q", target.Revision, text)
			}
		case target.Kind == view.Watcher:
			watchersShown++
			checkWatcher(t, f, in, target, columns)
		case target.Revision == 0:
			keys[target.Key] = true
		case target.Rect.X != columns[target.Revision]:
			t.Errorf("%q at revision %d is in the wrong column:\n%s", target.Key, target.Revision, f.Trimmed())
		default:
			checkVersion(t, store, target, text)
		}
	}
	if got := len(keys) + counted(f, `\+(\d+) (key|个 key)`); got != store.Len() {
		t.Errorf("%d of %d keys are shown or counted:\n%s", got, store.Len(), f.Trimmed())
	}
	if got, want := watchersShown+counted(f, `\+(\d+) (watcher|个 Watcher)`), len(watchers(in, in.Member())); got != want {
		t.Errorf("%d of %d watchers are shown or counted:\n%s", got, want, f.Trimmed())
	}
	newest := store.Changes(store.Revision, store.Revision)
	if in.Selection.Kind == view.Member && len(newest) > 0 && (columns[store.Revision] == 0 ||
		!slices.ContainsFunc(newest, func(e mvcc.Event) bool { return keys[string(e.KV.Key)] })) {
		t.Errorf("the newest change is missing:\n%s", f.Trimmed())
	}
}

func counted(f *frame.Frame, pattern string) int {
	m := regexp.MustCompile(pattern).FindStringSubmatch(f.Plain())
	if m == nil {
		return 0
	}
	n, _ := strconv.Atoi(m[1])
	return n
}

func checkVersion(t *testing.T, store *mvcc.View, target view.Target, text string) {
	t.Helper()
	kv, ok := store.Get(target.Key, max(target.Revision, store.CompactRevision))
	value := strings.Trim(strings.TrimPrefix(text, "●"), " ─…")
	if strings.HasPrefix(text, "✕") == ok || ok && (kv.ModRevision != target.Revision ||
		!strings.HasPrefix(frame.Safe(string(kv.Value)), value)) {
		t.Errorf("%q at revision %d is drawn as %q; the store has %+v", target.Key, target.Revision, text, kv)
	}
}

// checkWatcher checks that every event that the client has received is drawn as sent.
func checkWatcher(t *testing.T, f *frame.Frame, in *view.Input, target view.Target, columns map[int64]int) {
	t.Helper()
	list := watchers(in, in.Member())
	w := &list[selectedWatcher(&view.Input{Selection: target.Selection}, list)]
	o := request(in, w)
	for i := 0; o != nil && i < len(o.Received); i++ {
		rev := o.Received[i].KV.ModRevision
		x, visible := columns[rev]
		if visible && rev >= max(w.StartRev, in.Member().Store.CompactRevision+1) && f.Cell(x, target.Rect.Y).R != '●' {
			t.Errorf("request %d has received revision %d:\n%s", o.ID, rev, f.Trimmed())
		}
	}
}

func TestTenThousandKeys(t *testing.T) {
	r, v := viewtest.Start(t, config.Config{Nodes: 1}, "run 1s"), New()
	r.PutKeys(10_000)
	in := r.Input()
	in.Selection = view.Selection{Kind: view.Member, Member: 1}
	check(t, v, in, 120, 35)
	for range 10_000 / page {
		in.Selection = *v.Key("pgdown", in).Select
	}
	check(t, v, in, 80, 19)
	if text := viewtest.Draw(t, v, in, 36, 19).Plain(); !strings.HasSuffix(in.Selection.Key, "09999") ||
		!strings.Contains(text, "09999") {
		t.Errorf("pgdown ends at %q:\n%s", in.Selection.Key, text)
	}
}

func TestCommandsQuoteKeys(t *testing.T) {
	for _, literal := range []string{`"--rev"`, `"a b;#\"c"`, `"\x00\x1b\xff"`, `"配置"`, `"n1"`} {
		r, v := start(t, "put "+literal+" old\nput "+literal+" new\nrun 200ms"), New()
		key := r.View().Ops[0].Key()
		in := r.Input()
		for _, k := range []string{"down", "left", "left"} {
			in.Selection = *v.Key(k, in).Select
		}
		for _, k := range []string{"e", "o", "K"} {
			r.Script(v.Key(k, in).Command + "\nrun 200ms")
		}
		get, watch := r.View().Ops[2], r.View().Ops[3]
		if get.State != api.OpDone || len(get.KVs) != 1 || !bytes.Equal(get.KVs[0].Key, key) ||
			string(get.KVs[0].Value) != "old" || len(watch.Received) != 2 || r.View().Store().CompactRevision != 2 {
			t.Errorf("%s: get returned %v, watch %v", literal, get.KVs, watch.Received)
		}
	}
}

func TestDescribe(t *testing.T) {
	r := start(t, story)
	text := strings.Join(New().Describe(r.Input()), "\n")
	for _, want := range []string{
		"/jobs/backup: rev 5 compacted, rev 7 = run, rev 9 tombstone, rev 10 = new", "c4 /app/color: cancelled",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in:\n%s", want, text)
		}
	}
}

func BenchmarkDraw(b *testing.B) {
	for _, keys := range []int{0, 10_000} {
		r := start(b, story)
		r.PutKeys(keys)
		v, in, f := New(), r.Input(), frame.New(120, 35)
		for _, cached := range []bool{true, false} {
			b.Run(fmt.Sprintf("keys=%d/cached=%v", keys, cached), func(b *testing.B) {
				for b.Loop() {
					if !cached {
						v.model.store = nil
					}
					f.Reset(120, 35)
					in.Targets = in.Targets[:0]
					v.Draw(f, f.Bounds(), in)
				}
			})
		}
	}
}

func TestEndedWatcherStopsWhereItEnded(t *testing.T) {
	r := viewtest.Start(t, config.Config{Nodes: 1},
		"run 1s\nwatch a --tag w\nrun 50ms\nput a 1\nrun 50ms\nunwatch w\nrun 50ms\nput a 2\nrun 50ms")
	text := viewtest.Draw(t, New(), r.Input(), 120, 35).Plain()
	if !regexp.MustCompile(`c\d a +● ━+ ✕ +│ +cancelled`).MatchString(text) ||
		!strings.Contains(text, "ended after rev 2") {
		t.Errorf("got:\n%s", text)
	}
}
