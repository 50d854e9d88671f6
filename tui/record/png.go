package record

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"io"

	"etcdscope/tui/frame"
)

// NewPNG returns a Writer for a single frame as a PNG image.
func NewPNG(w io.Writer, o Options) Writer {
	return newPNGWriter(w, o, func(f *frame.Frame) (s layout, zoom int) { return borderless(f), 1 })
}

// NewPreview returns a Writer for a single frame as a video-sized PNG image, for use in link previews.
func NewPreview(w io.Writer, o Options) Writer {
	return newPNGWriter(w, o, func(f *frame.Frame) (s layout, zoom int) {
		s = videoLayout(f)
		return s, VideoWidth / s.size.X
	})
}

// newPNGWriter returns a Writer for a PNG image whose layout and zoom factor are computed from the frame.
func newPNGWriter(w io.Writer, o Options, on func(f *frame.Frame) (s layout, zoom int)) Writer {
	return newStillWriter(w, o, func(f *frame.Frame, o Options) ([]byte, error) {
		l, zoom := on(f)
		r := newRaster(l, o.Scheme)
		r.draw(f)
		var file bytes.Buffer
		err := png.Encode(&file, enlarged(r.image(), zoom))
		return file.Bytes(), err
	})
}

// image returns the pixels as a paletted image, which compresses well. The background has index 0.
func (r *raster) image() *image.Paletted {
	var colors palette
	colors.reset(r.scheme.bg)
	out := image.NewPaletted(image.Rectangle{Max: r.size}, nil)
	for i, c := range r.pixels {
		out.Pix[i] = colors.index(c)
	}
	for _, c := range colors.list {
		out.Palette = append(out.Palette, color.RGBA{R: uint8(c >> 16), G: uint8(c >> 8), B: uint8(c), A: 0xff})
	}
	return out
}
