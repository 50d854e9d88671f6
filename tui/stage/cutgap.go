package stage

import (
	"math"

	"etcdscope/cluster/config"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// tear is the gap between the sides of a cut network: where two sides are about as near, the picture is gone.
type tear struct {
	sides [config.MaxNodes]int
	w     int
	far   []float64 // of every half cell from the middle of the gap
	wide  float64
}

// drawTear tears the picture between the sides.
func (p *Stage) drawTear(s *Input) {
	g := p.reader.Connectivity()
	if g.Groups < 2 {
		p.tear = tear{}
		return
	}
	w, h := p.ring.area.W+2, 2*p.ring.area.H
	var sides [config.MaxNodes]int
	for i := range sides {
		sides[i] = g.Side(id(i))
	}
	if p.tear.w == 0 || p.tear.sides != sides {
		p.tear = p.torn(g, w, h)
		p.tear.sides = sides
	}
	t := &s.Theme.Stage
	edge, gone := color(t.Text), color(t.Tear)
	if t.Mono || p.b.ascii {
		gone = none
	}
	pick := func(x, y int) ink {
		switch {
		case !p.tear.in(x, y):
			return none
		case !p.tear.in(x-1, y) || !p.tear.in(x+1, y):
			return edge
		}
		return gone
	}
	for cy := range h / 2 {
		for cx := range w {
			if p.tear.in(cx, 2*cy) || p.tear.in(cx, 2*cy+1) {
				x, y := p.ring.area.X-1+cx, p.ring.area.Y+cy
				p.b.f.Rune(x, y, frame.Style{}, ' ')
				p.b.cell(x, y, pick(cx, 2*cy), pick(cx, 2*cy+1))
			}
		}
	}
	if s.Near && (s.Demo || s.byLink()) {
		p.nameTear(s, frame.Style{FG: t.Text, BG: t.Tear, A: frame.Bold})
	}
}

// nameTear writes into the gap what it is, in the highest row that has room: it has been taken for a road.
func (p *Stage) nameTear(s *Input, st frame.Style) {
	text, area := i18n.Text("side.cut")[s.Lang], p.ring.area
	for cy := 1; cy < area.H; cy++ {
		run := 0
		for cx := range p.tear.w {
			if p.tear.in(cx, 2*cy) && p.tear.in(cx, 2*cy+1) {
				run++
				continue
			}
			if w := frame.Width(text); run >= w+2 {
				p.b.f.Text(area.X-1+cx-(run+w+1)/2, area.Y+cy, st, text)
				return
			}
			run = 0
		}
	}
}

// in says whether a half cell lies in the gap; what is left and right of the picture does.
func (t *tear) in(x, y int) bool {
	if x < 0 || x >= t.w {
		return true
	}
	return t.far[y*t.w+x] < t.wide
}

// torn measures the gap.
func (p *Stage) torn(g *explain.Connectivity, w, h int) tear {
	t := tear{w: w, far: make([]float64, w*h)}
	jags := [4]float64{0, 1.6, 0, -1.6}
	step := max(1, p.ring.rows/4)
	for i := range t.far {
		x, y := i%w, i/w
		d := p.nearer(g, x, y)
		slope := math.Hypot(p.nearer(g, x+1, y)-d, p.nearer(g, x, y+1)-d) / 2
		t.far[i] = math.Abs(d/max(slope, 0.2) + jags[y/step%4])
	}
	t.wide = float64(p.ring.rows) * 1.4
	for i := range p.ring.at {
		for j := range i {
			if p.ring.cast[i] && p.ring.cast[j] && g.Side(id(i)) != g.Side(id(j)) {
				t.wide = min(t.wide, p.ring.at[i].dist(p.ring.at[j])/2-p.ring.r-1.5)
			}
		}
	}
	t.wide = max(t.wide, 2)
	return t
}

// nearer is how much nearer a half cell is to one side than to the next, with its sign where there are two.
func (p *Stage) nearer(g *explain.Connectivity, px, py int) float64 {
	at, soft := vec{float64(px-1)*2 + 1, float64(py)*2 + 1}, p.ring.r*0.6
	var sums [config.MaxNodes]float64
	for i := range p.ring.at {
		if side := g.Side(id(i)); p.ring.cast[i] && side >= 0 {
			sums[side] += math.Exp(-at.dist(p.ring.at[i]) / soft)
		}
	}
	one, two, first := math.Inf(1), math.Inf(1), 0
	for side, sum := range sums[:g.Groups] {
		if d := -math.Log(sum) * soft; d < one {
			one, two, first = d, one, side
		} else {
			two = min(two, d)
		}
	}
	if g.Groups == 2 && first == 1 {
		return one - two
	}
	return two - one
}
