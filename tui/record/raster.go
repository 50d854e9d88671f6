package record

import (
	"image"
	"slices"

	"etcdscope/tui/frame"
)

// raster renders successive frames to pixels, redrawing only the cells that changed.
type raster struct {
	layout
	scheme ColorScheme
	pixels []rgb
	seen   []frame.Cell
	glyphs map[frame.Cell]glyph // cache, keyed by cells without their colours
}

// layout is the geometry of a raster image.
type layout struct {
	w, h int         // size in cells
	cell grid        // size of one cell
	size image.Point // size in pixels, including any margin
}

// pixelCell is the cell size in raster images. It makes half blocks square, as in a terminal, and leaves a little space
// around the 6 by 13 font.
var pixelCell = grid{7, 14}

// borderless returns a layout without a margin.
func borderless(f *frame.Frame) layout {
	w, h := f.Size()
	return layout{w, h, pixelCell, image.Pt(w*pixelCell.w, h*pixelCell.h)}
}

func newRaster(s layout, scheme ColorScheme) *raster {
	r := &raster{layout: s, scheme: scheme, seen: make([]frame.Cell, s.w*s.h), glyphs: map[frame.Cell]glyph{}}
	r.pixels = slices.Repeat([]rgb{scheme.bg}, s.size.X*s.size.Y)
	return r
}

// draw renders f and returns the bounding rectangle of the changes.
func (r *raster) draw(f *frame.Frame) image.Rectangle {
	var changed image.Rectangle
	for y := range r.h {
		for x := range r.w {
			c, seen := f.Cell(x, y), &r.seen[y*r.w+x]
			if c == *seen {
				continue
			}
			*seen = c
			if c.W == 0 {
				continue // drawn with the left half of the wide character
			}
			rect := r.cellRect(x, y, int(c.W))
			r.paint(rect, &c)
			changed = changed.Union(rect)
		}
	}
	return changed
}

// cellRect returns the pixel rectangle of a horizontal run of cells that starts at cell (x, y).
func (r *raster) cellRect(x, y, cells int) image.Rectangle {
	left, top := (r.size.X-r.w*r.cell.w)/2, (r.size.Y-r.h*r.cell.h)/2
	return image.Rect(0, 0, cells*r.cell.w, r.cell.h).Add(image.Pt(left+x*r.cell.w, top+y*r.cell.h))
}

// paint draws one cell, or the two cells of a wide character.
func (r *raster) paint(rect image.Rectangle, c *frame.Cell) {
	fg, bg := r.scheme.colors(c)
	key := frame.Cell{R: c.R, Attrs: c.Attrs, W: c.W}
	glyph, known := r.glyphs[key]
	if !known {
		glyph = r.cell.glyph(c)
		r.glyphs[key] = glyph
	}
	for y := range rect.Dy() {
		row, bits := r.row(rect, y), glyph[y]
		for x := range row {
			row[x] = bg
			if bits>>x&1 != 0 {
				row[x] = fg
			}
		}
	}
}

// row returns the pixels of row y of area.
func (r *raster) row(area image.Rectangle, y int) []rgb {
	from := (area.Min.Y+y)*r.size.X + area.Min.X
	return r.pixels[from : from+area.Dx()]
}
