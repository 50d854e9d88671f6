package clock

// NominalRate is the rate of a clock that runs as time does, in thousandths.
const NominalRate = 1000

// LocalClock is the clock of a member's machine: it may run fast or slow, or stand still. It goes on when the member
// is paused or dead. The zero value is not a clock; see TrueClock.
type LocalClock struct {
	Rate int64 // thousandths of true time; 0: it stands still
	From Time  // the true time at which Rate began to hold
	Base Time  // what the clock showed then
}

// NominalClock shows the true time.
func NominalClock() LocalClock { return LocalClock{Rate: NominalRate} }

// At is what the clock shows at a true time.
func (l LocalClock) At(now Time) Time {
	return l.Base + (now-l.From)*Time(l.Rate)/NominalRate
}

// When is the first true time at which the clock shows local; ok is false when that is never.
func (l LocalClock) When(local Time) (at Time, ok bool) {
	switch {
	case local <= l.Base:
		return l.From, true
	case l.Rate == 0:
		return 0, false
	}
	rate := Time(l.Rate)
	return l.From + ((local-l.Base)*NominalRate+rate-1)/rate, true
}

// NextTick is the next true time at which the clock shows a multiple of beat.
func (l LocalClock) NextTick(now, beat Time) (at Time, ok bool) {
	return l.When((l.At(now)/beat + 1) * beat)
}

// Set lets the clock run at another rate from now on; it does not jump.
func (l *LocalClock) Set(now Time, rate int64) {
	*l = LocalClock{Rate: rate, From: now, Base: l.At(now)}
}
