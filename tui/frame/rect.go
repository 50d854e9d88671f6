package frame

// Rect is a rectangle of cells, given by its top left corner and its size. It is empty if W or H is 0 or less.
type Rect struct{ X, Y, W, H int }

// Empty reports whether r contains no cells.
func (r Rect) Empty() bool { return r.W <= 0 || r.H <= 0 }

// Right returns the first column right of r.
func (r Rect) Right() int { return r.X + r.W }

// Bottom returns the first row below r.
func (r Rect) Bottom() int { return r.Y + r.H }

// Contains reports whether the cell (x, y) is in r.
func (r Rect) Contains(x, y int) bool { return x >= r.X && x < r.X+r.W && y >= r.Y && y < r.Y+r.H }

// Intersect returns the intersection of r and o. Its width and height are never negative.
func (r Rect) Intersect(o Rect) Rect {
	x, y := max(r.X, o.X), max(r.Y, o.Y)
	return Rect{x, y, max(0, min(r.Right(), o.Right())-x), max(0, min(r.Bottom(), o.Bottom())-y)}
}

// Inset returns r shrunk by dx columns on each side and dy rows at the top and bottom.
func (r Rect) Inset(dx, dy int) Rect {
	dx, dy = min(dx, r.W/2), min(dy, r.H/2)
	return Rect{r.X + dx, r.Y + dy, max(0, r.W-2*dx), max(0, r.H-2*dy)}
}

// Row returns row i of r, one cell high; it is empty if r has no such row.
func (r Rect) Row(i int) Rect {
	if i < 0 || i >= r.H {
		return Rect{X: r.X, Y: r.Y + i, W: r.W}
	}
	return Rect{r.X, r.Y + i, r.W, 1}
}

// SplitTop splits r into its top n rows, or as many as it has, and the rest.
func (r Rect) SplitTop(n int) (top, rest Rect) {
	n = clamp(n, r.H)
	return Rect{r.X, r.Y, r.W, n}, Rect{r.X, r.Y + n, r.W, r.H - n}
}

// SplitBottom splits r into the rest and its bottom n rows, or as many as it has.
func (r Rect) SplitBottom(n int) (rest, bottom Rect) { return r.SplitTop(r.H - clamp(n, r.H)) }

// SplitLeft splits r into its left n columns, or as many as it has, and the rest.
func (r Rect) SplitLeft(n int) (left, rest Rect) {
	n = clamp(n, r.W)
	return Rect{r.X, r.Y, n, r.H}, Rect{r.X + n, r.Y, r.W - n, r.H}
}

// Center returns a rectangle of w by h cells centred in r. The size is limited to that of r.
func (r Rect) Center(w, h int) Rect {
	w, h = clamp(w, r.W), clamp(h, r.H)
	return Rect{r.X + (r.W-w)/2, r.Y + (r.H-h)/2, w, h}
}

// Columns divides r into n columns separated by gap cells. Leftover cells go to the first columns.
func (r Rect) Columns(n, gap int) []Rect {
	out := make([]Rect, 0, max(0, n))
	for x := r.X; n > 0; n-- {
		w := max(0, (r.Right()-x-gap*(n-1)+n-1)/n)
		out = append(out, Rect{x, r.Y, w, r.H})
		x += w + gap
	}
	return out
}

// clamp limits n to the range [0, limit].
func clamp(n, limit int) int { return max(0, min(n, limit)) }
