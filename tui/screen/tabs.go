package screen

import (
	"cmp"
	"slices"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// item is an element of the status bar. Items with the lowest rank are dropped first when space is short.
type item struct {
	text  string
	style frame.Style
	rank  int
}

// drawTabs draws the top row: the program's name and the tabs on the left, the status on the right.
func (s *Screen) drawTabs(f *frame.Frame, r frame.Rect, in *Input) {
	c, x := in.Colors(), r.X
	if r.W >= 100 {
		x = f.Text(x+1, r.Y, c.Strong, "etcdscope") + 1
	}
	for i, v := range s.views {
		label, style := " "+in.T("view."+v.Name()+".tab")+" ", c.Dim
		switch {
		case i == s.current:
			style = c.Follower.Solid
		case s.showsTwo(r.W, in) && (i == 0 || i == s.second):
			style = c.Follower.Soft
		case in.ExternalText: // the web page shows its own tabs, which are large enough to tap
			continue
		case r.W < narrowWidth:
			label = " " + string([]rune(label)[1]) + " "
		}
		f.RegionN(regionTab, i, frame.Rect{X: x, Y: r.Y, W: frame.Width(label), H: 1})
		x = f.Text(x, r.Y, style, label)
	}
	items, width := fit(statusItems(in, r.W < 100), r.Right()-x)
	x = r.Right() - width + 1
	for _, it := range items {
		x = f.Text(x, r.Y, it.style, it.text) + 2
	}
}

func statusItems(in *Input, short bool) []item {
	c, status := in.Colors(), &in.Status
	items := []item{{view.ShortenValue(status.Title, 32), c.Text, 2}}
	if status.Breakpoint != "" {
		text := in.T("view.status.breakpoint", "predicate", view.ShortenValue(status.Breakpoint, 30))
		items = append(items, item{text, c.Candidate.Text, 3})
	}
	if config := in.View.Config; config != nil {
		items = append(items, item{in.T("view.status.seed", "n", i18n.Number(config.Seed)), c.Dim, 0})
	}
	if in.Paused {
		items = append(items, item{in.T("view.status.paused"), c.Candidate.Text, 4})
	} else {
		items = append(items, item{"▶ " + cmp.Or(status.Speed, in.T("view.status.running")), c.Committed.Text, 4})
	}
	if config := in.View.Config; config != nil && config.Timing.Tick > 0 {
		tick := i18n.Number(int64(in.Now / config.Timing.Tick))
		items = append(items, item{in.T("view.status.tick", "n", tick), c.Text, 5})
	}
	switch n := i18n.Number(status.Invariants); {
	case status.Violations > 0:
		return append(items, item{in.T("view.status.violated", "n", i18n.Number(status.Violations)), c.Fault.Solid, 6})
	case status.Invariants == 0:
		return items
	case short:
		return append(items, item{"✓ " + n, c.Committed.Text, 1})
	default:
		return append(items, item{in.T("view.status.invariants", "n", n), c.Committed.Text, 1})
	}
}

// fit drops items until the remaining ones, separated by two cells, fit in width. It returns them and their total
// width.
func fit(items []item, width int) ([]item, int) {
	items = slices.DeleteFunc(items, func(it item) bool { return it.text == "" })
	for {
		used, lowest := 0, 0
		for i, it := range items {
			if used += frame.Width(it.text) + 2; it.rank < items[lowest].rank {
				lowest = i
			}
		}
		if used <= width || len(items) == 0 {
			return items, used
		}
		items = slices.Delete(items, lowest, lowest+1)
	}
}
