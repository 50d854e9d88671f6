package clock

import (
	"strconv"
	"strings"
)

// The longest spans that ParseSpan takes.
const (
	MaxSpan  = 24 * 3600 * Second
	MaxTicks = 10_000_000
)

// units of spans; a bare number is ticks.
var units = []struct {
	name string
	time Time // 0: ticks
}{
	{"h", 3600 * Second},
	{"min", 60 * Second},
	{"m", 60 * Second},
	{"s", Second},
	{"ms", Millisecond},
	{"us", Microsecond},
	{"µs", Microsecond},
	{"ticks", 0},
	{"tick", 0},
	{"", 0},
}

// ParseSpan reads "200ms", "40ticks" or "40": either time or ticks is not 0, or both are 0.
func ParseSpan(text string) (t Time, ticks int, ok bool) {
	digits := len(text) - len(strings.TrimLeft(text, "0123456789."))
	number, unit := text[:digits], text[digits:]
	for _, u := range units {
		switch {
		case unit != u.name:
		case u.time > 0:
			t, ok = ParseDecimal(number, u.time, MaxSpan)
			return t, 0, ok
		default:
			n, err := strconv.Atoi(number)
			return 0, n, err == nil && n <= MaxTicks
		}
	}
	return 0, 0, false
}

// SpanText writes what ParseSpan reads.
func SpanText(t Time, ticks int) string {
	switch {
	case t == 0 && ticks == 0:
		return "0"
	case t == 0:
		return strconv.Itoa(ticks) + "ticks"
	}
	return t.Short()
}
