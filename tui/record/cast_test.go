package record

import (
	"encoding/json"
	"image/color"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/vt"
	"pgregory.net/rapid"

	"etcdscope/tui/frame"
)

// TestCastRoundTrip checks that a terminal emulator playing the file shows the same frames at the same times.
func TestCastRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w, h := rapid.IntRange(1, 12).Draw(t, "w"), rapid.IntRange(1, 4).Draw(t, "h")
		var file strings.Builder
		writer, f := NewCast(&file, Options{Scheme: Dark}), frame.New(w, h)
		want := map[time.Duration]*frame.Frame{}
		at := time.Duration(0)
		for range rapid.IntRange(1, 8).Draw(t, "pictures") {
			scribble(t, f)
			must(t, writer.Show(at, f))
			if rapid.Bool().Draw(t, "chapter") {
				must(t, writer.Mark(at, Caption{Name: rapid.String().Draw(t, "name")}))
			}
			want[at] = frame.New(0, 0)
			want[at].CopyFrom(f)
			at += time.Duration(rapid.IntRange(0, 3).Draw(t, "ticks")) * 50 * time.Millisecond
		}
		must(t, writer.End(at+time.Second))

		terminal := vt.NewEmulator(w, h)
		seen := frame.New(w, h)
		events := castEvents(t, file.String())
		for now := time.Duration(0); now <= at; now += 50 * time.Millisecond {
			for len(events) > 0 && events[0].at <= now {
				_, _ = terminal.WriteString(events[0].data)
				events = events[1:]
			}
			if picture := want[now]; picture != nil {
				seen = picture
			}
			compare(t, now, seen, terminal)
		}
	})
}

func must(t *rapid.T, err error) {
	if err != nil {
		t.Fatal(err)
	}
}

// scribble draws random text into f.
func scribble(t *rapid.T, f *frame.Frame) {
	w, h := f.Size()
	colors := rapid.SampledFrom([]frame.Color{0, frame.Index(1), frame.Index(12), frame.Index(208), frame.RGB(0x56b4e9)})
	for range rapid.IntRange(0, 4).Draw(t, "strokes") {
		style := frame.Style{FG: colors.Draw(t, "fg"), BG: colors.Draw(t, "bg")}
		style.Attrs = frame.Attr(rapid.Uint8Max(63).Draw(t, "attributes"))
		text := rapid.StringMatching(`[ ab█中─<"\\]{0,8}`).Draw(t, "text")
		f.Text(rapid.IntRange(-2, w).Draw(t, "x"), rapid.IntRange(0, h-1).Draw(t, "y"), style, text)
	}
}

type sent struct {
	at   time.Duration
	data string
}

// castEvents returns the output events in an asciicast file.
func castEvents(t *rapid.T, file string) []sent {
	var out []sent
	for i, line := range strings.Split(strings.TrimSpace(file), "\n") {
		var event [3]any
		if i == 0 {
			continue
		}
		if err := json.Unmarshal([]byte(line), &event); err != nil {
			t.Fatalf("%v in %s", err, line)
		}
		if event[1] == "o" {
			at := time.Duration(event[0].(float64)*1e6+0.5) * time.Microsecond
			out = append(out, sent{at, event[2].(string)})
		}
	}
	return out
}

// compare checks that the terminal shows the characters and colours of f.
func compare(t *rapid.T, at time.Duration, f *frame.Frame, terminal *vt.Emulator) {
	w, h := f.Size()
	for i := range w * h {
		want, got := f.Cell(i%w, i/w), terminal.CellAt(i%w, i/w)
		if want.W == 0 {
			continue
		}
		if got == nil || got.Content != string(want.R) || int(want.W) != got.Width {
			t.Fatalf("at %v, %d,%d: want %q, got %+v", at, i%w, i/w, want.R, got)
		}
		if !sameColor(want.BG, got.Style.Bg) || want.R != ' ' && !sameColor(want.FG, got.Style.Fg) {
			t.Fatalf("at %v, %d,%d: want the look %+v, got %+v", at, i%w, i/w, want, got.Style)
		}
	}
}

func sameColor(want frame.Color, got color.Color) bool {
	if want == 0 || got == nil {
		return want == 0 && got == nil
	}
	r, g, b, _ := got.RGBA()
	return resolve(want, 0) == rgb(r>>8<<16|g>>8<<8|b>>8)
}
