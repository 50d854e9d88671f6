package frame

import (
	"slices"
	"unicode/utf8"
)

// Frame is a grid of cells with a stack of clip rectangles and a list of mouse regions. The zero value is an empty
// frame.
type Frame struct {
	// Ellipsis is the rune that ends truncated text; 0 means '…'. Reset preserves it.
	Ellipsis rune

	// OnOverlap, if not nil, is called before text is drawn over a letter or a digit. Tests use it to find labels that
	// collide.
	OnOverlap func(x, y int, text string)

	w, h  int
	cells []Cell // w*h cells in row-major order
	clip  Rect   // always inside the frame
	stack []Rect // outer clip rectangles, restored by PopClip
	hits  []Hit
}

// New returns a blank frame of w by h cells; a negative size counts as 0.
func New(w, h int) *Frame {
	f := &Frame{}
	f.Reset(w, h)
	return f
}

// Reset resizes and clears the frame and removes all clips and regions. It reuses the frame's memory.
func (f *Frame) Reset(w, h int) {
	w, h = max(0, w), max(0, h)
	n := w * h
	if cap(f.cells) < n {
		f.cells = make([]Cell, n)
	}
	f.w, f.h, f.cells = w, h, f.cells[:n]
	fillCells(f.cells, blank)
	f.clip = Rect{W: w, H: h}
	f.stack = f.stack[:0]
	f.hits = f.hits[:0]
}

// fillCells sets every cell by doubling copies, which is several times faster than a loop of stores.
func fillCells(cells []Cell, c Cell) {
	if len(cells) == 0 {
		return
	}
	cells[0] = c
	for done := 1; done < len(cells); done *= 2 {
		copy(cells[done:], cells[:done])
	}
}

// Size returns the width and height in cells.
func (f *Frame) Size() (w, h int) { return f.w, f.h }

// Bounds returns the whole frame as a rectangle.
func (f *Frame) Bounds() Rect { return Rect{W: f.w, H: f.h} }

// Cell returns the cell at (x, y), a blank one outside the frame.
func (f *Frame) Cell(x, y int) Cell {
	if !f.Bounds().Contains(x, y) {
		return blank
	}
	return f.cells[y*f.w+x]
}

// Row returns the cells of row y, or nil if y is outside the frame. The caller must not modify them.
func (f *Frame) Row(y int) []Cell {
	if y < 0 || y >= f.h {
		return nil
	}
	return f.cells[y*f.w : (y+1)*f.w]
}

// PushClip limits drawing to the intersection of r and the current clip until the matching PopClip.
func (f *Frame) PushClip(r Rect) {
	f.stack = append(f.stack, f.clip)
	f.clip = f.clip.Intersect(r)
}

// PopClip restores the clip that was in effect before the last PushClip.
func (f *Frame) PopClip() {
	if n := len(f.stack); n > 0 {
		f.clip, f.stack = f.stack[n-1], f.stack[:n-1]
	}
}

// Clip returns the rectangle that drawing is limited to.
func (f *Frame) Clip() Rect { return f.clip }

// Equal reports whether both frames have the same size and look the same.
func (f *Frame) Equal(o *Frame) bool {
	return f.w == o.w && f.h == o.h && slices.Equal(f.cells, o.cells)
}

// CopyFrom makes f a copy of o, including its regions but not its clips.
func (f *Frame) CopyFrom(o *Frame) {
	f.Reset(o.w, o.h)
	copy(f.cells, o.cells)
	f.hits = append(f.hits, o.hits...)
}

// Resized returns a copy of f, without regions, that is cropped or padded at the right and bottom to w by h cells.
func (f *Frame) Resized(w, h int) *Frame {
	out := New(w, h)
	for y := range min(f.h, out.h) {
		row := out.Row(y)
		if n := copy(row, f.Row(y)); n > 0 && row[n-1].W == 2 {
			row[n-1] = newCell(' ', row[n-1].style(), 1)
		}
	}
	return out
}

// put writes a cell of width 1 or 2 at (x, y), subject to the clip. If only half of a wide rune is inside the clip,
// that half becomes a space. Overwriting half of an existing wide rune turns its other half into a space, even outside
// the clip.
func (f *Frame) put(x, y int, c Cell) {
	if y < f.clip.Y || y >= f.clip.Bottom() {
		return
	}
	left, right := f.clip.X, f.clip.Right()
	row := f.cells[y*f.w : (y+1)*f.w]
	if c.W == 2 && x >= left && x+1 < right {
		breakWide(row, x)
		breakWide(row, x+1)
		row[x] = c
		c.R, c.W = 0, 0
		row[x+1] = c
		return
	}
	if c.W == 2 {
		if x == left-1 {
			x++
		}
		c = newCell(' ', c.style(), 1)
	}
	if x >= left && x < right {
		breakWide(row, x)
		row[x] = c
	}
}

// breakWide turns the other half of a wide rune at x into a space, because x is about to be overwritten.
func breakWide(row []Cell, x int) {
	switch row[x].W {
	case 0:
		row[x-1] = newCell(' ', row[x-1].style(), 1)
	case 2:
		row[x+1] = newCell(' ', row[x+1].style(), 1)
	}
}

// Replace substitutes non-ASCII runes throughout the frame according to replacements. Old and new runes must be one
// cell wide.
func (f *Frame) Replace(replacements map[rune]rune) {
	for i := range f.cells {
		if c := &f.cells[i]; c.R >= utf8.RuneSelf && c.W == 1 {
			if r, ok := replacements[c.R]; ok {
				c.R = r
			}
		}
	}
}
