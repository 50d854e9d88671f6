package record

import (
	"bytes"
	"image"
	"image/png"
	"io"

	"etcdscope/tui/frame"
)

// Size of a video in pixels, and its frames per second.
const (
	VideoWidth  = 1920
	VideoHeight = 1080
	VideoRate   = 30
)

// Maximum size of a video in cells. Larger frames are cropped.
const (
	VideoColumns = VideoWidth / 7
	VideoRows    = VideoHeight / 13
)

// lowCell is a shorter cell, with which 40 rows at 2x zoom fill the height of a video.
var lowCell = grid{7, 13}

// videoLayout returns the layout in which f best fills a video frame. The video's dimensions are an integer multiple of
// the layout's.
func videoLayout(f *frame.Frame) layout {
	w, h := f.Size()
	w, h = min(w, VideoColumns), min(h, VideoRows)
	cell, k := pixelCell, zoom(w, h, pixelCell)
	if low := zoom(w, h, lowCell); low > k {
		cell, k = lowCell, low
	}
	return layout{w, h, cell, image.Pt(VideoWidth/k, VideoHeight/k)}
}

// zoom returns the largest integer factor at which w by h cells fit in a video, or 0 if they do not fit.
func zoom(w, h int, cell grid) int {
	k := min(VideoWidth/(w*cell.w), VideoHeight/(h*cell.h))
	for k > 1 && (VideoWidth%k != 0 || VideoHeight%k != 0) {
		k--
	}
	return k
}

// NewVideoGIF returns a Writer for the input of a video encoder: a GIF at VideoRate, to be scaled up to the video size
// by an integer factor.
func NewVideoGIF(w io.Writer, o Options) Writer {
	enc := &gifEncoder{out: w, scheme: o.Scheme, layout: videoLayout, rate: VideoRate}
	return &sampler{to: enc, rate: VideoRate, last: 1}
}

// pngSequence encodes every frame of a video as a PNG image.
type pngSequence struct {
	scheme ColorScheme
	raster *raster
	put    func(n int, png []byte) error
}

// NewPNGSequence returns a Writer that calls put with every frame of a video as a PNG image, numbered from 1.
func NewPNGSequence(o Options, put func(n int, png []byte) error) Writer {
	return &sampler{to: &pngSequence{scheme: o.Scheme, put: put}, rate: VideoRate, last: 1}
}

func (s *pngSequence) writeFrame(f *frame.Frame, from, to int) error {
	if s.raster == nil {
		s.raster = newRaster(videoLayout(f), s.scheme)
	}
	s.raster.draw(f)
	var file bytes.Buffer
	pack := png.Encoder{CompressionLevel: png.BestSpeed}
	if err := pack.Encode(&file, enlarged(s.raster.image(), VideoWidth/s.raster.size.X)); err != nil {
		return err
	}
	for n := from; n < to; n++ {
		if err := s.put(n+1, file.Bytes()); err != nil {
			return err
		}
	}
	return nil
}

func (s *pngSequence) end() error { return nil }

// enlarged returns p scaled up by the factor k.
func enlarged(p *image.Paletted, k int) *image.Paletted {
	out := image.NewPaletted(image.Rectangle{Max: p.Rect.Max.Mul(k)}, p.Palette)
	for y := range out.Rect.Max.Y {
		row := p.Pix[y/k*p.Stride:]
		for x := range out.Rect.Max.X {
			out.Pix[y*out.Stride+x] = row[x/k]
		}
	}
	return out
}
