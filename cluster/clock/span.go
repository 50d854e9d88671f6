package clock

import (
	"strconv"
	"strings"
)

// The longest spans that ParseSpan accepts.
const (
	MaxSpan  = 24 * 3600 * Second
	MaxTicks = 10_000_000
)

// units lists the suffixes of a span. A number without a suffix is in ticks.
var units = []struct {
	name string
	time Time // 0 for ticks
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

// ParseSpan parses a duration such as "200ms", or a number of ticks such as "40ticks" or "40". At most one of t and
// ticks is nonzero.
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

// FormatSpan formats a span in the syntax that ParseSpan accepts.
func FormatSpan(t Time, ticks int) string {
	switch {
	case t == 0 && ticks == 0:
		return "0"
	case t == 0:
		return strconv.Itoa(ticks) + "ticks"
	}
	return t.Short()
}
