package trace

import (
	"math"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// blocked is a time in which a member could not go on.
type blocked struct {
	who      raft.ID
	why      Delay
	from, to clock.Time
}

// forever is the end of a hold that has none yet.
const forever = clock.Time(math.MaxInt64)

// keepBusy notes what keeps members from their work: a disk that writes, a pause, a crash.
func (f *finder) keepBusy(e *event.Event) {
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

// changed notes that a command stopped a member, or let it go on.
func (f *finder) changed(id raft.ID, how fault.Kind, at clock.Time) {
	switch how {
	case fault.Paused:
		f.begins(id, Paused, at)
	case fault.Resumed:
		f.ends(id, Paused, at)
	case fault.Killed, fault.PowerLost:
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

// ends closes the newest hold of a member, or one that began before the request.
func (f *finder) ends(id raft.ID, why Delay, at clock.Time) {
	for i := len(f.holds) - 1; i >= 0; i-- {
		if h := &f.holds[i]; h.who == id && h.why == why && h.to == forever {
			h.to = at
			return
		}
	}
	f.holds = append(f.holds, blocked{id, why, f.w.Begin, at})
}

// held says which of some reasons kept a member from its work for most of a time, if one did.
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

// until says whether a member was held to the very end of a wait. If the member was free before the end, it waited for
// another one: a new leader sends a member nothing more until it has answered once.
func (f *finder) until(id raft.ID, why Delay, end clock.Time) bool {
	return slices.ContainsFunc(f.holds, func(h blocked) bool {
		return h.who == id && h.why == why && h.from < end && h.to >= end-clock.Millisecond
	})
}

// stillHeld notes the members that are down or paused now and were so before the request.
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
