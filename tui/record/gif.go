package record

import (
	"bytes"
	"compress/lzw"
	"image"
	"io"
	"math/bits"
	"slices"

	"etcdscope/tui/frame"
)

// gifEncoder writes a GIF incrementally. Package image/gif needs all frames in memory, and a long lesson has thousands.
type gifEncoder struct {
	out     io.Writer
	scheme  ColorScheme
	layout  func(f *frame.Frame) layout
	rate    int
	raster  *raster
	before  []rgb // pixels of the previous frame
	palette palette
	file    bytes.Buffer // buffered output
	packed  bytes.Buffer
	lzw     lzw.Writer
}

// NewGIF returns a Writer for a looping GIF of at most 20 frames per second. The last frame is held for at least three
// seconds.
func NewGIF(w io.Writer, o Options) Writer {
	const rate = 20
	return &sampler{to: &gifEncoder{out: w, scheme: o.Scheme, layout: borderless, rate: rate}, rate: rate, last: 3 * rate}
}

// writeFrame writes the bounding rectangle of the changes, with unchanged pixels transparent.
func (g *gifEncoder) writeFrame(f *frame.Frame, from, to int) error {
	first := g.raster == nil
	if first {
		g.raster = newRaster(g.layout(f), g.scheme)
		g.before = slices.Repeat([]rgb{noColor}, len(g.raster.pixels))
		g.header()
	}
	area := g.raster.draw(f)
	if first {
		area = image.Rectangle{Max: g.raster.size}
	}
	for left := to*100/g.rate - from*100/g.rate; left > 0; left -= maxDelay {
		if area.Empty() {
			area = image.Rect(0, 0, 1, 1) // an unchanged frame must still carry its delay
		}
		g.writeImage(area, min(left, maxDelay))
		area = image.Rectangle{}
	}
	return g.write()
}

// maxDelay is the longest delay of a GIF frame, in hundredths of a second (about 11 minutes).
const maxDelay = 0xffff

func (g *gifEncoder) end() error {
	g.file.WriteByte(';')
	return g.write()
}

func (g *gifEncoder) write() error {
	_, err := g.file.WriteTo(g.out)
	return err
}

// header writes the screen size and the extension that makes the GIF loop.
func (g *gifEncoder) header() {
	g.file.WriteString("GIF89a")
	g.writeUint16s(g.raster.size.X, g.raster.size.Y)
	g.file.WriteString("\x00\x00\x00" + "\x21\xff\x0bNETSCAPE2.0\x03\x01\x00\x00\x00")
}

// writeUint16s writes little-endian 16-bit values.
func (g *gifEncoder) writeUint16s(all ...int) {
	for _, n := range all {
		g.file.Write([]byte{byte(n), byte(n >> 8)})
	}
}

// writeImage writes an area with its delay in hundredths of a second. Each image has a local colour table, because
// later colours are not known when the header is written.
func (g *gifEncoder) writeImage(area image.Rectangle, hundredths int) {
	pixels := g.changes(area)
	depth := max(2, bits.Len(uint(len(g.palette.list)-1)))
	g.file.WriteString("\x21\xf9\x04\x05")
	g.writeUint16s(hundredths)
	g.file.WriteString("\x00\x00\x2c")
	g.writeUint16s(area.Min.X, area.Min.Y, area.Dx(), area.Dy())
	g.file.WriteByte(0x80 | byte(depth-1))
	for i := range 1 << depth {
		var c rgb
		if i < len(g.palette.list) {
			c = g.palette.list[i]
		}
		g.file.Write([]byte{byte(c >> 16), byte(c >> 8), byte(c)})
	}
	g.compress(pixels, depth)
}

// changes returns the palette indexes of the pixels in area, with 0 (transparent) for unchanged pixels.
func (g *gifEncoder) changes(area image.Rectangle) []byte {
	g.palette.reset(noColor)
	out := make([]byte, 0, area.Dx()*area.Dy())
	for y := range area.Dy() {
		before := g.before[(area.Min.Y+y)*g.raster.size.X+area.Min.X:]
		for x, c := range g.raster.row(area, y) {
			if c == before[x] {
				out = append(out, 0)
				continue
			}
			before[x] = c
			out = append(out, g.palette.index(c))
		}
	}
	return out
}

// compress writes palette indexes as LZW-compressed sub-blocks.
func (g *gifEncoder) compress(pixels []byte, depth int) {
	g.packed.Reset()
	g.lzw.Reset(&g.packed, lzw.LSB, depth)
	_, _ = g.lzw.Write(pixels) // cannot fail: the output is a Buffer and all indexes fit in depth bits
	_ = g.lzw.Close()
	g.file.WriteByte(byte(depth))
	for g.packed.Len() > 0 {
		block := g.packed.Next(255)
		g.file.WriteByte(byte(len(block)))
		g.file.Write(block)
	}
	g.file.WriteByte(0)
}
