package tui

import (
	"time"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/lessonpage"
	"etcdscope/tui/serving"
)

// openDoor lets real programs talk to the session, n1 at a port; 0 is the usual one.
func (m *Model) openDoor(port int) (err error) {
	if m.opt.Ports == nil || m.opt.Owner == nil {
		return &errdefs.CommandError{Reason: errdefs.NotServing}
	}
	if m.door != nil && port == 0 {
		return nil
	}
	m.closeDoor()
	offer := m.opt.Ports
	if m.withPorts() {
		offer = offer.ForLessons
	}
	m.door, err = serving.Open(offer, m.s, port, func() { m.opt.Owner.Do(func(*Model) {}) })
	return err
}

func (m *Model) closeDoor() {
	m.door.Close()
	m.door = nil
}

// orderDoor carries out the command serve.
func (m *Model) orderDoor(call *command.Call) {
	if call.Name == "off" {
		m.closeDoor()
		m.say(m.word("serve.closed"))
		return
	}
	if err := m.openDoor(call.N); err != nil {
		m.report(err)
		return
	}
	if m.screen.Home() {
		m.takeOver()
	}
	m.play.running, m.play.intro = true, false
	m.openText(m.word("serve.title"), m.door.Welcome(m.lang))
}

// admit lets the session hear what programs have asked.
func (m *Model) admit(now time.Time) {
	if m.door == nil {
		return
	}
	if m.withPorts() {
		m.admitToLesson(now)
		return
	}
	restored, err := m.door.Serve(m.s, now)
	m.report(err)
	if m.dirty = true; restored != 0 {
		m.settle()
		m.asked, m.play.running = nil, true
		m.say(m.word("serve.restored", "n", restored))
	}
}

// reserve is the time in which a request can be answered before the next turn: no system sleeps for microseconds.
const reserve = 2 * time.Millisecond

// admitWithin lets nearly all of a time pass before requests come in, and returns the rest.
func (m *Model) admitWithin(wall time.Duration, now time.Time) time.Duration {
	if m.door != nil && wall > reserve {
		m.advance(wall - reserve)
		wall = reserve
	}
	m.admit(now)
	return wall
}

// asksFirst keeps what changes what programs were told until the user has agreed, and says whether it does. One key may
// give several lines; the restore comes behind all that go back.
func (m *Model) asksFirst(call *command.Call, do func()) bool {
	if m.agreed || !m.door.Breaks(call) {
		return false
	}
	before := func() {}
	if a, asks := m.top().(*dialog.Ask); asks && a.Grants {
		before = a.Yes
		m.close()
	}
	text := serving.Question(m.lang, m.s, call, m.door.Connected())
	m.open(&dialog.Ask{Grants: true, Text: text, Yes: func() {
		before()
		m.agreed = true
		do()
		m.agreed = false
		m.admit(time.Now())
	}})
	return true
}

// drawBelow draws the rows that stand below every picture, and returns the room above.
func (m *Model) drawBelow(r frame.Rect) frame.Rect {
	if m.withPorts() && !m.wordless {
		if m.shell().Line == "" {
			m.door.Draw(m.f, r, &m.th, m.lang, true)
		}
		return lessonpage.DrawShell(m.f, r, m.lessonStyle())
	}
	return m.drawUnlike(m.door.Draw(m.f, r, &m.th, m.lang, m.flows()))
}
