package record

import (
	"time"

	"etcdscope/tui/frame"
)

// frameEncoder encodes a fixed-rate animation. Each frame is displayed during the ticks [from, to).
type sequence interface {
	picture(f *frame.Frame, from, to int) error
	end() error
}

// sampler is a Writer that resamples frames to rate ticks per second for a frameEncoder. Of several frames in one tick,
// it keeps the last.
type beats struct {
	to    sequence
	rate  int
	last  int // minimum duration of the last frame, in ticks
	now   frame.Frame
	since int
}

// tick returns the tick nearest to the time at.
func (b *beats) beat(at time.Duration) int {
	return int((at*time.Duration(b.rate) + time.Second/2) / time.Second)
}

// Show encodes the previous frame, whose duration is now known.
func (b *beats) Show(at time.Duration, f *frame.Frame) error {
	beat := b.beat(at)
	if beat > b.since && !b.now.Equal(f) {
		if err := b.to.picture(&b.now, b.since, beat); err != nil {
			return err
		}
		b.since = beat
	}
	b.now.CopyFrom(f)
	return nil
}

// Mark does nothing, because the frames already contain the narration.
func (b *beats) Mark(time.Duration, Caption) error { return nil }

func (b *beats) End(at time.Duration) error {
	if err := b.to.picture(&b.now, b.since, max(b.beat(at), b.since+b.last)); err != nil {
		return err
	}
	return b.to.end()
}
