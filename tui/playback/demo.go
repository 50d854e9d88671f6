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

// demo is the progress through the shots of a demo. Each caption is shown while its shot plays, and the shot's last
// frame is then held until the caption has been read.
type demo struct {
	shots   []lessons.SegmentView // empty if the playback has none
	current int
	elapsed time.Duration // wall time in the current shot
	holdEnd time.Duration // value of elapsed at which the next shot starts; 0 while the shot is still moving
}

// minHold is the shortest time for which the last frame of a shot is held, because the viewer was reading before.
const minHold = 1200 * time.Millisecond

// Narrate divides the playback that has just started into shots, of which there must be at least one.
func (p *Player) Narrate(shots []lessons.SegmentView) { p.startShot(shots, 0) }

func (p *Player) startShot(shots []lessons.SegmentView, i int) {
	p.demo, p.end, p.elapsed = demo{shots: shots, current: i}, shots[i].EndTime, 0
}

// advanceDemo is Advance for a demo. With reduced motion it shows only the last frame of each shot.
func (p *Player) advanceDemo(v *Viewer, wall time.Duration) (done bool, err error) {
	d := &p.demo
	d.elapsed += wall
	switch shot := &d.shots[d.current]; {
	case d.holdEnd == 0 && (v.ReducedMotion || p.move(v, wall)):
		err = p.clone.Seek(shot.To) // by event, because the next shot starts at the same virtual time
		p.now, d.holdEnd = p.end, max(d.elapsed, i18n.ReadingTime(shot.Text.In(v.Lang)))+minHold
	case d.holdEnd == 0 || d.elapsed < d.holdEnd:
	case d.current+1 < len(d.shots):
		p.startShot(d.shots, d.current+1)
	default:
		done = true
	}
	return done, err
}

// Shot returns the current shot and its number, from 1. The number is 0 if the playback has no shots.
func (p *Player) Shot() (int, lessons.SegmentView) {
	if d := &p.demo; len(d.shots) > 0 {
		return d.current + 1, d.shots[d.current]
	}
	return 0, lessons.SegmentView{}
}

// Holding reports whether the last frame of a shot is being held.
func (p *Player) Holding() bool { return p.demo.holdEnd > 0 }

// shotRate returns the minimum rate for a shot that started after the event since, given the time until the next key
// event. The caption is visible from the start, so the picture must follow soon. Only timers are worth waiting for.
func shotRate(v *state.View, s explain.Situation, since uint64, idle clock.Time) float64 {
	hop := float64(v.Config.Timing.LinkMax)
	switch {
	case s.Kind == explain.NoLeader, s.Kind == explain.SilentLeader, s.Kind == explain.ClientPaused:
		return 0
	case s.Event > since, busy(v):
		return 1.3 * hop
	}
	return max(8*hop, 4*float64(idle)) // nothing has happened since the previous shot
}

// busy reports whether anything but heartbeats is in flight.
func busy(v *state.View) bool {
	return slices.ContainsFunc(v.InFlight, func(f transport.InFlight) bool {
		return !f.Held && f.Type != raft.MsgHeartbeat && f.Type != raft.MsgHeartbeatResp
	}) || slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		return o.State == api.OpPending && v.At-o.Called < 4*v.Config.Timing.LinkMax
	})
}
