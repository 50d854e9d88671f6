package cluster

import (
	"math"
	"slices"

	"etcdscope/tui/frame"
)

// point is a position in cells. The center of the cell (0, 0) is {0.5, 0.5}.
type point struct{ x, y float64 }

func centerOf(r frame.Rect) point {
	return point{float64(r.X) + float64(r.W)/2, float64(r.Y) + float64(r.H)/2}
}

// toward returns the point at the fraction t of the way from a to b.
func (a point) toward(b point, t float64) point { return point{a.x + (b.x-a.x)*t, a.y + (b.y-a.y)*t} }

// rect returns the rectangle of w by h cells that is centered on a.
func (a point) rect(w, h int) frame.Rect {
	return frame.Rect{X: int(math.Round(a.x - float64(w)/2)), Y: int(math.Round(a.y - float64(h)/2)), W: w, H: h}
}

// segment is a straight line.
type segment struct{ from, to point }

func (s segment) at(t float64) point { return s.from.toward(s.to, t) }

// crossing returns the point at which the segment s crosses the segment o, as a fraction of the length of s.
func (s segment) crossing(o segment) (t float64, ok bool) {
	dx, dy, ox, oy := s.to.x-s.from.x, s.to.y-s.from.y, o.to.x-o.from.x, o.to.y-o.from.y
	det := dx*oy - dy*ox
	if det == 0 {
		return 0, false
	}
	fx, fy := o.from.x-s.from.x, o.from.y-s.from.y
	t, u := (fx*oy-fy*ox)/det, (fx*dy-fy*dx)/det
	const slack = 1e-6 // a link may pass exactly through a corner of a wall
	return t, t >= 0 && t <= 1 && u >= -slack && u <= 1+slack
}

// arrow returns the arrow symbol closest to the direction of s, given that a cell is twice as high as it is wide.
func (s segment) arrow() string {
	arrows := [...]string{"←", "↖", "↑", "↗", "→", "↘", "↓", "↙", "←"}
	angle := math.Atan2(2*(s.to.y-s.from.y), s.to.x-s.from.x)
	return arrows[int(math.Round(angle/(math.Pi/4)))+4]
}

// canvas draws diagonal lines with braille dots and prevents labels from overlapping.
type canvas struct {
	area  frame.Rect
	cells []dotCell
	taken []frame.Rect

	avoidWalls bool // whether labels must not cover partition walls
}

type dotCell struct {
	dots  uint8
	wall  bool // whether a partition runs through the cell
	style frame.Style
}

func (c *canvas) reset(area frame.Rect) {
	c.area, c.taken = area, c.taken[:0]
	c.cells = slices.Grow(c.cells[:0], area.W*area.H)[:area.W*area.H]
	clear(c.cells)
}

// stroke draws the segment s with braille dots, setting every step-th dot. If a cell already holds dots of a different
// style, those dots are erased.
func (c *canvas) stroke(s segment, style frame.Style, step int) {
	bits := [4][2]uint8{{0x01, 0x08}, {0x02, 0x10}, {0x04, 0x20}, {0x40, 0x80}}
	n := int(max(2*math.Abs(s.to.x-s.from.x), 4*math.Abs(s.to.y-s.from.y))) + 1
	for i := 0; i <= n; i += step {
		at := s.at(float64(i) / float64(n))
		x, y := int(math.Floor(2*at.x))-2*c.area.X, int(math.Floor(4*at.y))-4*c.area.Y
		if x < 0 || y < 0 || x >= 2*c.area.W || y >= 4*c.area.H {
			continue
		}
		cell := &c.cells[y/4*c.area.W+x/2]
		if cell.style != style {
			*cell = dotCell{style: style}
		}
		cell.dots |= bits[y%4][x%2]
	}
}

// flush draws the accumulated lines into f and clears them from the canvas. glyph converts the dots of a cell to the
// rune to draw.
func (c *canvas) flush(f *frame.Frame, glyph func(dots uint8) rune, wall bool) {
	for i := range c.cells {
		if cell := &c.cells[i]; cell.dots != 0 {
			f.Rune(c.area.X+i%c.area.W, c.area.Y+i/c.area.W, cell.style, glyph(cell.dots))
			*cell = dotCell{wall: wall}
		}
	}
}

func braille(dots uint8) rune { return 0x2800 + rune(dots) }

// halfBlock returns the half or full block character that covers the given braille dots.
func halfBlock(dots uint8) rune {
	const upper = 0x1b
	switch {
	case dots&upper == 0:
		return '▄'
	case dots&^upper == 0:
		return '▀'
	}
	return '█'
}

// avoidingWalls calls draw while labels are forbidden to cover partition walls. If draw finds no space, avoidingWalls
// calls it again without that restriction.
func (c *canvas) avoidingWalls(draw func() bool) bool {
	c.avoidWalls = true
	ok := draw()
	c.avoidWalls = false
	return ok || draw()
}

func (c *canvas) coversWall(r frame.Rect) bool {
	for y := r.Y; y < r.Bottom(); y++ {
		row := c.cells[(y-c.area.Y)*c.area.W+r.X-c.area.X:][:r.W]
		if slices.ContainsFunc(row, func(cell dotCell) bool { return cell.wall }) {
			return true
		}
	}
	return false
}

// claim reserves r for a label and reports whether it succeeded. r must be inside the area, and must not overlap or be
// horizontally adjacent to another label.
func (c *canvas) claim(r frame.Rect) bool {
	if r.Intersect(c.area) != r || c.avoidWalls && c.coversWall(r) {
		return false
	}
	for _, t := range c.taken {
		if r.Y < t.Bottom() && t.Y < r.Bottom() && r.X <= t.Right() && t.X <= r.Right() {
			return false
		}
	}
	c.taken = append(c.taken, r)
	return true
}

// claimOn reserves space for a label of w cells on the segment s. t is the preferred position and end is the furthest
// allowed position, both as fractions of the segment's length.
func (c *canvas) claimOn(s segment, t, end float64, w int) (frame.Rect, bool) {
	for _, dt := range [...]float64{0, -0.06, 0.06, -0.12, 0.12, -0.2, 0.2, -0.3, 0.3} {
		if t+dt < 0.1 || t+dt > min(end, 0.9) {
			continue
		}
		r := s.at(t+dt).rect(w, 1)
		r.X = max(c.area.X, min(r.X, c.area.Right()-w))
		for _, dy := range [...]int{0, 1, -1} {
			if at := (frame.Rect{X: r.X, Y: r.Y + dy, W: w, H: 1}); c.claim(at) {
				return at, true
			}
		}
	}
	return frame.Rect{}, false
}
