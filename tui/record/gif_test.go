package record

import (
	"bytes"
	"errors"
	"flag"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"image/png"
	"io"
	"os"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"etcdscope/tui/frame"
)

// TestGIFRoundTrip checks that at every tick the decoded GIF shows the latest frame written.
func TestGIFRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w, h := rapid.IntRange(1, 12).Draw(t, "w"), rapid.IntRange(1, 4).Draw(t, "h")
		var file bytes.Buffer
		writer, f := NewGIF(&file, Options{Scheme: Dark}), frame.New(w, h)
		var want []*image.Paletted // indexed by tick
		for range rapid.IntRange(1, 8).Draw(t, "pictures") {
			scribble(t, f)
			must(t, writer.Show(time.Duration(len(want))*time.Second/20, f))
			r := newRaster(borderless(f), Dark)
			r.draw(f)
			for range rapid.IntRange(1, 3).Draw(t, "beats") {
				want = append(want, r.image())
			}
		}
		end := time.Duration(len(want)) * time.Second / 20
		must(t, writer.End(end))

		seen := decodeGIF(t, &file, 20)
		if len(seen) < len(want) {
			t.Fatalf("GIF has %d ticks, want %d", len(seen), len(want))
		}
		for i := range want {
			samePixels(t, want[i], seen[i])
		}
	})
}

// decodeGIF returns the image that a browser shows at each tick.
func decodeGIF(t fataler, file io.Reader, rate int) []image.Image {
	recording, err := gif.DecodeAll(file)
	if err != nil {
		t.Fatalf("%v", err)
	}
	var seen []image.Image
	now, until := image.NewRGBA(image.Rect(0, 0, recording.Config.Width, recording.Config.Height)), 0
	for i, part := range recording.Image {
		draw.Draw(now, part.Bounds(), part, part.Bounds().Min, draw.Over)
		stands := &image.RGBA{Pix: slices.Clone(now.Pix), Stride: now.Stride, Rect: now.Rect}
		for until += recording.Delay[i]; len(seen)*100/rate < until; {
			seen = append(seen, stands)
		}
	}
	return seen
}

type fataler interface{ Fatalf(string, ...any) }

func samePixels(t fataler, want, got image.Image) {
	if want.Bounds() != got.Bounds() {
		t.Fatalf("want a picture of %v, got %v", want.Bounds(), got.Bounds())
	}
	for i := range want.Bounds().Dx() * want.Bounds().Dy() {
		x, y := i%want.Bounds().Dx(), i/want.Bounds().Dx()
		if color.RGBAModel.Convert(want.At(x, y)) != color.RGBAModel.Convert(got.At(x, y)) {
			t.Fatalf("at %d,%d: want %v, got %v", x, y, want.At(x, y), got.At(x, y))
		}
	}
}

// full is an io.Writer that fails after a given number of bytes.
type full struct{ room int }

var errFull = errors.New("no space left on device")

func (d *full) Write(p []byte) (int, error) {
	if d.room -= len(p); d.room < 0 {
		return 0, errFull
	}
	return len(p), nil
}

// TestFullDisk checks that a write error at any offset is returned.
func TestFullDisk(t *testing.T) {
	const recording = "0s show plain a=1\n200ms show bold a=2\n300ms show on a=3\n1s end"
	var whole bytes.Buffer
	if err := play(t, NewGIF(&whole, Options{Scheme: Dark}), recording); err != nil {
		t.Fatal(err)
	}
	for room := range whole.Len() {
		if err := play(t, NewGIF(&full{room}, Options{Scheme: Dark}), recording); !errors.Is(err, errFull) {
			t.Fatalf("%d of %d bytes: %v", room, whole.Len(), err)
		}
	}
}

// TestLongPause checks a frame that lasts longer than the maximum GIF delay.
func TestLongPause(t *testing.T) {
	var file bytes.Buffer
	if err := play(t, NewGIF(&file, Options{Scheme: Dark}), "0s show plain a=1\n20m end"); err != nil {
		t.Fatal(err)
	}
	if beats := len(decodeGIF(t, &file, 20)); beats != 20*60*20 {
		t.Fatalf("frame lasts %d ticks", beats)
	}
}

// TestManyColors checks that a colour beyond the 255 that fit in the palette maps to the nearest one.
func TestManyColors(t *testing.T) {
	var colors palette
	colors.reset(noColor)
	for c := range rgb(255) {
		if got := colors.index(c << 8); got != byte(c)+1 {
			t.Fatalf("colour %d has index %d", c, got)
		}
	}
	if got := colors.list[colors.index(7<<8+1)]; got != 7<<8 {
		t.Fatalf("the nearest colour to %v is %v", rgb(7<<8+1), got)
	}
}

// TestPNG compares a frame that uses every kind of glyph with testdata/still.png, pixel by pixel.
func TestPNG(t *testing.T) {
	const path = "testdata/still.png"
	f := frame.New(24, 7)
	f.Box(f.Bounds(), looks["faint"], frame.Rounded, "n1", looks["bold"])
	f.Text(2, 1, looks["on"], "a=1 ★ ⣿⢸⡇⣀ ░▒▓")
	f.Text(2, 2, looks["reverse"], "█▀▄▌▐▙▚ leader")
	f.Text(2, 3, looks["plain"], "领导者，已提交。")
	f.Text(2, 4, looks["bold"], "领导者，已提交。")
	f.Text(2, 5, looks["lines"], "gone 丢")
	var file bytes.Buffer
	w := NewPNG(&file, Options{Scheme: Dark})
	if err := errors.Join(w.Show(0, f), w.End(0)); err != nil {
		t.Fatal(err)
	}
	if flag.Lookup("rewrite").Value.String() == "true" {
		if err := os.WriteFile(path, file.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	kept, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	want, err := png.Decode(bytes.NewReader(kept))
	if err != nil {
		t.Fatal(err)
	}
	got, err := png.Decode(&file)
	if err != nil {
		t.Fatal(err)
	}
	samePixels(t, want, got)
}
