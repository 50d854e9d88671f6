package record

import (
	"time"

	"etcdscope/tui/frame"
)

// frameEncoder encodes a fixed-rate animation. Each frame is displayed during the ticks [from, to).
type frameEncoder interface {
	writeFrame(f *frame.Frame, from, to int) error
	end() error
}

// sampler is a Writer that resamples frames to rate ticks per second for a frameEncoder. Of several frames in one tick,
// it keeps the last.
type sampler struct {
	to    frameEncoder
	rate  int
	last  int // minimum duration of the last frame, in ticks
	now   frame.Frame
	since int
}

// tick returns the tick nearest to the time at.
func (b *sampler) tick(at time.Duration) int {
	return int((at*time.Duration(b.rate) + time.Second/2) / time.Second)
}

// Show encodes the previous frame, whose duration is now known.
func (b *sampler) Show(at time.Duration, f *frame.Frame) error {
	tick := b.tick(at)
	if tick > b.since && !b.now.Equal(f) {
		if err := b.to.writeFrame(&b.now, b.since, tick); err != nil {
			return err
		}
		b.since = tick
	}
	b.now.CopyFrom(f)
	return nil
}

// Mark does nothing, because the frames already contain the narration.
func (b *sampler) Mark(time.Duration, Caption) error { return nil }

func (b *sampler) End(at time.Duration) error {
	if err := b.to.writeFrame(&b.now, b.since, max(b.tick(at), b.since+b.last)); err != nil {
		return err
	}
	return b.to.end()
}
