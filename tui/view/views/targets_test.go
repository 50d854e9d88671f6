package views

import (
	"fmt"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
	"etcdscope/tui/view"
	"etcdscope/tui/view/inspector"
	"etcdscope/tui/view/viewtest"
)

// checkTargets draws v and checks that the inspector has a page for everything that can be selected in it.
func checkTargets(t *testing.T, v view.View, in *view.Input, w, h int) {
	t.Helper()
	f, selection := viewtest.Draw(t, v, in, w, h), in.Selection
	for _, target := range in.Targets {
		in.Selection = target.Selection
		if page := inspector.Describe(in); len(page) < 2 || page[0] == in.T("inspector.title") {
			t.Fatalf("%s: at event %d, %+v opens %q:\n%s", v.Name(), in.Pos, target, page, f.Trimmed())
		}
	}
	in.Selection = selection
}

func TestEveryTargetHasAPage(t *testing.T) {
	all, n := All(), 0
	viewtest.RunRandom(t, effort.Pick(4, 12, 60), func(t *testing.T, in *view.Input, w, h int) {
		n++
		in.Selection = view.Selection{Kind: view.Member, Member: in.View.Members[n/len(all)%len(in.View.Members)].ID}
		in.Projector = n%7 == 0
		checkTargets(t, all[n%len(all)], in, w, h)
	})
}

// TestTargetsInTheFuture covers the rows and steps that stay on the screen after time has moved back.
func TestTargetsInTheFuture(t *testing.T) {
	r := viewtest.Start(t, config.Config{Nodes: 3}, "campaign n1\nrun 1s\nput a 1 --via n2")
	call := r.Pos()
	r.Script(fmt.Sprint("run 100ms\nget a\ncrash n1\nrun 1s\ngoto @", call))
	for _, v := range All() {
		checkTargets(t, v, r.Input(), 120, 55)
	}
}

func TestManyKeys(t *testing.T) {
	r := viewtest.Start(t, config.Config{Nodes: 1}, "run 1s\nwatch /registry --prefix")
	r.PutKeys(10_000)
	r.Script("get /registry --prefix --by c2\nrun 100ms\ndel /registry/pods/default/web-0 --prefix\nrun 300ms")
	for _, v := range All() {
		checkTargets(t, v, r.Input(), 80, 19)
		checkTargets(t, v, r.Input(), 200, 55)
	}
}

// TestHiddenViewsKeepUp checks that opening a view does not read the history from its beginning, and that reading it
// in advance does not change the picture.
func TestHiddenViewsKeepUp(t *testing.T) {
	r := viewtest.Start(t, config.Config{Nodes: 5}, "run 1s\nisolate n5\nput a 1 --via n1\nrun 20s")
	all := All()
	s, f := screen.New(all...), frame.New(120, 40)
	for _, script := range []string{"put a 2 --via n1\nrun 100ms", "goto @9000\nheal\nput a 3\nrun 100ms"} {
		r.Script(script)
		in := &screen.Input{Input: *r.Input()}
		s.Draw(f, f.Bounds(), in)
		in.Event = func(id uint64) *event.Event {
			if id == 3000 {
				t.Errorf("event %d of %d is read again", id, in.End)
			}
			return r.Event(id)
		}
		for _, v := range all {
			if _, ok := v.(view.Prefetcher); !ok {
				continue
			}
			got, want := viewtest.Draw(t, v, &in.Input, 120, 35), viewtest.Draw(t, Named(v.Name()), r.Input(), 120, 35)
			if !got.Equal(want) {
				t.Errorf("got:\n%s\nwant:\n%s", got.Trimmed(), want.Trimmed())
			}
		}
	}
}

// BenchmarkFirstFrame opens each view for the first time, after 10,000 keys and 250,000 events.
func BenchmarkFirstFrame(b *testing.B) {
	r := viewtest.Start(b, config.Config{Nodes: 5}, "run 1s")
	r.PutKeys(10_000)
	for r.End() < 250_000 {
		r.Script("put /services/web/1 10.0.0.7:80\nrun 200ms")
	}
	in, f := &screen.Input{Input: *r.Input()}, frame.New(120, 40)
	for _, v := range All() {
		b.Run(v.Name(), func(b *testing.B) {
			for b.Loop() {
				b.StopTimer()
				s := screen.New(All()...)
				s.Draw(f, f.Bounds(), in)
				f.Reset(120, 40)
				b.StartTimer()
				s.Show(v.Name())
				s.Draw(f, f.Bounds(), in)
			}
		})
	}
}
