package clients

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // defines -rewrite

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/lessons/explain/trace"
	"etcdscope/mvcc/lease"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

const staleRead = `rule checkquorum off
rule read-index off
put /app/color red --via n1
run 30ms
get /app/color --via n2 --by c2
run 100ms
partition n1 / n2,n3
put /app/size 3 --via n1 --by c3
run 600ms
put /app/color blue --via n3 --by c2
run 150ms
get /app/color --via n1
run 50ms
heal
run 20ms`

const locks = `lease grant 10 --tag web
run 100ms
put /services/web/1 10.0.0.7:80 --lease web --via n2
lease keep-alive web
lock /jobs/backup --ttl 2 --by c2
run 300ms
lock /jobs/backup --by c3
run 300ms
lock /jobs/backup --by c4
elect scheduler host-a --by c5
client pause c2
run 4s
put /jobs/result ok --by c3 --via n2
run 200ms`

// start runs a script in a cluster of three members that n1 leads.
func start(t testing.TB, script string) *viewtest.Run {
	t.Helper()
	return viewtest.Start(t, config.Config{Nodes: 3, Seed: 7}, "campaign n1\nrun 1s\n"+script)
}

func TestGolden(t *testing.T) {
	viewtest.Golden(t, "stale-read", viewtest.Draw(t, New(), start(t, staleRead).Input(), 120, 35))
	viewtest.Golden(t, "locks", viewtest.Draw(t, New(), start(t, locks).Input(), 120, 35))
}

func TestPictureMatchesState(t *testing.T) {
	v := New()
	viewtest.RunRandom(t, effort.Pick(3, 12, 100), func(t *testing.T, in *view.Input, w, h int) {
		if in.Pos%2 == 0 {
			v.Key("Z", in)
			viewtest.Draw(t, v, in, w, h)
			v.Key("Z", in)
		}
		viewtest.Draw(t, v, in, 14+w%35, 1+h%26)
		f := viewtest.Draw(t, v, in, w, h)
		checkBars(t, f, v, in)
		for _, target := range in.Targets {
			if target.Kind == view.Lease {
				checkLease(t, f.PlainText(target.Rect.Row(0)), in, lease.ID(target.Lease))
			}
		}
		if !f.Equal(viewtest.Draw(t, New(), in, w, h)) {
			t.Errorf("a new view draws another picture than:\n%s", f.Trimmed())
		}
	})
}

// span is the columns of a bar.
type span struct {
	op          *api.Op
	first, last int
}

var (
	barCells = regexp.MustCompile(`[┣━◆]*[┣━◆┫✕?▶]`)
	revision = regexp.MustCompile(`rev (\d+)`)
)

// checkBars checks the outcomes, that the newest request is shown, and that the bars are in the order of real time.
func checkBars(t *testing.T, f *frame.Frame, v *View, in *view.Input) {
	t.Helper()
	var spans []span
	for _, target := range in.Targets {
		i := slices.IndexFunc(v.chart.Bars, func(b trace.Bar) bool { return requestSelection(b.Op) == target.Selection })
		if i < 0 {
			continue
		}
		s, text := span{op: v.chart.Bars[i].Op, first: -1}, f.PlainText(target.Rect)
		if m := revision.FindStringSubmatch(text); m != nil && (m[1] != fmt.Sprint(s.op.Rev) || s.op.State != api.OpDone) {
			t.Errorf("%q shows request %d with revision %d", text, s.op.ID, s.op.Rev)
		}
		for x := target.Rect.X; x < target.Rect.Right(); x++ {
			if cell := f.Cell(x, target.Rect.Y); cell.BG != 0 && barCells.MatchString(string(cell.R)) {
				if s.last = x; s.first < 0 {
					s.first = x
				}
			}
		}
		if r := f.Cell(s.last, target.Rect.Y).R; r != endRunes[s.op.State] && r != '◆' {
			t.Errorf("%q ends with %q in state %d", text, r, s.op.State)
		}
		if e := v.effects.of(in, s.op); s.op.State == api.OpDone && (e == nil || e.At < s.op.CallTime ||
			e.At > s.op.ReturnTime) {
			t.Errorf("%q did not take effect between call and response", text)
		}
		spans = append(spans, s)
	}
	for _, a := range spans {
		for _, b := range spans {
			if a.op.Precedes(b.op) && a.last > b.first {
				t.Errorf("request %d precedes %d, but not in the picture:\n%s", a.op.ID, b.op.ID, f.Trimmed())
			}
		}
	}
	if n := len(v.chart.Bars); n > 0 && (len(spans) == 0 || spans[len(spans)-1].op != v.chart.Bars[n-1].Op) {
		t.Errorf("the newest request is missing:\n%s", f.Trimmed())
	} else if n > len(spans) && !strings.Contains(f.Plain(), fmt.Sprintf("↑ %d ", n-len(spans))) {
		t.Errorf("%d requests are not counted:\n%s", n-len(spans), f.Trimmed())
	}
}

