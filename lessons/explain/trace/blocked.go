package trace

import (
	"math"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// blocked is an interval during which a member could not make progress.
type blocked struct {
	who      raft.ID
	why      Delay
	from, to clock.Time
}

// forever is the end time of an interval that is still open.
const forever = clock.Time(math.MaxInt64)

// trackBlocked records the disk writes, pauses and crashes that block members.
func (f *finder) trackBlocked(e *event.Event) {
	switch e.Kind {
	case event.Tick:
		f.works[e.Member-1] = true
	case event.FsyncStart, event.BatchStart:
		f.begins(e.Member, Disk, e.At)
	case event.FsyncDone, event.BatchDone:
		f.ends(e.Member, Disk, e.At)
	}
	for i := range e.Changes {
		for _, id := range e.Changes[i].Members {
			f.changed(id, e.Changes[i].Kind, e.At)
		}
	}
}

// changed records that a command stopped, paused, started or resumed a member.
func (f *finder) changed(id raft.ID, how fault.Kind, at clock.Time) {
	switch how {
	case fault.Paused:
		f.begins(id, Paused, at)
	case fault.Resumed:
		f.ends(id, Paused, at)
	case fault.Killed, fault.Stopped, fault.PowerLost:
		f.begins(id, Down, at)
		f.works[id-1] = false
	case fault.Started:
		if !f.works[id-1] {
			f.ends(id, Down, at)
		}
	}
}

func (f *finder) begins(id raft.ID, why Delay, at clock.Time) {
	f.holds = append(f.holds, blocked{id, why, at, forever})
}

// ends records that a member is no longer blocked, by closing its latest open interval. If there is no open interval,
// the member has been blocked since before the request.
func (f *finder) ends(id raft.ID, why Delay, at clock.Time) {
	for i := len(f.holds) - 1; i >= 0; i-- {
		if h := &f.holds[i]; h.who == id && h.why == why && h.to == forever {
			h.to = at
			return
		}
	}
	f.holds = append(f.holds, blocked{id, why, f.w.Begin, at})
}

// held returns the first of the given reasons for which a member was blocked during more than half of the given
// interval.
func (f *finder) held(id raft.ID, from, to clock.Time, reasons ...Delay) (Delay, bool) {
	var sums [NumDelays]clock.Time
	for _, h := range f.holds {
		if h.who == id {
			sums[h.why] += max(0, min(to, h.to)-max(from, h.from))
		}
	}
	for _, why := range reasons {
		if sums[why] > (to-from)/2 {
			return why, true
		}
	}
	return 0, false
}

// until reports whether a member was still blocked at the time end. If the member recovered earlier, the delay is
// attributed to the network, because a new leader sends a follower no more entries until the follower has responded.
func (f *finder) until(id raft.ID, why Delay, end clock.Time) bool {
	return slices.ContainsFunc(f.holds, func(h blocked) bool {
		return h.who == id && h.why == why && h.from < end && h.to >= end-clock.Millisecond
	})
}

// stillHeld records the members that have been down or paused since before the request.
func (f *finder) stillHeld() {
	for _, m := range f.r.View.Members {
		why, stands := Down, !m.Up
		if m.Up && m.Paused {
			why, stands = Paused, true
		}
		seen := slices.ContainsFunc(f.holds, func(h blocked) bool { return h.who == m.ID && h.why == why })
		if stands && !seen {
			f.begins(m.ID, why, f.w.Begin)
		}
	}
}
