package playback

import (
	"time"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
)

// demo tracks the progress through the segments of a demo. A segment plays while its caption is read, and its last
// frame is then held briefly.
type demo struct {
	segments []lessons.SegmentView // empty if the playback has none
	current  int
	schedule schedule      // of the current segment; empty before its first frame
	elapsed  time.Duration // wall time in the current segment
	holdEnd  time.Duration // value of elapsed at which the next segment starts; 0 while still playing
}

// minHold is the minimum time for which a segment's last frame, which shows the outcome, stays visible.
const minHold = 1200 * time.Millisecond

// SetSegments divides the playback that has just started into segments, of which there must be at least one.
func (p *Player) SetSegments(segments []lessons.SegmentView) { p.startSegment(segments, 0) }

func (p *Player) startSegment(segments []lessons.SegmentView, i int) {
	p.demo, p.end, p.elapsed = demo{segments: segments, current: i}, segments[i].EndTime, 0
}

// advanceDemo implements Advance for a demo. With reduced motion it shows only the last frame of each segment.
func (p *Player) advanceDemo(v *FrameContext, wall time.Duration) (done bool, err error) {
	d := &p.demo
	d.elapsed += wall
	switch segment := &d.segments[d.current]; {
	case d.holdEnd == 0 && (v.ReducedMotion || p.moveDemo(v, segment)):
		// Seek by event ID, because the next segment starts at the same virtual time.
		err = p.clone.Seek(segment.To)
		p.now, d.holdEnd = p.end, max(d.elapsed, i18n.ReadingTime(segment.Text.In(v.Lang)))+minHold
	case d.holdEnd == 0 || d.elapsed < d.holdEnd:
	case d.current+1 < len(d.segments):
		p.startSegment(d.segments, d.current+1)
	default:
		done = true
	}
	return done, err
}

// moveDemo advances the displayed time by the segment's schedule and reports whether it has reached the end.
func (p *Player) moveDemo(v *FrameContext, segment *lessons.SegmentView) (done bool) {
	d := &p.demo
	if d.schedule.points == nil {
		d.schedule = newSchedule(v.Session, segment, p.now)
	}
	duration := d.schedule.duration(i18n.ReadingTime(segment.Text.In(v.Lang)))
	if d.elapsed >= duration {
		return true
	}
	p.now = d.schedule.at(float64(d.elapsed) / float64(duration))
	_, err := v.Interruptibly(p.seek)
	return err != nil
}

// Segment returns the 1-based number of the current segment and the segment. The number is 0 if there are no segments.
func (p *Player) Segment() (int, lessons.SegmentView) {
	if d := &p.demo; len(d.segments) > 0 {
		return d.current + 1, d.segments[d.current]
	}
	return 0, lessons.SegmentView{}
}

// Holding reports whether the last frame of a segment is being held.
func (p *Player) Holding() bool { return p.demo.holdEnd > 0 }