func checkLease(t *testing.T, text string, in *view.Input, id lease.ID) {
	t.Helper()
	m := in.Member()
	want, ok := m.Leases.TimeToLive(id, lease.Time(m.Clock.At(in.Now)))
	got := regexp.MustCompile(`(\d+)\.\d/(\d+) s`).FindStringSubmatch(text)
	if got == nil && ok && (want.Remaining == 0 || slices.Contains(m.Expiring, id)) {
		return
	}
	if got == nil || got[1] != fmt.Sprint(want.Remaining) || got[2] != fmt.Sprint(want.TTL) {
		t.Errorf("%q shows %+v", text, want)
	}
}

func TestWriteTakesEffectAfterItsTimeout(t *testing.T) {
	r := start(t, "rule checkquorum off\nisolate n2\npause n3\nput a 1 --via n1\nrun 8s\nresume n3\nrun 1s")
	text := viewtest.Draw(t, New(), r.Input(), 120, 35).Plain()
	if !regexp.MustCompile(`c1 put a=1 .*━\?╌+◆ +unknown`).MatchString(text) {
		t.Errorf("no effect after the timeout:\n%s", text)
	}
}

func TestKeys(t *testing.T) {
	r, v := start(t, locks), New()
	var selection view.Selection
	press := func(key string) view.Action {
		in := r.Input()
		in.Selection = selection
		a := v.Key(key, in)
		if a.Select != nil {
			selection = *a.Select
		}
		if a.Seek != 0 {
			r.Script("goto @" + strconv.FormatUint(a.Seek, 10))
		}
		return a
	}
	for _, want := range []string{"lease timetolive ", `get "/jobs/backup/" --prefix`} {
		press("o")
		command := press("e").Command
		if !strings.HasPrefix(command, want) {
			t.Fatalf("e gives %q, want %q", command, want)
		}
		r.Script(command)
	}
	press("home")
	o := r.View().Writes()[1]
	for range 12 {
		press("left")
	}
	if selection.Op != o.ID || r.Pos() != o.CallEvent {
		t.Errorf("left ends at event %d of request %d, want %d of %d", r.Pos(), selection.Op, o.CallEvent, o.ID)
	}
	for range 12 {
		press("right")
	}
	if r.Pos() != o.ReturnEvent {
		t.Errorf("right ends at event %d, want %d", r.Pos(), o.ReturnEvent)
	}
}

func TestEveryItemIsReachableOnAPhone(t *testing.T) {
	in, v := start(t, locks).Input(), New()
	v.sync(in)
	for _, item := range v.items(in) {
		in.Selection = item
		f := viewtest.Draw(t, v, in, 36, 14)
		if !slices.ContainsFunc(in.Targets, func(x view.Target) bool { return x.Selection == item }) {
			t.Errorf("%+v is not drawn:\n%s", item, f.Trimmed())
		}
	}
}

func TestDescribe(t *testing.T) {
	for script, want := range map[string]string{ // order: each script is checked by itself
		staleRead: "Linearizability is violated", locks: "thinks it still holds it",
	} {
		if text := strings.Join(New().Describe(start(t, script).Input()), "\n"); !strings.Contains(text, want) {
			t.Errorf("no %q in:\n%s", want, text)
		}
	}
}

func TestAxisSeparatesCloseTimes(t *testing.T) {
	a := newAxis([]clock.Time{7 * clock.Second, 0, 1, 2, 2, 3600 * clock.Second}, 10, 20)
	if !slices.IsSorted(a.columns) || len(slices.Compact(slices.Clone(a.columns))) != 5 || a.columns[4] != 29 {
		t.Errorf("columns are %v", a.columns)
	}
}

func BenchmarkDraw(b *testing.B) {
	for _, events := range []uint64{8_000, 250_000} {
		r := start(b, locks)
		for r.End() < events {
			r.Script("put /services/web/2 10.0.0.8:80\nget /services/web/2 --by c3\nrun 100ms")
		}
		v, in, f := New(), r.Input(), frame.New(120, 35)
		b.Run(fmt.Sprint(events), func(b *testing.B) {
			v.Draw(f, f.Bounds(), in)
			for b.Loop() {
				f.Reset(120, 35)
				in.Targets = in.Targets[:0]
				v.Draw(f, f.Bounds(), in)
			}
		})
	}
}
