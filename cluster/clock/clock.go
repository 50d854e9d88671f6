// Package clock provides virtual time, an event queue and deterministic random numbers.
//
// It never reads the wall clock. Random numbers are hashes of their purpose and a counter rather than a shared
// sequence, so injecting a fault or disabling a rule does not change unrelated ones. Start reading at Time, then Queue
// and Rand.
package clock

import (
	"strconv"
	"strings"
)

// Time is virtual time in microseconds since the start of a run.
type Time int64

// Units of virtual time.
const (
	Microsecond Time = 1
	Millisecond      = 1000 * Microsecond
	Second           = 1000 * Millisecond
)

// String formats t in milliseconds with one decimal place, such as "148.3ms".
func (t Time) String() string {
	tenths := int64(t) / 100
	return strconv.FormatInt(tenths/10, 10) + "." + strconv.FormatInt(tenths%10, 10) + "ms"
}

// Short formats t in the largest of the units s, ms and us that represents it as an integer.
func (t Time) Short() string {
	switch {
	case t%Second == 0:
		return strconv.FormatInt(int64(t/Second), 10) + "s"
	case t%Millisecond == 0:
		return strconv.FormatInt(int64(t/Millisecond), 10) + "ms"
	}
	return strconv.FormatInt(int64(t), 10) + "us"
}

// IsDecimal reports whether s consists of digits with an optional decimal point between them.
func IsDecimal(s string) bool {
	whole, fraction, point := strings.Cut(s, ".")
	digits := func(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }
	return digits(whole) && (!point || digits(fraction))
}

// ParseDecimal parses a decimal such as "1.5" and multiplies it by unit, truncating to microseconds. It returns false
// if number is not a decimal or the result exceeds limit.
func ParseDecimal(number string, unit, limit Time) (Time, bool) {
	whole, fraction, _ := strings.Cut(number, ".")
	n, err := strconv.ParseInt(whole, 10, 64)
	if err != nil || !IsDecimal(number) || n > int64(limit/unit) {
		return 0, false
	}
	t := Time(n) * unit
	for _, d := range fraction {
		unit /= 10
		t += Time(d-'0') * unit
	}
	return t, t <= limit
}
