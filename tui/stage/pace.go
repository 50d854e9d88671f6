package stage

import (
	"math"
	"slices"
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// Pacer lets what matters take as long as its sentence takes to read, and cuts waiting short.
type Pacer struct {
	moment explain.Situation // that is on the screen
	since  time.Duration     // for how long
	waited time.Duration     // for how long a write has waited while moments of its kind were told
	read   time.Duration     // how long its sentence takes
	race   float64           // pace of the race that goes on
}

// Rate is how much virtual time, in microseconds, passes in a second of the viewer's, while a moment is told in a text.
// wall is how long ago it was asked before.
func (f *Pacer) Rate(v *state.View, m explain.Situation, text string, wall time.Duration) float64 {
	m.N = 0
	if m.Kind != f.moment.Kind {
		f.waited = 0
	}
	if m != f.moment {
		f.moment, f.since, f.race = m, 0, 0
	}
	f.since += wall
	hop := float64(v.Config.Timing.LinkMax)
	f.read = i18n.ReadingTime(text)
	read := f.read.Seconds()
	switch {
	case m.Event != 0:
		return 2 * hop / read // it is told for two flights: see package explain
	case m.Kind == explain.PreVote, m.Kind == explain.Campaign, m.Kind == explain.SplitVote:
		return 0.55 * hop
	case m.Kind == explain.WriteRequested, m.Kind == explain.Replicating, m.Kind == explain.PriorTermEntry, m.Kind == explain.ReadIndexPending,
		m.Kind == explain.SnapshotSending:
		return 0.85 * hop
	case m.Kind == explain.NoLeader, m.Kind == explain.SilentLeader:
		if f.race == 0 {
			f.race = max(hop, float64(explain.FirstTimeout(v))/raceSeconds)
		}
		return f.race
	case m.Kind == explain.ClientPaused:
		_, ttl := explain.RunsOut(v)
		return max(hop, float64(clock.Time(ttl)*clock.Second)/raceSeconds)
	}
	beat := float64(v.Config.Timing.Tick) * float64(v.Config.Timing.Heartbeat)
	if f.since.Seconds() < read || m.Kind == explain.Leading || m.Kind == explain.TwoLockHolders || m.Kind == explain.Deadlock {
		return beat / beatSeconds
	}
	return max(beat/beatSeconds, float64(waits(v))/raceSeconds)
}

// Hurry is a rate for a user who waits for the answer to his own write. Once the sentence is read and no other comes,
// time goes faster and faster, and slows down where the client gives up, so that this is seen.
func (f *Pacer) Hurry(v *state.View, rate float64, wall time.Duration) float64 {
	left, pending := patience(v)
	if f.waited += wall; !pending || f.moment.Event != 0 {
		f.waited = 0
	}
	bored := (f.waited - f.read).Seconds()
	if bored <= 0 {
		return rate
	}
	return max(rate, min(rate*math.Exp2(min(bored/doubleSeconds, 32)), float64(left)/brakeSeconds))
}

// Since is for how long the same moment has been told.
func (f *Pacer) Since() time.Duration { return f.since }

const (
	raceSeconds = 4.0 // how long a race takes
	beatSeconds = 1.6 // from heartbeat to heartbeat

	doubleSeconds = 0.4 // until time that hurries goes twice as fast
	brakeSeconds  = 0.4 // that the rest of a wait takes at least
)

// waits is for how long nothing will happen that is worth a sentence: until a client gives up, at most.
func waits(v *state.View) clock.Time {
	if left, pending := patience(v); pending {
		return left
	}
	return v.Config.Timing.Request / 4
}

// patience is for how long the client of the oldest read or write without an answer still waits.
func patience(v *state.View) (left clock.Time, pending bool) {
	for _, o := range v.Ops {
		if o.State == api.OpPending && (o.IsGet() || !explain.ValueOf(o).IsZero()) {
			return max(v.Config.Timing.Tick, o.Called+v.Config.Timing.Request-v.At), true
		}
	}
	return 0, false
}

// StoryRate is the least Rate of a shot that began behind the event since, when nothing will be told for the time
// quiet. Its sentence is there from the beginning, so the picture has to follow soon: only timers are worth a wait.
func StoryRate(v *state.View, m explain.Situation, since uint64, quiet clock.Time) float64 {
	hop := float64(v.Config.Timing.LinkMax)
	switch {
	case m.Kind == explain.NoLeader, m.Kind == explain.SilentLeader, m.Kind == explain.ClientPaused:
		return 0
	case m.Event > since, busy(v):
		return 1.3 * hop
	}
	return max(8*hop, 4*float64(quiet)) // nothing is new since the shot before
}

// busy says whether more than heartbeats is on its way.
func busy(v *state.View) bool {
	return slices.ContainsFunc(v.InFlight, func(f transport.InFlight) bool {
		return !f.Held && f.Type != raft.MsgHeartbeat && f.Type != raft.MsgHeartbeatResp
	}) || slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		return o.State == api.OpPending && v.At-o.Called < 4*v.Config.Timing.LinkMax
	})
}
