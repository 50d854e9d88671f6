package cluster

import (
	"slices"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// maxLinkLabels is the maximum number of faulty links that get a label in the diagram. If more links are faulty, they
// are named only in the list of faults.
const maxLinkLabels = 5

// linkFault describes a fault on a link, in one direction or both.
type linkFault struct {
	from, to raft.ID
	oneWay   bool
	cut      bool
	text     string
}

// linkFaults returns the faulty links, excluding those that cross a partition wall.
func (p *painter) linkFaults() (faults []linkFault) {
	v, g := p.in.View, p.in.Connectivity
	if v.Links == nil || v.Links.Healthy() {
		return nil
	}
	for i, a := range v.Members {
		for _, b := range v.Members[i+1:] {
			if p.partition.separates(a.ID, b.ID) {
				continue
			}
			there, back := g.Link(a.ID, b.ID), g.Link(b.ID, a.ID)
			thereText, backText := p.linkText(there), p.linkText(back)
			if thereText != "" {
				faults = append(faults, linkFault{a.ID, b.ID, thereText != backText, there.Cut, thereText})
			}
			if backText != "" && backText != thereText {
				faults = append(faults, linkFault{b.ID, a.ID, true, back.Cut, backText})
			}
		}
	}
	return faults
}

func (p *painter) linkText(l transport.Link) string {
	if l.Cut {
		return p.in.T("view.cluster.link.cut")
	}
	var parts []string
	if l.Hold {
		parts = append(parts, p.in.T("view.cluster.link.held"))
	}
	if l.Delay > 0 {
		parts = append(parts, "+"+view.FormatDuration(l.Delay))
	}
	if l.Loss > 0 {
		parts = append(parts, p.in.T("view.cluster.link.loss", "percent", number(l.Loss)))
	}
	return strings.Join(parts, " ")
}

// ends returns the link's endpoints, such as "n1→n2" (one way) or "n1–n2" (both ways).
func (f *linkFault) ends() string {
	if f.oneWay {
		return name(f.from) + "→" + name(f.to)
	}
	return name(f.from) + "–" + name(f.to)
}

// drawLinks draws only the links that are in use or faulty, so that the communication pattern is visible.
func (w *network) drawLinks() {
	v := w.in.View
	for i, a := range v.Members {
		for _, b := range v.Members[i+1:] {
			if w.inUse(a, b) || w.inUse(b, a) {
				w.stroke(w.link(a.ID, b.ID), w.c.Line, 1)
			}
		}
	}
	for _, f := range w.linkFaults() {
		style := w.c.Candidate.Text
		if f.cut {
			style = w.c.Fault.Text
		}
		w.stroke(w.link(min(f.from, f.to), max(f.from, f.to)), style, 3)
	}
	w.flush(w.f, braille, false)
}

// inUse reports whether member a has a message in flight to member b, or sends messages to b regularly.
func (w *network) inUse(a, b *state.MemberView) bool {
	g := w.in.Connectivity
	if w.partition.separates(a.ID, b.ID) || w.linkText(g.Link(a.ID, b.ID))+w.linkText(g.Link(b.ID, a.ID)) != "" {
		return false
	}
	if b.Up && w.addresses(a, b) {
		return true
	}
	return slices.ContainsFunc(w.in.View.InFlight, func(f transport.InFlight) bool {
		return f.From == a.ID && f.To == b.ID && !w.hides(&f)
	})
}

// addresses reports whether member a is a leader or candidate that regularly sends messages to member b.
func (w *network) addresses(a, b *state.MemberView) bool {
	return a.Up && a.Raft.Role != raft.Follower && w.in.Connectivity.IsMember(b.ID)
}

func (w *network) labelLinks() {
	faults := w.linkFaults()
	if len(faults) > maxLinkLabels {
		return
	}
	for _, f := range faults {
		s, text, style := w.link(f.from, f.to), f.text, w.c.Candidate.Text
		if f.cut {
			text, style = "✕ "+text, bold(w.c.Fault.Text)
		}
		labels := []string{text}
		if f.oneWay {
			labels = []string{text + " " + f.ends(), text + " " + s.arrow()}
		}
		for _, label := range labels {
			if r, ok := w.claimOn(s, 0.5, 1, frame.Width(label)); ok {
				w.pill(r, style, label)
				break
			}
		}
	}
}
