package cluster

import (
	"math"

	"etcdscope/cluster/config"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// cardSize is the size of a member's card and the minimum number of empty rows between cards.
type cardSize struct{ w, h, gap int }

// The sizes of cards, largest first.
var (
	cardSizes = []cardSize{
		{20, 4, 2}, {18, 4, 2}, {16, 4, 2}, {14, 3, 1}, {12, 3, 0}, {12, 2, 1}, {10, 2, 0}, {8, 1, 0},
	}
	projectorSizes = []cardSize{
		{26, 5, 1}, {15, 4, 1}, {14, 4, 1}, {13, 3, 1}, {12, 2, 1}, {10, 2, 0}, {8, 1, 0},
	}
)

// ring holds the positions of the cards, clockwise from the top.
type ring struct {
	n     int
	cards [config.MaxNodes]frame.Rect
	round bool // whether the cards are on a ring, with space for links; otherwise they are in rows
}

// placeCards places the largest cards that fit into r.
func placeCards(r frame.Rect, n int, sizes []cardSize) ring {
	const minRoundRows = 6
	if r.H >= minRoundRows {
		for _, size := range sizes {
			if g := onEllipse(r, n, size); g.fits(r, size.gap) {
				return g
			}
		}
	}
	var g ring
	for _, size := range sizes {
		if g = inRows(r, n, size); g.fits(r, 0) {
			break
		}
	}
	return g
}

// onEllipse places the cards on an ellipse, stretched toward the corners of r to make space for wide cards.
func onEllipse(r frame.Rect, n int, size cardSize) ring {
	var unit [config.MaxNodes]point
	lo, hi := point{}, point{}
	for i := range n {
		angle := 2 * math.Pi * float64(i) / float64(n)
		if n == 2 {
			angle -= math.Pi / 2
		}
		sin, cos := math.Sincos(angle)
		x, y := math.Round(sin*1e6)/1e6, math.Round(-cos*1e6)/1e6
		unit[i] = point{math.Copysign(math.Pow(math.Abs(x), 0.8), x), y}
		lo, hi = point{min(lo.x, unit[i].x), min(lo.y, y)}, point{max(hi.x, unit[i].x), max(hi.y, y)}
	}
	scale := func(v, lo, hi float64, space int) int {
		if n == 1 || hi == lo {
			return space / 2
		}
		return int(math.Round((v - lo) / (hi - lo) * float64(space)))
	}
	g := ring{n: n, round: true}
	for i := range n {
		x, y := scale(unit[i].x, lo.x, hi.x, r.W-size.w), scale(unit[i].y, lo.y, hi.y, r.H-size.h)
		g.cards[i] = frame.Rect{X: r.X + x, Y: r.Y + y, W: size.w, H: size.h}
	}
	return g
}

// inRows places the cards in reading order.
func inRows(r frame.Rect, n int, size cardSize) ring {
	g := ring{n: n}
	perRow := min(n, max(1, (r.W+1)/(size.w+1)))
	left := r.X + max(0, r.W+1-perRow*(size.w+1))/2
	for i := range n {
		g.cards[i] = frame.Rect{X: left + i%perRow*(size.w+1), Y: r.Y + i/perRow*size.h, W: size.w, H: size.h}
	}
	return g
}

// fits reports whether all cards are inside r and apart from each other.
func (g *ring) fits(r frame.Rect, gap int) bool {
	for i, card := range g.cards[:g.n] {
		if card.Intersect(r) != card {
			return false
		}
		padded := frame.Rect{X: card.X - 1 - gap, Y: card.Y - gap, W: card.W + 2 + 2*gap, H: card.H + 2*gap}
		for _, other := range g.cards[:i] {
			if !padded.Intersect(other).Empty() {
				return false
			}
		}
	}
	return true
}

// center returns the center of the i-th card; i wraps around.
func (g *ring) center(i int) point { return centerOf(g.cards[(i+g.n)%g.n]) }

// hub returns the center point of the ring of member cards.
func (g *ring) hub() (p point) {
	for i := range g.n {
		c := g.center(i)
		p.x, p.y = p.x+c.x/float64(g.n), p.y+c.y/float64(g.n)
	}
	return p
}

func (g *ring) link(from, to raft.ID) segment {
	return segment{g.center(int(from) - 1), g.center(int(to) - 1)}
}

// clearance returns how far along the link s a label of w cells must be placed so as not to touch the sender's card.
// The result is a fraction of the link's length, at most 0.5.
func (g *ring) clearance(s segment, w int) float64 {
	card := g.cards[0]
	sideways := (float64(card.W+w)/2 + 1) / math.Abs(s.to.x-s.from.x)
	upright := float64(card.H+1) / 2 / math.Abs(s.to.y-s.from.y)
	return min(sideways, upright, 0.5)
}
