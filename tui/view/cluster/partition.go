package cluster

import (
	"math"
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// partition groups the members into sides between which every link is cut in both directions. Other cut links, such as
// one-way cuts, are drawn one by one.
type partition struct {
	side  [config.MaxNodes]int // index into sides, by member
	sides [][]raft.ID
}

func findPartition(g *explain.Connectivity) partition {
	var p partition
	var seen [config.MaxNodes]bool
	// A member that is not in the cluster configuration is assigned to a side, but its links do not merge two sides
	// into one.
	for _, outsiders := range []bool{false, true} {
		for i, first := range g.View.Members {
			if seen[i] || !outsiders && !g.IsMember(first.ID) {
				continue
			}
			seen[i] = true
			queue := []raft.ID{first.ID}
			for k := 0; k < len(queue); k++ {
				for j, m := range g.View.Members {
					relays := outsiders || g.IsMember(queue[k])
					if !seen[j] && relays && (!g.Link(queue[k], m.ID).Cut || !g.Link(m.ID, queue[k]).Cut) {
						seen[j], queue = true, append(queue, m.ID)
					}
				}
			}
			for _, id := range queue {
				p.side[id-1] = len(p.sides)
			}
			p.sides = append(p.sides, nil)
		}
	}
	for i, m := range g.View.Members {
		p.sides[p.side[i]] = append(p.sides[p.side[i]], m.ID)
	}
	return p
}

func (p *partition) separates(a, b raft.ID) bool { return p.side[a-1] != p.side[b-1] }

func (p *partition) largest() (side int) {
	for i := range p.sides {
		if len(p.sides[i]) > len(p.sides[side]) {
			side = i
		}
	}
	return side
}

// buildWalls computes the walls, the lines that show a network partition. Each group of adjacent member cards on the
// same side of the partition gets a wall, except on the largest side.
func (w *network) buildWalls() {
	if len(w.partition.sides) < 2 {
		return
	}
	side, open := func(i int) int { return w.partition.side[(i+w.n)%w.n] }, w.partition.largest()
	for first := range w.n {
		if side(first) == open || side(first) == side(first-1) {
			continue
		}
		last := first
		for side(last+1) == side(first) {
			last++
		}
		w.walls = append(w.walls, w.fence(first, last)...)
	}
}

func (w *network) drawWalls() {
	for _, s := range w.walls {
		dx, dy := 0.5, 0.0 // a second line, offset by one dot, makes the wall thicker than a link
		if math.Abs(s.to.x-s.from.x) > 2*math.Abs(s.to.y-s.from.y) {
			dx, dy = 0, 0.25
		}
		w.stroke(s, w.c.Fault.Text, 1)
		if !w.in.Projector { // half blocks are thick enough
			w.stroke(segment{point{s.from.x + dx, s.from.y + dy}, point{s.to.x + dx, s.to.y + dy}}, w.c.Fault.Text, 1)
		}
	}
	glyph := braille
	if w.in.Theme.Glyph.ASCII || w.in.Projector { // dots would look like a link
		glyph = halfBlock
	}
	w.flush(w.f, glyph, true)
}

// wallAt returns the point at which a link first crosses a partition wall, as a fraction of the link's length.
func (w *network) wallAt(link segment) float64 {
	first := 1.0
	for _, wall := range w.walls {
		if t, ok := link.crossing(wall); ok {
			first = min(first, t)
		}
	}
	if first == 1 {
		return 0.5
	}
	return max(0.15, min(first, 0.8))
}

// fence returns the partition wall around the member cards with indexes first to last. The wall passes halfway between
// that group and the neighboring cards. Because the ring of cards is convex, the wall crosses exactly the links that
// leave the group.
func (w *network) fence(first, last int) []segment {
	const far = 4 // far enough to leave the area
	hub := w.hub()
	if w.n == 2 {
		return []segment{{point{hub.x, float64(w.area.Y)}, point{hub.x, float64(w.area.Bottom())}}}
	}
	before, after := w.center(first-1), w.center(last+1)
	a, b := w.center(first).toward(before, 0.5), w.center(last).toward(after, 0.5)
	if first < last && len(w.partition.sides) == 2 && len(w.partition.sides[w.partition.side[first]]) == last-first+1 {
		return []segment{{a, b.toward(a, far)}, {a, b}, {b, a.toward(b, far)}}
	}
	// A straight wall would touch a single card, so bend the wall around the card.
	apex := a.toward(b, 0.5).toward(before.toward(after, 0.5), 0.7)
	return []segment{{a, hub.toward(a, far)}, {a, apex}, {apex, b}, {b, hub.toward(b, far)}}
}

// labelWalls draws one "partition" label on a wall, as near to the edge of the area as possible.
func (w *network) labelWalls() {
	text := " " + w.in.T("view.cluster.partition") + " "
	const steps = 24
	for step := steps; step >= 0; step-- {
		for _, s := range w.walls {
			if r := s.at(float64(step)/steps).rect(frame.Width(text), 1); w.isOuter(s) && w.claim(r) {
				w.pill(r, w.c.Fault.Solid, text)
				return
			}
		}
	}
}

// isOuter reports whether a segment of a partition wall extends to the edge of the network diagram.
func (w *network) isOuter(s segment) bool { return !w.area.Contains(int(s.to.x), int(s.to.y)) }

func (p *painter) sideHasQuorum(side int) bool {
	return slices.ContainsFunc(p.partition.sides[side], func(id raft.ID) bool { return hasQuorum(p.in, id) })
}

// sideStatus returns a text that lists the members on one side of a partition and states whether they have a quorum.
func (p *painter) sideStatus(side int) span {
	members := names(p.partition.sides[side])
	if p.sideHasQuorum(side) {
		return span{p.in.T("view.cluster.side.quorum", "members", members), p.c.Committed.Text}
	}
	return span{p.in.T("view.cluster.side.no-quorum", "members", members), p.c.Fault.Text}
}
