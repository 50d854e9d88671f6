package clock

// NominalRate is the rate of a clock without drift, in thousandths.
const NominalRate = 1000

// LocalClock is the clock of a member's machine. It may run fast or slow, or be stopped, and it keeps running while the
// member is paused or down. The zero value is a stopped clock; see NominalClock.
type LocalClock struct {
	Rate  int64 // speed in thousandths of simulation time; 0 if stopped
	Since Time  // simulation time at which Rate took effect
	Base  Time  // local time at Since
}

// NominalClock returns a clock that equals simulation time.
func NominalClock() LocalClock { return LocalClock{Rate: NominalRate} }

// At returns the local time at simulation time now.
func (l LocalClock) At(now Time) Time {
	return l.Base + (now-l.Since)*Time(l.Rate)/NominalRate
}

// SimTime returns the earliest simulation time at which the clock reaches local. ok is false if it never does.
func (l LocalClock) SimTime(local Time) (at Time, ok bool) {
	switch {
	case local <= l.Base:
		return l.Since, true
	case l.Rate == 0:
		return 0, false
	}
	rate := Time(l.Rate)
	return l.Since + ((local-l.Base)*NominalRate+rate-1)/rate, true
}

// NextTick returns the next simulation time at which the local time is a multiple of interval. ok is false if the clock
// is stopped.
func (l LocalClock) NextTick(now, interval Time) (at Time, ok bool) {
	return l.SimTime((l.At(now)/interval + 1) * interval)
}

// SetRate changes the rate from now on, without changing the current local time.
func (l *LocalClock) SetRate(now Time, rate int64) {
	*l = LocalClock{Rate: rate, Since: now, Base: l.At(now)}
}
