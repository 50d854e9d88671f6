package explain

import (
	"math"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Silence is why a member does not hear another one that leads.
type Silence uint8

// The silences. The last ends by itself.
const (
	Heard          Silence = iota
	ProcessPaused          // its process is paused
	ClockStopped           // its clock stands still, so no heartbeat is ever due
	OneWayCut              // the link from it is cut, the one to it is not
	LinkCut                // the link is cut
	HeartbeatsLost         // the link loses its heartbeats
	HeartbeatsHeld         // the link holds them back
	DiskHangs              // it waits for its disk and does nothing else
	NumSilences
)

// never is a time that does not come.
const never = clock.Time(math.MaxInt64)

// mute is why nothing that a leader says from now on reaches another member. A disk that hangs is one reason as long as
// it does, and a lossy link as soon as a heartbeat is late.
func (g *Connectivity) mute(lead, to *state.MemberView) Silence {
	l := g.Link(lead.ID, to.ID)
	switch {
	case lead.Paused:
		return ProcessPaused
	case g.after(lead, g.View.At, 1) == never:
		return ClockStopped
	case l.Cut && !g.Link(to.ID, lead.ID).Cut:
		return OneWayCut
	case l.Cut:
		return LinkCut
	case l.Loss == 100, l.Loss > 0 && g.misses(to):
		return HeartbeatsLost
	case l.Holds(raft.MsgHeartbeat):
		return HeartbeatsHeld
	case lead.Disk.BusyUntil > g.View.At:
		return DiskHangs
	}
	return Heard
}

// Hears says whether a member that runs hears another one that leads.
func (g *Connectivity) Hears(m, lead *state.MemberView) bool {
	if !lead.IsLeader() || g.View.ClusterIDMismatch(lead, m) {
		return false
	}
	switch g.mute(lead, m) {
	case Heard:
		return true
	case ProcessPaused, LinkCut, OneWayCut:
		return false
	}
	return !g.misses(m) // nothing is missing yet
}

// misses says whether a member has heard no leader for longer than heartbeats are apart.
func (g *Connectivity) misses(m *state.MemberView) bool {
	t := g.timing()
	return m.Raft.Role != raft.Follower || m.Raft.Elapsed > t.Heartbeat+int(t.LinkMax/t.Tick)
}

// hears is when a member hears again what a leader says from now on, if everything stays as it is.
func (g *Connectivity) hears(m *state.MemberView) clock.Time {
	next, t := never, g.timing()
	for _, lead := range g.View.Members {
		if !g.leads(lead, m) {
			continue
		}
		says := never
		switch g.mute(lead, m) {
		case Heard:
			says = g.after(lead, g.View.At, t.Heartbeat-lead.Raft.HeartbeatElapsed)
		case DiskHangs:
			says = lead.Disk.BusyUntil
		}
		if says != never {
			next = min(next, says+g.Link(lead.ID, m.ID).Delay+t.LinkMax)
		}
	}
	return next
}

// leads says whether a member leads and another one would follow it.
func (g *Connectivity) leads(lead, m *state.MemberView) bool {
	return lead != m && lead.IsLeader() && lead.Raft.Term >= m.Raft.Term && !g.View.ClusterIDMismatch(lead, m) && !gone(m, lead)
}

// gone says whether a member takes nothing from another one any more, because it knows that the cluster removed it.
func gone(m, from *state.MemberView) bool { return slices.Contains(m.Removed, uint64(from.ID)) }

// wound returns when the last message that a leader has sent arrives and resets the timer once more; 0: there is none.
func (g *Connectivity) wound(m *state.MemberView) (last clock.Time) {
	says := func(x *transport.Message) bool {
		return x.To == m.ID && (x.Type == raft.MsgHeartbeat || x.Type == raft.MsgApp || x.Type == raft.MsgSnap) &&
			x.Term >= m.Raft.Term
	}
	if slices.ContainsFunc(m.Inbox, says) {
		last = g.View.At
	}
	for i := range g.View.InFlight {
		if f := &g.View.InFlight[i]; !f.Lost && !f.Held && says(f.Message) {
			last = max(last, f.DeliverAt)
		}
	}
	return last
}

// after is when the clock of a member will have ticked so many times after a moment.
func (g *Connectivity) after(m *state.MemberView, from clock.Time, ticks int) clock.Time {
	if ticks <= 0 {
		return from
	}
	tick := g.timing().Tick
	at, ok := m.Clock.When((m.Clock.At(from)/tick + clock.Time(ticks)) * tick)
	if !ok {
		return never
	}
	return at
}

// timing is how long things take.
func (g *Connectivity) timing() *config.Timing { return &g.View.Config.Timing }

// Silent is the leader that a majority of the voters does not hear, so that they can elect another one, and why.
func (g *Connectivity) Silent() (Situation, bool) {
	if g.Lead == nil {
		return Situation{}, false
	}
	why, deaf, others := Heard, Members{}, 0
	for _, m := range g.View.Members {
		if m == g.Lead || !g.Voter(m.ID) || !g.Runs(m.ID) {
			continue
		}
		others++
		if s := g.mute(g.Lead, m); s == ProcessPaused || s != Heard && g.misses(m) {
			deaf.add(m.ID)
			why = s
		}
	}
	if why == Heard || why == LinkCut || deaf.Len() < others && !g.decides(g.Conf, &deaf) {
		return Situation{}, false
	}
	return Situation{Kind: SilentLeader, Who: g.Lead.ID, Silence: why}, true
}
