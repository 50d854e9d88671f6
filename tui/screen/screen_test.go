package screen

import (
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

// probe is a view that remembers where it was drawn, and makes its first cell select n2.
type probe struct {
	view.View
	name string
	rect frame.Rect
}

func (p *probe) Name() string { return p.name }

func (p *probe) Draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	p.rect = r
	in.AddTarget(f, frame.Rect{X: r.X, Y: r.Y, W: 1, H: 1}, view.Selection{Kind: view.Member, Member: 2})
}

func newScreen() (*Screen, []*probe) {
	probes := []*probe{{name: "cluster"}, {name: "member"}, {name: "sequence"}}
	return New(probes[0], probes[1], probes[2]), probes
}

func draw(t *testing.T, s *Screen, in *Input, w, h int) *frame.Frame {
	f := frame.New(w, h)
	f.OnOverlap = func(x, y int, text string) { t.Errorf("%q overlaps at %d,%d:\n%s", text, x, y, f.Trimmed()) }
	s.Draw(f, f.Bounds(), in)
	return f
}

func textIn(f *frame.Frame, r frame.Rect) (text string) {
	for i := range r.H {
		text += f.PlainText(r.Row(i)) + "\n"
	}
	return text
}

// squeezed returns s without spaces and key marks.
func squeezed(s string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(s, keyMark, " ")), "")
}

func TestBannerIsNeverCut(t *testing.T) {
	s, probes := newScreen()
	viewtest.RunRandom(t, effort.Pick(2, 9, 60), func(t *testing.T, v *view.Input, w, h int) {
		in := &Input{Input: *v}
		in.Projector = v.Pos%3 == 0
		f := draw(t, s, in, w, h+4)
		above := textIn(f, frame.Rect{W: w, H: probes[0].rect.Y})
		tick := fmt.Sprintf("tick %d", v.Now/v.View.Config.Timing.Tick)
		if in.Projector && h+4 < roomyHeight {
			tick = "" // the status bar gives way to the picture
		}
		if text := s.BannerText(in).Text; !strings.Contains(squeezed(above), squeezed(text)) ||
			!strings.Contains(above, tick) {
			t.Errorf("want %q and %q in\n%s", text, tick, above)
		}
	})
}

func TestAnySize(t *testing.T) {
	s, _ := newScreen()
	r := viewtest.Start(t, config.Config{}, "run 1s\ncrash leader\nrun 1s\nback 50")
	s.Inspect(true)
	for w := 0; w < 90; w += 3 {
		for h := range 12 {
			in := &Input{Input: *r.Input(), Marks: r.Marks(), Side: func(*frame.Frame, frame.Rect) {}}
			in.Projector, in.Lang = h%2 == 0, i18n.Lang(w%2)
			f := frame.New(w+1, h+1)
			s.Draw(f, frame.Rect{W: w, H: h}, in)
			if outside := textIn(f, frame.Rect{X: w, W: 1, H: h}) + f.PlainText(f.Bounds().Row(h)); squeezed(outside) != "" {
				t.Fatalf("%dx%d: drawn outside:\n%s", w, h, f.Trimmed())
			}
		}
	}
}

func TestTimeline(t *testing.T) {
	s, _ := newScreen()
	r := viewtest.Start(t, config.Config{}, "run 1s\ncrash n1\nrun 1s\npartition n2,n3\nrun 1s")
	in := &Input{Input: *r.Input(), Marks: r.Marks()}
	f := draw(t, s, in, 120, 39)
	row := f.PlainText(f.Bounds().Row(38))
	for _, want := range []string{"★ term 1", "✖ n1 crash", "╳ partition"} {
		if !strings.Contains(row, want) {
			t.Errorf("want %q in %s", want, row)
		}
	}
	x := frame.Width(row[:strings.Index(row, "✖")])
	if e := r.Event(s.Click(f, x, 38, in).Seek); e == nil || len(e.Changes) == 0 {
		t.Errorf("a click on the mark leads to %+v, want the crash", e)
	}
	if err := r.Seek(s.Drag(-5, in).Seek); err != nil || r.Now() > r.Event(r.End()).At/50 {
		t.Errorf("dragging to the left leads to %v: %v", r.Now(), err)
	}
	in.Input = *r.Input()
	draw(t, s, in, 120, 39)
	if got := s.Drag(500, in).Seek; got != r.End() {
		t.Errorf("dragging to the right leads to event %d, want %d", got, r.End())
	}
}

func TestClicks(t *testing.T) {
	s, probes := newScreen()
	in := &Input{Input: *viewtest.Start(t, config.Config{}, "run 1s").Input()}
	f := draw(t, s, in, 200, 59)
	if s.Click(f, strings.Index(f.PlainText(f.Bounds().Row(0)), "sequence"), 0, in); s.Current() != "sequence" {
		t.Errorf("the current view is %s after a click on its tab", s.Current())
	}
	f = draw(t, s, in, 200, 59)
	left, right := probes[0].rect, probes[2].rect
	if left.W != 100 || right.X != 100 {
		t.Errorf("the views are at %v and %v, want them side by side", left, right)
	}
	in.Selection = *s.Click(f, left.X, left.Y, in).Select
	if s.Inspecting() || in.Selection.Member != 2 {
		t.Errorf("the first click selects %+v, inspecting: %v", in.Selection, s.Inspecting())
	}
	if s.Click(f, left.X, left.Y, in); !strings.Contains(draw(t, s, in, 200, 59).Trimmed(), "currentTerm") {
		t.Error("the second click does not open the inspector")
	}
}
