package stage

import (
	"cmp"
	"slices"

	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// fit is how much room clients take: large letters or small ones, also for their names, and how much air on both sides
// together.
type fit struct {
	named, large bool
	air          int
}

// fits are tried in this order, until all clients have room.
var fits = [...]fit{{true, true, 2}, {false, true, 2}, {false, false, 2}, {false, false, 0}}

// seatAll finds room for the clients, with letters of one size. If there is no room for all, those that the headline
// speaks of come first, then paused ones, then those that asked last.
func (p *Stage) seatAll() {
	others := len(p.taken)
	for _, f := range fits {
		p.taken = p.taken[:others]
		if (p.roomy() || !f.large) && p.seat(f) {
			return
		}
	}
	slices.SortStableFunc(p.wishes, func(a, b wish) int { return cmp.Or(b.rank()-a.rank(), int(b.id)-int(a.id)) })
	p.taken = p.taken[:others]
	p.seat(fits[len(fits)-1])
}

// rank orders the clients if there is no room for all: the highest is drawn first.
func (w *wish) rank() int {
	switch {
	case w.subject:
		return 2
	case w.frozen:
		return 1
	}
	return 0
}

// seat finds room for all clients, and says whether it has found it.
func (p *Stage) seat(f fit) bool {
	all := true
	for i := range p.wishes {
		w := &p.wishes[i]
		width, height := frame.Width(w.text)+f.air, 1
		if w.large = f.large && hasLetters(tall(w.text)); w.large {
			width, height = p.wordSize(tall(w.text))
		}
		wide, high := frame.Width(w.name)+f.air, 1
		if w.named = f.named && hasLetters(w.name); w.named {
			wide, high = p.wordSize(tall(w.name))
		}
		box, ok := p.middle(w, max(width, wide), height+high)
		if !ok {
			box, ok = p.beside(w.via, max(width, wide), height+high)
		}
		if w.box = box; ok {
			p.taken = append(p.taken, box)
		}
		all = all && ok
	}
	return all
}

// middle looks for room between all members, for a client that stands still while its member is down: it talks to no
// member.
func (p *Stage) middle(w *wish, width, height int) (box frame.Rect, ok bool) {
	if !w.frozen || p.reader.Connectivity().Runs(w.via) {
		return box, false
	}
	r := p.ring.area
	box = frame.Rect{X: r.X + (r.W-width)/2, Y: r.Y + (r.H-height)/2, W: width, H: height}
	return box, p.free(box)
}

// beside looks for room beside a member, outside the ring first.
func (p *Stage) beside(id raft.ID, w, h int) (box frame.Rect, ok bool) {
	x, y := p.cellOf(p.ring.at[id-1])
	rows := p.ring.rows
	left, right := x-rows-w, x+rows+1
	if x > p.ring.area.X+p.ring.area.W/2 {
		left, right = right, left
	}
	up, down := y-rows/2-h, y+rows/2+1
	for _, at := range [][2]int{
		{left, y - h/2},
		{left, up + h/2},
		{left, down - h/2},
		{x - w/2, up},
		{x - rows, up},
		{x - rows, up - 1},
		{right, down - h/2},
		{right, up + h/2},
		{x - w/2, down},
		{right, y - h/2},
		{x + rows - w, up},
		{left, up},
		{left, down},
		{right, up},
		{right, down},
	} {
		box = frame.Rect{X: max(p.ring.area.X, min(at[0], p.ring.area.Right()-w)), Y: max(p.ring.area.Y, at[1]), W: w, H: h}
		if p.free(box) {
			return box, true
		}
	}
	return frame.Rect{}, false
}
