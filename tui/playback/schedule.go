package playback

import (
	"cmp"
	"slices"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
)

// schedule spreads the events of a demo segment over the time in which its caption is read. Activity, such as a message
// in flight, gets most of that time, and idle periods pass quickly.
type schedule struct {
	points []keyframe // in ascending order
}

// keyframe relates a virtual time to the amount of activity before it, measured in network hops.
type keyframe struct {
	at   clock.Time
	hops float64
}

// The most that a period without activity counts, in hops.
const (
	waitingHops = 1.5 // if a timeout ends it, so that the viewer sees the timer run out
	idleHops    = 0.2 // if a command or the end of the segment ends it
)

// The limits of the wall time of one hop, and of a segment's motion unless its caption takes longer to read.
const (
	fastestHop    = 550 * time.Millisecond
	slowestHop    = 4 * time.Second
	longestMotion = 8 * time.Second
)

// newSchedule returns the schedule of a segment that begins at the given time. s must contain the segment's events.
func newSchedule(s *session.Session, segment *lessons.SegmentView, begin clock.Time) schedule {
	hop := float64(max(s.Config().Timing.LinkMax, clock.Microsecond))
	last := keyframe{at: begin}
	points := []keyframe{last}
	add := func(at clock.Time, most float64) {
		if at > last.at {
			last = keyframe{at, last.hops + min(float64(at-last.at)/hop, most)}
			points = append(points, last)
		}
	}
	for id := segment.From + 1; id <= segment.To; id++ {
		switch e := s.Event(id); {
		case e == nil || e.Level < event.LevelProtocol:
		case e.Kind == event.UserCommand:
			add(e.At, idleHops)
		default:
			add(e.At, waitingHops)
		}
	}
	add(segment.EndTime, idleHops)
	return schedule{points}
}

func (s schedule) hops() float64 { return s.points[len(s.points)-1].hops }

// duration returns the wall time of the segment's motion, given the time that its caption takes to read.
func (s schedule) duration(reading time.Duration) time.Duration {
	per := func(hop time.Duration) time.Duration { return time.Duration(s.hops() * float64(hop)) }
	return max(min(reading, per(slowestHop)), min(per(fastestHop), longestMotion))
}

// at returns the virtual time after the given fraction, from 0 to 1, of the segment's motion.
func (s schedule) at(fraction float64) clock.Time {
	hops := fraction * s.hops()
	i, _ := slices.BinarySearchFunc(s.points, hops, func(k keyframe, h float64) int { return cmp.Compare(k.hops, h) })
	if i == 0 || i == len(s.points) {
		return s.points[max(i-1, 0)].at
	}
	a, b := s.points[i-1], s.points[i]
	return a.at + clock.Time(float64(b.at-a.at)*(hops-a.hops)/(b.hops-a.hops))
}
