// Package clock is virtual time, the queue of what happens next, and keyed chance.
//
// It never reads a wall clock and draws nothing in sequence: a draw is a hash of what it is for, so adding one
// fault or switching one rule changes no other draw. Start reading at Time, then Queue and Draw.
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

// String prints milliseconds with one digit behind the point, such as "148.3ms".
func (t Time) String() string {
	tenths := int64(t) / 100
	return strconv.FormatInt(tenths/10, 10) + "." + strconv.FormatInt(tenths%10, 10) + "ms"
}

// Short writes t in the longest unit that needs no fraction.
func (t Time) Short() string {
	switch {
	case t%Second == 0:
		return strconv.FormatInt(int64(t/Second), 10) + "s"
	case t%Millisecond == 0:
		return strconv.FormatInt(int64(t/Millisecond), 10) + "ms"
	}
	return strconv.FormatInt(int64(t), 10) + "us"
}

// IsDecimal says whether s is digits with at most one point between them.
func IsDecimal(s string) bool {
	whole, fraction, point := strings.Cut(s, ".")
	digits := func(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }
	return digits(whole) && (!point || digits(fraction))
}

// ParseDecimal multiplies a decimal such as "1.5" by a unit, exactly, cutting what is below a microsecond. It is false
// for what is no decimal, or longer than most.
func ParseDecimal(number string, unit, most Time) (Time, bool) {
	whole, fraction, _ := strings.Cut(number, ".")
	n, err := strconv.ParseInt(whole, 10, 64)
	if err != nil || !IsDecimal(number) || n > int64(most/unit) {
		return 0, false
	}
	t := Time(n) * unit
	for _, d := range fraction {
		unit /= 10
		t += Time(d-'0') * unit
	}
	return t, t <= most
}
