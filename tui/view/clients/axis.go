package clients

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// axis maps virtual times to screen columns. The scale is not linear, because linearizability depends only on the order
// of events: each time on the axis gets its own column if the width allows, and long idle intervals are compressed.
type axis struct {
	times   []clock.Time // ascending and distinct
	columns []int
	longest clock.Time // maximum displayed length of an interval
}

func newAxis(times []clock.Time, x, width int) axis {
	slices.Sort(times)
	a := axis{times: slices.Compact(times)}
	var gaps []clock.Time
	for i := 1; i < len(a.times); i++ {
		gaps = append(gaps, a.times[i]-a.times[i-1])
	}
	a.columns = append(make([]int, 0, len(a.times)), x)
	if len(gaps) == 0 {
		return a
	}
	a.longest = max(2*slices.Sorted(slices.Values(gaps))[len(gaps)/2], 60*clock.Millisecond)
	var total, sum clock.Time
	for _, gap := range gaps {
		total += min(gap, a.longest)
	}
	least := min(1, max(0, width-1)/len(gaps))
	spare := clock.Time(max(0, width-1) - least*len(gaps))
	for i, gap := range gaps {
		sum += min(gap, a.longest)
		a.columns = append(a.columns, x+least*(i+1)+int(sum*spare/total))
	}
	return a
}

// column returns the column of one of the axis' times.
func (a *axis) column(t clock.Time) int {
	i, _ := slices.BinarySearch(a.times, t)
	return a.columns[min(i, len(a.columns)-1)]
}

// draw draws the axis in row r, with as many timestamps as fit and a mark on each compressed interval.
func (a *axis) draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	c := in.Colors()
	f.HLine(r.X, r.Y, r.W, c.Line, '─')
	free := r.X
	for i, t := range a.times {
		x, text := a.columns[i], view.FormatTimestamp(t)
		if i > 0 && t-a.times[i-1] > a.longest && x > free {
			f.Rune(max(free, (a.columns[i-1]+x)/2), r.Y, c.Dim, '≈')
		}
		if x >= free && x+len(text) < r.Right() {
			free = f.Text(f.Rune(x, r.Y, c.Line, '┴'), r.Y, c.Dim, text) + 1
		}
	}
}
