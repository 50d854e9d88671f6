package tui

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/tui/frame"
	"etcdscope/tui/stage"
	"etcdscope/tui/twin"
)

// besideRun is the second run on the screen, which has one difference.
type besideRun struct {
	twin    *twin.Twin // nil: there is none
	stage   stage.Stage
	seen    stage.Input
	pair    stage.Pair
	pacer   stage.Pacer
	versus  explain.Comparison
	refused *control.Command // the newest that it refused, once that was told
	turned  bool             // the panes show the run that was not in front on the stage
}

// orderTwin carries out the command twin.
func (m *Model) orderTwin(call *command.Call) {
	if call.Other == nil && call.Name == "" {
		m.openText(call.Text, manual.Explain(m.lang, call.Spec.Name))
		return
	}
	next, err := twin.Order(m.other.twin, m.s, call)
	if err != nil {
		m.other.twin = next
		m.report(err)
		return
	}
	m.putBeside(next)
}

// putBeside shows a twin beside the session; nil is none.
func (m *Model) putBeside(t *twin.Twin) {
	if m.other.twin != t {
		m.other = besideRun{twin: t}
	}
	m.dirty = true
	if t == nil {
		m.say(m.word("notice.one-run"))
		return
	}
	m.endFilm()
	if m.screen.Home() {
		m.takeOver()
	}
	m.screen.ShowStage()
	m.notice = notice{}
	m.follow()
}

// endTwin frees the run beside this one, if there is one.
func (m *Model) endTwin() error {
	t := m.other.twin
	m.other = besideRun{}
	if t == nil {
		return nil
	}
	return t.Close()
}

// leaveTwin is endTwin for the user's key.
func (m *Model) leaveTwin() {
	m.report(m.endTwin())
	m.putBeside(nil)
}

// swapTwin makes the other run the large one.
func (m *Model) swapTwin() {
	m.other.pair.Front = 1 - m.other.pair.Front
}

// twins says whether two runs are on the stage.
func (m *Model) twins() bool { return m.other.twin != nil && m.onStage() }

// narrowTwins says whether only one of them has room.
func (m *Model) narrowTwins() bool { return m.w < stage.PairW }

// follow brings the twin to where the learner is. When one of the two has lost something, time stops, and it is the one
// in front.
func (m *Model) follow() {
	o := &m.other
	if o.twin == nil {
		return
	}
	if err := o.twin.Follow(); err != nil {
		m.play.running = false
		m.report(errors.Join(err, m.endTwin()))
		return
	}
	if c, err := o.twin.Refused(); err != nil && c != o.refused {
		o.refused = c
		m.warn(i18n.RejectedOnSide(m.lang, c.Text, true) + i18n.Error(m.lang, err))
	}
	lost := o.versus.Lost
	if o.versus = o.twin.Compare(); o.versus.Lost.Kind != explain.Nothing && lost.Kind == explain.Nothing {
		m.play.running, o.pair.Front, o.turned = false, 0, false
		if o.versus.InRight {
			o.pair.Front = 1
		}
	}
}

// facing is the run that keys and panes are about: of two the one that alone is in sight.
func (m *Model) facing() *session.Session {
	if o := &m.other; o.twin != nil && o.pair.Front == 1 && (m.narrowTwins() || !m.onStage()) {
		return o.twin.Right()
	}
	return m.s
}

// asksRight says whether a question is about the right run: it alone is in sight, or it alone broke something.
func (m *Model) asksRight() bool {
	if m.twins() && !m.narrowTwins() {
		p := &m.other.pair
		return p.Broken[1] && !p.Broken[0]
	}
	return m.facing() != m.s
}

// askedRun is the run that a question is about.
func (m *Model) askedRun() *session.Session {
	if m.asksRight() {
		return m.other.twin.Right()
	}
	return m.s
}

// asLeft is a command of a pane as the left run can carry it out: an event of the right one is a moment there.
func (m *Model) asLeft(line string) string {
	at, found := strings.CutPrefix(line, "goto @")
	id, err := strconv.ParseUint(at, 10, 64)
	s := m.facing()
	if !found || err != nil || s == m.s {
		return line
	}
	if e := s.Event(id); e != nil {
		return fmt.Sprintf("goto %dus", e.At/clock.Microsecond)
	}
	return "goto start"
}

// sideNames are what the two runs do not have in common.
func (m *Model) sideNames() [2]string {
	d := m.other.twin.Difference()
	return i18n.Sides(m.lang, d.Change, d.Orders(), m.s.View().Config, m.other.twin.Right().View().Config)
}

// rightInput is what the right stage shows while the left one shows a scene.
func (m *Model) rightInput(left *stage.Input) *stage.Input {
	o := &m.other
	s, d := o.twin.Right(), &o.seen
	v := s.View()
	*d = stage.Input{
		Instant: explain.Instant{
			View: v, Now: max(m.play.shown, v.At), Pos: s.Pos(), Event: s.Event, Paused: !m.moves(), Violation: o.twin.Broke(true),
		},
		Theme: left.Theme, Lang: left.Lang, Selected: m.selected, Quiet: left.Quiet,
	}
	if a, asked := m.top().(*explanation); asked && a.right {
		a.cue(m, d)
	}
	return d
}

// drawTwins draws both runs.
func (m *Model) drawTwins(r frame.Rect) {
	o, l := &m.other, m.lang
	left := m.stageInput()
	left.Violation = o.twin.Broke(false)
	right := m.rightInput(left)
	c := &o.versus
	o.pair.Names = m.sideNames()
	o.pair.Text, o.pair.Parted, o.pair.Lost = i18n.Divergence(l, c), c.Divergence.Kind != explain.Nothing, ""
	if c.Lost.Kind != explain.Nothing {
		o.pair.Lost = i18n.LostOnSide(l, &c.Lost, c.InRight)
	}
	if o.pair.Says = ""; m.guide != nil { // about both
		o.pair.Says = m.guide.Text
		if left.Cue != nil {
			left.Cue.Words.Text = ""
		}
	}
	o.pair.Broken = [2]bool{o.twin.Broke(false).Name != "", o.twin.Broke(true).Name != ""}
	o.pair.Draw(m.f, r, [2]*stage.Stage{&m.stage, &o.stage}, [2]*stage.Input{left, right})
}

// slowerOfBoth is the pace at which both runs can be followed.
func (m *Model) slowerOfBoth(pace float64, wall time.Duration) float64 {
	o := &m.other
	if o.twin == nil {
		return pace
	}
	moment := o.stage.Moment()
	text := i18n.Situation(m.lang, &moment).Text
	return min(pace, o.pacer.Rate(o.twin.Right().View(), moment, text, wall))
}
