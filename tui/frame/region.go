package frame

// Hit is a named region of the frame, used for mouse hit testing.
type Hit struct {
	ID   string
	N    int // distinguishes regions with the same ID, such as members or rows; otherwise 0
	Rect Rect
}

// Region registers the part of r that is inside the clip as a mouse region.
func (f *Frame) Region(id string, r Rect) { f.RegionN(id, 0, r) }

// RegionN is like [Frame.Region] but adds a number, so that a series of regions can share one ID.
func (f *Frame) RegionN(id string, n int, r Rect) {
	if r = r.Intersect(f.clip); !r.Empty() {
		f.hits = append(f.hits, Hit{ID: id, N: n, Rect: r})
	}
}

// HitAt returns the topmost region at (x, y), which is the one registered last.
func (f *Frame) HitAt(x, y int) (Hit, bool) {
	for i := len(f.hits) - 1; i >= 0; i-- {
		if f.hits[i].Rect.Contains(x, y) {
			return f.hits[i], true
		}
	}
	return Hit{}, false
}
