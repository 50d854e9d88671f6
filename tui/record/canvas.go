package record

// canvas is a bitmap for the parts of a frame that are drawn as filled rectangles. It stores one colour per pixel,
// where a pixel is one SVG unit square.
type canvas struct {
	w, h  int
	bg    rgb // background colour, for which no rectangles are emitted
	units []rgb
}

func newCanvas(w, h int, bg rgb) *canvas {
	c := &canvas{w: w, h: h, bg: bg, units: make([]rgb, w*h)}
	for i := range c.units {
		c.units[i] = bg
	}
	return c
}

// draw paints the bitmap m in the colour fg into the terminal cell at column x and row y.
func (c *canvas) draw(x, y int, m mask, fg rgb) {
	for dy, row := range m {
		for dx := range cellW {
			if row>>dx&1 != 0 {
				c.units[(y*cellH+dy)*c.w+x*cellW+dx] = fg
			}
		}
	}
}

// rects decomposes the canvas into single-colour rectangles, from top to bottom, and leaves it cleared.
func (c *canvas) rects(each func(fg rgb, x, y, w, h int)) {
	for y := range c.h {
		for x := 0; x < c.w; x++ {
			fg := c.units[y*c.w+x]
			if fg == c.bg {
				continue
			}
			w, h := c.run(x, y, fg), 1
			for y+h < c.h && c.run(x, y+h, fg) == w {
				h++
			}
			for i := range w * h {
				c.units[(y+i/w)*c.w+x+i%w] = c.bg
			}
			each(fg, x, y, w, h)
		}
	}
}

// run returns the number of consecutive pixels of colour fg, starting at pixel (x, y) and going right.
func (c *canvas) run(x, y int, fg rgb) int {
	n := 0
	for x+n < c.w && c.units[y*c.w+x+n] == fg {
		n++
	}
	return n
}
