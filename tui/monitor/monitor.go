// Package monitor draws the panel below the views that lists the active faults. While a workload or chaos is running,
// the panel also charts throughput, latency, leadership and faults over virtual time.
//
// Like a view, it draws an immutable state and takes constant time, however long the history is.
package monitor

import (
	"strings"

	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/theme"
)

// RegionFault is the mouse region of an active fault. Its number is an index into View.Faults().Groups().
const RegionFault = "active-fault"

// Sizes in cells.
const (
	listWidth    = 36  // width of the list of faults beside the charts
	listBesideAt = 110 // minimum width of the panel for that list
	chartsAt     = 22  // minimum height of the screen for the charts
)

// Panel holds what the panel draws.
type Panel struct {
	Frame *frame.Frame
	View  *state.View
	Theme *theme.Theme
	Lang  i18n.Lang

	MenuKey, WorkloadKey, ChaosKey string // keys that the panel names, and presses when they are clicked
	HideKeys                       bool   // whether to draw only the labels of those keys, for touch screens
}

func (p *Panel) text(key string, args ...any) string { return i18n.Text(key).With(p.Lang, args...) }

// Draw draws the panel in the last rows of r and returns the rest. It draws nothing if no fault, workload or chaos is
// active.
func (p *Panel) Draw(r frame.Rect) frame.Rect {
	groups := p.View.Faults().Groups()
	running := p.View.Workload != "" || p.View.Chaos != ""
	var panel frame.Rect
	switch rows := barRows(r.H); {
	case !running && len(groups) == 0:
	case !running || r.H < chartsAt:
		r, panel = r.SplitBottom(1)
		p.drawRow(panel.Inset(1, 0), groups)
	case r.W < listBesideAt:
		r, panel = r.SplitBottom(2*rows + 3)
		charts, row := panel.Inset(1, 0).SplitBottom(1)
		p.drawCharts(charts, rows)
		p.drawRow(row, groups)
	default:
		r, panel = r.SplitBottom(2*rows + 3)
		charts, list := panel.Inset(1, 0).SplitLeft(panel.W - 2 - listWidth)
		charts.W -= 2
		head, charts := charts.SplitTop(1)
		p.drawHeading(head)
		p.drawCharts(charts, rows)
		p.drawList(list, groups)
	}
	return r
}

// barRows returns the height of a bar chart on a screen of the given height.
func barRows(height int) int { return min(max(1, (height-9)/12), 3) }

// Label returns the label of a fault with real arrows, safe to print.
func Label(label string) string {
	return frame.Safe(strings.NewReplacer("<->", "↔", "->", "→").Replace(label))
}

// drawKey draws a clickable key with its description and returns the next column.
func (p *Panel) drawKey(x, y int, key string, st frame.Style, text string) int {
	end := x
	if !p.HideKeys {
		end = p.Frame.Text(x, y, p.Theme.Key, key)
	}
	end = p.Frame.Text(end, y, st, " "+text)
	screentext.AddKeyRegion(p.Frame, frame.Rect{X: x, Y: y, W: end - x, H: 1}, key)
	return end
}

// drawChip draws a fault as a button that removes it, and returns the next column.
func (p *Panel) drawChip(r frame.Rect, n int, g fault.Group) int {
	label := frame.Truncate(Label(g.Label()), r.W-4, "…")
	end := p.Frame.Text(r.X, r.Y, p.Theme.Colors.Fault.Soft, " "+label+" × ")
	p.Frame.RegionN(RegionFault, n, frame.Rect{X: r.X, Y: r.Y, W: end - r.X, H: 1})
	return end
}

// drawRow lists the faults in one row, newest last, and counts those that do not fit.
func (p *Panel) drawRow(r frame.Rect, groups []fault.Group) {
	c, menu := &p.Theme.Colors, p.text("monitor.menu")
	keys := frame.Width(p.MenuKey + " " + menu)
	if p.View.Chaos != "" && r.W >= 70 {
		stop := p.text("monitor.stop-chaos")
		keys += frame.Width(p.ChaosKey+" "+stop) + 2
		p.drawKey(r.Right()-keys, r.Y, p.ChaosKey, c.Dim, stop)
	}
	p.drawKey(r.Right()-frame.Width(p.MenuKey+" "+menu), r.Y, p.MenuKey, c.Dim, menu)
	x, right := r.X, r.Right()-keys-1
	if len(groups) == 0 {
		p.Frame.TextIn(frame.Rect{X: x, Y: r.Y, W: right - x, H: 1}, frame.Left, c.Dim, p.text("monitor.none"))
	}
	for i, g := range groups {
		room := right - x
		if i < len(groups)-1 {
			room -= len(" +99")
		}
		if i > 0 && frame.Width(Label(g.Label()))+4 > room {
			p.Frame.Text(x, r.Y, c.Fault.Text, "+"+i18n.Number(len(groups)-i))
			return
		}
		x = p.drawChip(frame.Rect{X: x, Y: r.Y, W: room, H: 1}, i, g) + 1
	}
}

// drawList lists the faults one per row, with their ages, and counts those that do not fit.
func (p *Panel) drawList(r frame.Rect, groups []fault.Group) {
	c := &p.Theme.Colors
	head, r := r.SplitTop(1)
	p.Frame.HLine(head.X, head.Y, head.W, c.Line, '─')
	p.Frame.Text(p.drawKey(head.X, head.Y, p.MenuKey, c.Strong, p.text("monitor.active")), head.Y, c.Text, " ")
	if len(groups) == 0 {
		p.Frame.TextIn(r.Row(0), frame.Left, c.Dim, p.text("monitor.none"))
	}
	for i, g := range groups {
		row := r.Row(i)
		if i == r.H-1 && len(groups) > r.H {
			p.Frame.Text(row.X, row.Y, c.Fault.Text, "+"+i18n.Number(len(groups)-i))
			return
		}
		chip, age := row.SplitLeft(row.W - 7)
		p.drawChip(chip, i, g)
		p.Frame.TextIn(age, frame.Right, c.Dim, duration(p.View.At-g[0].At))
	}
}
