package playback

import (
	"math"
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// Pacer chooses a rate of virtual time that is slow enough to follow the current situation. The zero value is ready to
// use.
type Pacer struct {
	situation    explain.Situation
	shown        time.Duration // how long the situation has been shown
	reading      time.Duration // reading time of the situation's banner text
	waited       time.Duration // how long a request has been pending during situations of this kind
	electionRate float64       // rate of the current countdown to an election, or 0
}

// Durations in seconds of wall time.
const (
	countdownSeconds = 4.0 // duration of a countdown, such as an election timeout
	heartbeatSeconds = 1.6 // interval between two heartbeats
	doublingSeconds  = 0.4 // interval after which Accelerate doubles the rate
	brakingSeconds   = 0.4 // Accelerate plays the time left until a request times out in no less than this
)

// samplesPerSecond is the number of state.Activity samples that pass in a second under a workload or chaos.
const samplesPerSecond = 3

// Rate returns the rate for the situation s. wall is the time since the previous call.
func (p *Pacer) Rate(v *state.View, s explain.Situation, lang i18n.Lang, wall time.Duration) float64 {
	p.reading = i18n.ReadingTime(i18n.Situation(lang, &s).Text)
	s.N = 0 // a change in the count alone is not a new situation
	if s.Kind != p.situation.Kind {
		p.waited = 0
	}
	if s != p.situation {
		p.situation, p.shown, p.electionRate = s, 0, 0
	}
	p.shown += wall
	if v.Workload != "" || v.Chaos != "" { // the charts matter more than any one message, and need an even pace
		return float64(v.Activity.Interval) * samplesPerSecond
	}
	hop := float64(v.Config.Timing.LinkMax)
	if s.Event != 0 {
		// Package explain reports an event as current for the duration of two network hops.
		return 2 * hop / p.reading.Seconds()
	}
	heartbeat := float64(v.Config.Timing.Tick) * float64(v.Config.Timing.Heartbeat) / heartbeatSeconds
	switch s.Kind {
	case explain.PreVote, explain.Campaign, explain.SplitVote:
		return 0.55 * hop
	case explain.WriteRequested, explain.Replicating, explain.PriorTermEntry, explain.ReadIndexPending,
		explain.SnapshotSending:
		return 0.85 * hop
	case explain.NoLeader, explain.SilentLeader:
		if p.electionRate == 0 {
			p.electionRate = max(hop, float64(explain.FirstTimeout(v))/countdownSeconds)
		}
		return p.electionRate
	case explain.ClientPaused:
		_, ttl := explain.ExpiringLease(v)
		return max(hop, float64(clock.Time(ttl)*clock.Second)/countdownSeconds)
	case explain.Leading, explain.TwoLockHolders, explain.Deadlock:
		return heartbeat
	}
	if p.shown < p.reading {
		return heartbeat
	}
	wait, pending := timeToDeadline(v)
	if !pending {
		wait = v.Config.Timing.Request / 4
	}
	return max(heartbeat, float64(wait)/countdownSeconds)
}

// Accelerate returns an increased rate while the user waits for a response. After the banner's reading time, the rate
// grows exponentially. It drops again just before the request times out, so that the timeout is visible.
func (p *Pacer) Accelerate(v *state.View, rate float64, wall time.Duration) float64 {
	left, pending := timeToDeadline(v)
	if p.waited += wall; !pending || p.situation.Event != 0 || v.Workload != "" {
		p.waited = 0
	}
	overdue := (p.waited - p.reading).Seconds()
	if overdue <= 0 {
		return rate
	}
	return max(rate, min(rate*math.Exp2(min(overdue/doublingSeconds, 32)), float64(left)/brakingSeconds))
}

// timeToDeadline returns the time until the oldest pending read or write times out.
func timeToDeadline(v *state.View) (left clock.Time, pending bool) {
	for _, o := range v.Ops {
		if o.State == api.OpPending && (o.IsGet() || !explain.ValueOf(o).IsZero()) {
			return max(v.Config.Timing.Tick, o.CallTime+v.Config.Timing.Request-v.At), true
		}
	}
	return 0, false
}
