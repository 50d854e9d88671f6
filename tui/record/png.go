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
	return photo(w, o, func(f *frame.Frame) (s sheet, zoom int) { return borderless(f), 1 })
}

// NewPreview returns a Writer for a single frame as a video-sized PNG image, for use in link previews.
func NewPreview(w io.Writer, o Options) Writer {
	return photo(w, o, func(f *frame.Frame) (s sheet, zoom int) {
		s = inVideo(f)
		return s, VideoWidth / s.size.X
	})
}

// newPNGWriter returns a Writer for a PNG image whose layout and zoom factor are computed from the frame.
func photo(w io.Writer, o Options, on func(f *frame.Frame) (s sheet, zoom int)) Writer {
	return picture(w, o, func(f *frame.Frame, o Options) ([]byte, error) {
		sheet, zoom := on(f)
		r := newRaster(sheet, o.Paper)
		r.draw(f)
		var file bytes.Buffer
		err := png.Encode(&file, enlarged(r.image(), zoom))
		return file.Bytes(), err
	})
}

// image returns the pixels as a paletted image, which compresses well. The background has index 0.
func (r *raster) image() *image.Paletted {
	var inks inks
	inks.reset(r.paper.ground)
	out := image.NewPaletted(image.Rectangle{Max: r.size}, nil)
	for i, c := range r.pixels {
		out.Pix[i] = inks.number(c)
	}
	for _, c := range inks.list {
		out.Palette = append(out.Palette, color.RGBA{R: uint8(c >> 16), G: uint8(c >> 8), B: uint8(c), A: 0xff})
	}
	return out
}
