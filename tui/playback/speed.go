package playback

import (
	"math"
	"strconv"
)

// Speed is the base-2 logarithm of the user's speed factor. The zero value is normal speed.
type Speed int

// Clamp limits s to the range from 1/8x to 64x.
func (s Speed) Clamp() Speed { return max(-3, min(s, 6)) }

// Factor returns the speed factor, 2 to the power of s.
func (s Speed) Factor() float64 { return math.Exp2(float64(s)) }

// String returns a label such as "1/2x" or "4x".
func (s Speed) String() string {
	if s < 0 {
		return "1/" + strconv.Itoa(1<<-s) + "x"
	}
	return strconv.Itoa(1<<s) + "x"
}
