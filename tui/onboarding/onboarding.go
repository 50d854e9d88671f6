// Package onboarding implements the guided tour that a new user sees first, in which the leader crashes, the network is
// partitioned and two writes conflict. The tour drives the application through a run with a fixed seed, one step and
// one key at a time, and reveals each layer of the stack when a write reaches it. The tour only issues commands; their
// effects come from the real simulation.
//
// The script is in steps.go.
package onboarding

import (
	"strings"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui"
	"etcdscope/tui/settings"
)

// tour drives an App through the steps.
type tour struct {
	app      *tui.App
	sessions session.Options
	driver   tui.Driver

	current    int           // index into steps
	elapsed    time.Duration // wall time in the current step
	settled    time.Duration // wall time since the step's condition became true
	rate       float64       // microseconds of virtual time per second
	blink      time.Duration // remaining time for which the offered key blinks
	prediction raft.ID

	trail     []position // the position of every frame, for rewinding
	rewinding bool
	replayed  bool // whether the tour has been played to its end before
}

type position struct {
	event uint64
	step  int
}

// cluster is the configuration of the onboarding's cluster, with all safety rules enabled. As in etcd, the election
// timeout is ten to twenty heartbeats, which is long enough to see two leaders before the old one steps down. With this
// seed, n5, n4 and n3 become leader in that order, no matter when the user presses the keys.
var cluster = config.Config{Seed: 1384, Nodes: 5, Timing: config.Timing{ElectionMin: 50, ElectionMax: 100}}

// startTime is the virtual time at which the onboarding begins, shortly after n5 is elected.
const startTime = 700 * clock.Millisecond

// Start opens a new session in app and starts the onboarding.
func Start(app *tui.App, o session.Options) error { return (&tour{app: app, sessions: o}).start() }

func (t *tour) start() error {
	s, err := session.New(cluster, t.sessions)
	if err != nil {
		return err
	}
	t.app.Open(s, i18n.Text("onboarding.title").In(t.lang()))
	t.driver = tui.Driver{
		Decorate: t.decorate, KeyBar: t.drawKeyBar, Choices: t.choices, Key: t.key, Advance: t.advance, Busy: true,
	}
	t.app.SetDriver(&t.driver)
	_, err = s.RunTo(startTime, 0)
	return err
}

func (t *tour) lang() i18n.Lang {
	_, l := t.app.Appearance()
	return l
}

func (t *tour) step() *step { return &steps[t.current] }

func (t *tour) markSeen() { t.app.SaveSetting(func(s *settings.Settings) { s.OnboardingSeen = true }) }

// exit switches to free play with the same cluster.
func (t *tour) exit() {
	t.markSeen()
	t.app.SetDriver(nil)
	t.app.Run()
}

// finish is called after each key or frame with the resulting error, if any. An error ends the tour and is shown to the
// user. finish also tells the application whether the tour needs further frames.
func (t *tour) finish(err error) {
	if err != nil {
		t.exit()
		t.app.ShowError(err)
	}
	s := t.step()
	t.driver.Busy = t.rewinding || t.blink > 0 || s.key == "" || t.elapsed < bandTime || !s.done(t.app.Session().View())
}

// advance moves the tour forward by the given wall time. It does nothing while a dialog is open.
func (t *tour) advance(wall time.Duration) {
	if _, covered := t.app.ModalState(); covered {
		return
	}
	t.elapsed += wall
	t.blink = max(0, t.blink-wall)
	if t.rewinding {
		t.finish(t.rewind())
	} else {
		t.finish(t.play(wall))
	}
}

func (t *tour) play(wall time.Duration) error {
	step, s := t.step(), t.app.Session()
	if err := t.run(wall); err != nil {
		return err
	}
	if n := len(t.trail); n == 0 || t.trail[n-1].event != s.Pos() {
		t.trail = append(t.trail, position{s.Pos(), t.current})
	}
	if !step.done(s.View()) {
		return nil
	}
	t.settled += wall
	text, _ := t.narrate(t.lang())
	if step.key == "" && t.elapsed >= i18n.ReadingTime(text.Text) && t.settled >= step.hold {
		return t.next()
	}
	return nil
}

// run advances the simulation by the virtual time that corresponds to wall. It runs one event at a time, so that it can
// stop as soon as the current step's condition holds.
func (t *tour) run(wall time.Duration) (err error) {
	step, s := t.step(), t.app.Session()
	if t.rate == 0 {
		t.rate = step.rate * 1000
		if step.countdown > 0 {
			t.rate = float64(explain.FirstTimeout(s.View())) / step.countdown
		}
	}
	target := s.Now() + clock.Time(t.rate*wall.Seconds())
	for more := true; more && err == nil && (step.keepsRunning || !step.done(s.View())); {
		more, err = s.RunToEvent(s.Pos()+1, target, 0)
	}
	return err
}

// next enters the next step.
func (t *tour) next() error {
	if t.current == 0 {
		t.markSeen()
	}
	t.current++
	t.elapsed, t.settled, t.rate = 0, 0, 0
	_, err := t.app.Session().Exec(t.step().setup)
	return err
}

// rewindFrames controls the speed of rewinding: each frame goes back by 1/rewindFrames of the remaining positions.
const rewindFrames = 120

// rewind goes back by one frame. At the beginning the tour restarts, so that the user can make another prediction.
func (t *tour) rewind() error {
	n := len(t.trail)
	if n == 0 {
		*t = tour{app: t.app, sessions: t.sessions, replayed: true}
		return t.start()
	}
	i := max(0, n-n/rewindFrames-1)
	to := t.trail[i]
	t.current, t.trail = to.step, t.trail[:i]
	return t.app.Session().Seek(to.event)
}

func (t *tour) atEnd() bool { return t.current == len(steps)-1 }

// offersMenu reports whether pressing enter currently opens the main menu.
func (t *tour) offersMenu() bool { return !t.rewinding && (t.atEnd() || t.current == 0 && t.replayed) }

// key handles a key press and reports whether it consumed the key. A key that the current step does not accept makes
// the name of the expected key blink.
func (t *tour) key(key string) bool {
	var err error
	step := t.step()
	_, covered := t.app.ModalState()
	switch {
	case covered, key == "L", key == "q", t.atEnd() && (key == "tab" || key == "shift+tab"):
		return false
	case key == "esc":
		t.exit()
	case t.rewinding:
	case t.offersMenu() && key == "enter":
		t.app.SetDriver(nil)
		err = t.app.ShowHome()
	case t.atEnd() && strings.EqualFold(key, step.key):
		t.rewinding = true
	case step.key == "":
		if key == "enter" || key == "space" || key == "n" { // the user has read the sentence
			t.elapsed += time.Minute
		}
	case step.predicts && key == "enter":
		t.prediction, err = 2, t.next()
	case step.predicts && len(key) == 1 && key >= "1" && key <= "4":
		t.prediction, err = raft.ID(key[0]-'0'), t.next()
	case strings.EqualFold(key, step.key), key == "enter":
		err = t.act()
	default:
		t.blink = 900 * time.Millisecond
	}
	t.finish(err)
	return true
}

// act issues the current step's command and enters the next step. It first runs the simulation until the step's
// condition holds, because later steps expect particular log indexes, which an early key press would otherwise change.
func (t *tour) act() error {
	if err := t.run(time.Minute); err != nil {
		return err
	}
	if _, err := t.app.Session().Exec(t.step().command); err != nil {
		return err
	}
	return t.next()
}
