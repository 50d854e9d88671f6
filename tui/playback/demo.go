package playback

import (
	"slices"
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// demo tracks the progress through the segments of a demo. Each caption is shown while its segment plays, and the
// segment's last frame is then held until the caption has been read.
type demo struct {
	segments []lessons.SegmentView // empty if the playback has none
	current  int
	elapsed  time.Duration // wall time in the current segment
	holdEnd  time.Duration // value of elapsed at which the next segment starts; 0 while still playing
}

// minHold is the extra time for which a segment's last frame stays visible after the caption's reading time.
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
	case d.holdEnd == 0 && (v.ReducedMotion || p.move(v, wall)):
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

// Segment returns the 1-based number of the current segment and the segment. The number is 0 if there are no segments.
func (p *Player) Segment() (int, lessons.SegmentView) {
	if d := &p.demo; len(d.segments) > 0 {
		return d.current + 1, d.segments[d.current]
	}
	return 0, lessons.SegmentView{}
}

// Holding reports whether the last frame of a segment is being held.
func (p *Player) Holding() bool { return p.demo.holdEnd > 0 }

// segmentRate returns the minimum rate for a segment. since is the ID of the event before the segment, and idle is the
// virtual time until the next key event. The caption is visible from the start, so the simulation must reach the
// described events quickly, except during a timer countdown.
func segmentRate(v *state.View, s explain.Situation, since uint64, idle clock.Time) float64 {
	hop := float64(v.Config.Timing.LinkMax)
	switch {
	case s.Kind == explain.NoLeader, s.Kind == explain.SilentLeader, s.Kind == explain.ClientPaused:
		return 0
	case s.Event > since, busy(v):
		return 1.3 * hop
	}
	return max(8*hop, 4*float64(idle)) // nothing has happened since the previous segment
}

// busy reports whether a message other than a heartbeat is in flight or a recent request is pending.
func busy(v *state.View) bool {
	return slices.ContainsFunc(v.InFlight, func(f transport.InFlight) bool {
		return !f.Held && f.Type != raft.MsgHeartbeat && f.Type != raft.MsgHeartbeatResp
	}) || slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		return o.State == api.OpPending && v.At-o.CallTime < 4*v.Config.Timing.LinkMax
	})
}
