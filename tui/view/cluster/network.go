package cluster

import (
	"etcdscope/tui/frame"
)

// network draws the members' cards and the links, messages and clients around them.
type network struct {
	*painter
	*canvas
	ring
	walls   []segment
	losing  bool // whether any message is drawn as lost
	omitted int  // number of messages and clients that did not fit

	omittedClients int // how many of those are clients
}

func (p *painter) drawNetwork(l *layout, c *canvas) {
	r, boxed := l.network, l.boxed
	area, footer := r, frame.Rect{}
	faults := p.faults()
	if boxed {
		area = p.in.DrawBox(p.f, r, p.in.T("view.cluster.title"), p.c.Neutral)
		footer = r.Row(r.H-1).Inset(2, 0)
	} else if l.networkHasFooter() && p.in.Projector { // at the bottom, it would read as a part of the key bar
		footer, area = r.SplitTop(1)
	} else if l.networkHasFooter() {
		area, footer = r.SplitBottom(1)
	}
	sizes, cards := cardSizes, area
	if p.in.Projector {
		sizes = projectorSizes
	}
	if area.W >= 44 {
		cards = area.Center(min(area.W-2, 104), min(area.H, 32))
	}
	c.reset(area)
	w := network{painter: p, canvas: c, ring: placeCards(cards, len(p.in.View.Members), sizes)}
	if narrower := placeCards(indent(cards, countWidth), w.n, sizes); !w.round && !boxed && narrower.fits(cards, 0) {
		w.ring = narrower // leave space for the count of omitted items
	}
	c.taken = append(c.taken, w.cards[:w.n]...)

	p.f.PushClip(area)
	if w.round {
		w.buildWalls()
		w.drawLinks()
		w.drawWalls()
	}
	for i, m := range p.in.View.Members {
		p.drawCard(w.cards[i], m, faults)
	}
	if w.round {
		w.drawClients(w.shownRequests())
		w.labelWalls()
		w.labelLinks()
		w.drawMessages()
		w.drawClients(w.ringWatches())
	} else {
		w.omitAll()
	}
	p.f.PopClip()

	if !p.in.Projector || len(faults) > 1 || !p.drawSideStatuses(footer) {
		p.drawFaultLine(footer, faults)
	}
	if boxed {
		w.drawLegend(indent(r.Row(0), 14).Inset(2, 0))
	} else if w.omitted > 0 {
		w.drawOmitted()
	}
}

// countWidth is the width of "+99" and a space.
const countWidth = 4

// omitAll counts all clients and non-heartbeat messages as omitted. It is used when the members' cards are laid out in
// rows, which leaves no space for clients and messages.
func (w *network) omitAll() {
	for _, b := range w.bundles() {
		if b.rank != idle {
			w.omitted += 1 + b.more
		}
	}
	w.omittedClients = len(w.shownRequests()) + len(w.ringWatches())
	w.omitted += w.omittedClients
}

func (w *network) omittedText() string {
	switch n := number(w.omitted); w.omittedClients {
	case 0:
		return w.in.T("view.cluster.omitted-messages", "n", n)
	case w.omitted:
		return w.in.T("view.cluster.omitted-clients", "n", n)
	default:
		return w.in.T("view.cluster.omitted", "n", n)
	}
}

// drawOmitted draws the number of omitted items at the edge of a borderless network.
func (w *network) drawOmitted() {
	for _, text := range [...]string{w.omittedText(), "+" + number(w.omitted)} {
		width := frame.Width(text)
		for y := w.area.Y; y < w.area.Bottom(); y++ {
			for _, x := range [...]int{w.area.Right() - width, w.area.X} {
				if at := (frame.Rect{X: x, Y: y, W: width, H: 1}); w.claim(at) {
					w.pill(at, w.c.Dim, text)
					return
				}
			}
		}
	}
}

// drawLegend explains, in the top border, the symbols that have no label of their own.
func (w *network) drawLegend(r frame.Rect) {
	text := w.in.T("view.cluster.legend.heartbeat")
	if w.cards[0].H == 3 && !w.in.HideTimers {
		text = fitting(r.W-2, text+"  "+w.in.T("view.cluster.legend.timer"), w.in.T("view.cluster.legend.timer"))
	}
	if doomed := w.in.T("view.cluster.legend.doomed"); w.losing {
		text = fitting(r.W-2, doomed+"  "+text, doomed)
	}
	if w.omitted > 0 {
		text = w.omittedText()
	}
	if frame.Width(text)+2 <= r.W {
		w.f.TextIn(r, frame.Right, w.c.Dim, " "+text+" ")
	}
}
