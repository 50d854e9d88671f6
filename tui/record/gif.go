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
type giffer struct {
	out    io.Writer
	paper  Paper
	sheet  func(f *frame.Frame) sheet
	rate   int
	raster *raster
	before []rgb // pixels of the previous frame
	inks   inks
	file   bytes.Buffer // buffered output
	packed bytes.Buffer
	lzw    lzw.Writer
}

// NewGIF returns a Writer for a looping GIF of at most 20 frames per second. The last frame is held for at least three
// seconds.
func NewGIF(w io.Writer, o Options) Writer {
	const rate = 20
	return &beats{to: &giffer{out: w, paper: o.Paper, sheet: borderless, rate: rate}, rate: rate, last: 3 * rate}
}

// writeFrame writes the bounding rectangle of the changes, with unchanged pixels transparent.
func (g *giffer) picture(f *frame.Frame, from, to int) error {
	first := g.raster == nil
	if first {
		g.raster = newRaster(g.sheet(f), g.paper)
		g.before = slices.Repeat([]rgb{nothing}, len(g.raster.pixels))
		g.header()
	}
	area := g.raster.draw(f)
	if first {
		area = image.Rectangle{Max: g.raster.size}
	}
	for left := to*100/g.rate - from*100/g.rate; left > 0; left -= longest {
		if area.Empty() {
			area = image.Rect(0, 0, 1, 1) // an unchanged frame must still carry its delay
		}
		g.part(area, min(left, longest))
		area = image.Rectangle{}
	}
	return g.write()
}

// maxDelay is the longest delay of a GIF frame, in hundredths of a second (about 11 minutes).
const longest = 0xffff

func (g *giffer) end() error {
	g.file.WriteByte(';')
	return g.write()
}

func (g *giffer) write() error {
	_, err := g.file.WriteTo(g.out)
	return err
}

// header writes the screen size and the extension that makes the GIF loop.
func (g *giffer) header() {
	g.file.WriteString("GIF89a")
	g.numbers(g.raster.size.X, g.raster.size.Y)
	g.file.WriteString("\x00\x00\x00" + "\x21\xff\x0bNETSCAPE2.0\x03\x01\x00\x00\x00")
}

// writeUint16s writes little-endian 16-bit values.
func (g *giffer) numbers(all ...int) {
	for _, n := range all {
		g.file.Write([]byte{byte(n), byte(n >> 8)})
	}
}

// writeImage writes an area with its delay in hundredths of a second. Each image has a local colour table, because
// later colours are not known when the header is written.
func (g *giffer) part(area image.Rectangle, hundredths int) {
	pixels := g.changes(area)
	depth := max(2, bits.Len(uint(len(g.inks.list)-1)))
	g.file.WriteString("\x21\xf9\x04\x05")
	g.numbers(hundredths)
	g.file.WriteString("\x00\x00\x2c")
	g.numbers(area.Min.X, area.Min.Y, area.Dx(), area.Dy())
	g.file.WriteByte(0x80 | byte(depth-1))
	for i := range 1 << depth {
		var c rgb
		if i < len(g.inks.list) {
			c = g.inks.list[i]
		}
		g.file.Write([]byte{byte(c >> 16), byte(c >> 8), byte(c)})
	}
	g.compress(pixels, depth)
}

// changes returns the palette indexes of the pixels in area, with 0 (transparent) for unchanged pixels.
func (g *giffer) changes(area image.Rectangle) []byte {
	g.inks.reset(nothing)
	out := make([]byte, 0, area.Dx()*area.Dy())
	for y := range area.Dy() {
		before := g.before[(area.Min.Y+y)*g.raster.size.X+area.Min.X:]
		for x, c := range g.raster.row(area, y) {
			if c == before[x] {
				out = append(out, 0)
				continue
			}
			before[x] = c
			out = append(out, g.inks.number(c))
		}
	}
	return out
}

// compress writes palette indexes as LZW-compressed sub-blocks.
func (g *giffer) compress(pixels []byte, depth int) {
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
