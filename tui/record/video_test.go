package record

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"testing"

	"etcdscope/tui/frame"
)

// TestVideoFillsItsHeight checks that each frame size gets the largest zoom that fits.
func TestVideoFillsItsHeight(t *testing.T) {
	for _, c := range []struct {
		w, h int
		want grid
		zoom int
	}{
		{60, 20, lowCell, 4},
		{80, 24, pixelCell, 3},
		{120, 40, lowCell, 2},
		{200, 60, pixelCell, 1},
		{VideoColumns, VideoRows, lowCell, 1},
		{400, 150, lowCell, 1},
	} {
		s := videoLayout(frame.New(c.w, c.h))
		if s.cell != c.want || s.size != image.Pt(VideoWidth/c.zoom, VideoHeight/c.zoom) {
			t.Errorf("%dx%d: cells of %v on %v", c.w, c.h, s.cell, s.size)
		}
		if s.w*s.cell.w > s.size.X || s.h*s.cell.h > s.size.Y {
			t.Errorf("%dx%d does not fit in the video", c.w, c.h)
		}
	}
}

// TestPNGSequenceMatchesVideo checks that the PNG frames are the same as those passed to ffmpeg.
func TestPNGSequenceMatchesVideo(t *testing.T) {
	const story = "0s show plain a=1\n100ms show bold a=2\n200ms end"
	var recording bytes.Buffer
	if err := play(t, NewVideoGIF(&recording, Options{Scheme: Dark}), story); err != nil {
		t.Fatal(err)
	}
	video, n := decodeGIF(t, &recording, VideoRate), 0
	if err := play(t, NewPNGSequence(Options{Scheme: Dark}, func(number int, file []byte) error {
		if n++; number != n || n > len(video) {
			t.Fatalf("frame %d is numbered %d; the video has %d", n, number, len(video))
		}
		still, err := png.Decode(bytes.NewReader(file))
		if err == nil && still.Bounds().Size() != image.Pt(VideoWidth, VideoHeight) {
			t.Errorf("frame bounds = %v", still.Bounds())
		}
		samePixels(t, video[n-1], smaller{still, VideoWidth / video[n-1].Bounds().Dx()})
		return err
	}), story); err != nil || n != len(video) {
		t.Fatalf("got %d frames, want %d; error %v", n, len(video), err)
	}
}

// smaller is an image scaled down by the factor k.
type smaller struct {
	image.Image
	k int
}

func (s smaller) At(x, y int) color.Color { return s.Image.At(x*s.k+s.k/2, y*s.k+s.k/2) }

func (s smaller) Bounds() image.Rectangle {
	return image.Rectangle{Max: s.Image.Bounds().Max.Div(s.k)}
}
