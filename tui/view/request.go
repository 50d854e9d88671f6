package view

import (
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/tui/frame"
)

// RequestLabel describes a client request in at most width cells, for example "put seat=ana" or "get /app..". Labels
// use etcdctl's command names and are not translated.
func RequestLabel(r *api.Request, width int) string {
	name, suffix := api.RequestName(r.Body), ""
	if r.End() != nil {
		suffix = ".."
	}
	room := width - len(name) - len(" ") - len(suffix)
	switch put := r.KVOp().Put; {
	case put != nil && !put.IgnoreValue:
		name += " " + KeyValue(put.Key, put.Value, room)
	case len(r.Key()) > 0:
		name += " " + ShortenKey(string(r.Key()), room) + suffix
	}
	return ShortenValue(name, width)
}

// FormatDuration formats a span of simulated time with two or three digits, such as "0.5 ms", "48 ms" or "1.4 s".
func FormatDuration(t clock.Time) string {
	switch ms := float64(t) / float64(clock.Millisecond); {
	case ms < 9.95:
		return strconv.FormatFloat(ms, 'f', 1, 64) + " ms"
	case ms < 999.5:
		return strconv.FormatFloat(ms, 'f', 0, 64) + " ms"
	default:
		return strconv.FormatFloat(ms/1000, 'f', 1, 64) + " s"
	}
}

// FormatTimestamp formats a point in simulated time in the timeline's unit, without the fraction: "1226ms".
func FormatTimestamp(t clock.Time) string {
	return strconv.FormatInt(int64(t/clock.Millisecond), 10) + "ms"
}

// DrawEmptyState draws wrapped placeholder text in the center of r. The text should explain how to make content appear.
func (in *Input) DrawEmptyState(f *frame.Frame, r frame.Rect, text string) {
	const maxWidth = 72
	lines := frame.Wrap(text, min(r.W-2, maxWidth))
	width := 0
	for _, line := range lines {
		width = max(width, frame.Width(line))
	}
	r = r.Center(width+2, len(lines))
	f.Clear(r, frame.Style{})
	for i, line := range lines {
		f.TextIn(r.Inset(1, 0).Row(i), frame.Left, in.Colors().Dim, line)
	}
}

// FitLegend drops trailing items from a legend until it fits in width cells. Items are separated by three spaces.
func FitLegend(items string, width int) string {
	const gap = "   "
	for frame.Width(items) > width && strings.Contains(items, gap) {
		items = items[:strings.LastIndex(items, gap)]
	}
	return items
}
