package tui

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/layout"
	"etcdscope/tui/link"
	"etcdscope/tui/settings"
	"etcdscope/tui/theme"
)

func (m *Model) toggleRun() {
	m.play.running = !m.play.running
	m.play.intro = false
	if !m.play.running {
		m.play.until = nil
	}
}

func (m *Model) faster() { m.setPace(m.play.pace + 1) }

func (m *Model) slower() { m.setPace(m.play.pace - 1) }

func (m *Model) normalSpeed() { m.setPace(0) }

func (m *Model) setPace(pace int) {
	m.play.intro = false
	m.play.pace = max(slowest, min(pace, fastest))
	m.say(m.word("notice.speed") + m.play.speed())
}

// nextDetail cycles through the levels of detail.
func (m *Model) nextDetail() {
	next := m.s.Detail() + 1
	if next > event.LevelSummary {
		next = event.LevelBytes
	}
	m.s.SetDetail(next)
	m.say(m.word("notice.detail") + m.word("detail."+next.String()))
}

func (m *Model) healAll() {
	from := m.s.Pos()
	m.command("heal")
	var down, paused []string
	for _, v := range m.s.View().Members {
		switch name := i18n.Member(v.ID); {
		case m.s.View().IsRemoved(v.ID):
		case m.s.View().AwaitsRestart(v):
			down = append(down, name)
		case v.Up && v.Paused:
			paused = append(paused, name)
		}
	}
	if len(paused) > 0 {
		m.command("resume " + strings.Join(paused, " "))
	}
	if len(down) > 0 {
		m.command("restart " + strings.Join(down, " "))
	}
	m.together(from)
}

// nextMessage chooses the next message in flight, in order of arrival on the list.
func (m *Model) nextMessage() {
	flights := m.s.View().InFlight
	i := slices.IndexFunc(flights, func(f transport.InFlight) bool { return f.ID > m.message })
	m.chooseMessage(flights[max(i, 0)].ID)
}

// chooseMessage chooses a message in flight and says which one it is.
func (m *Model) chooseMessage(id uint64) {
	m.message = id
	if f := m.flight(id); f != nil {
		what := i18n.Message(m.lang, f.Message)
		m.say(fmt.Sprintf("#%d %s %c %s", f.ID, what, m.th.Glyph.Request, i18n.Member(f.To)))
	}
}

// flight is a message in flight, or nil.
func (m *Model) flight(id uint64) *transport.InFlight {
	flights := m.s.View().InFlight
	for i := range flights {
		if flights[i].ID == id {
			return &flights[i]
		}
	}
	return nil
}

// release lets the chosen message go if it is held, and otherwise everything that is held.
func (m *Model) release() {
	if f := m.flight(m.message); f != nil && f.Held {
		m.command(m.fill("release {message}"))
		return
	}
	m.command("release")
}

func (m *Model) markBefore() { m.jump(-1) }

func (m *Model) markAfter() { m.jump(1) }

// jump goes to the nearest marker before or after the present moment.
func (m *Model) jump(direction int) {
	pos := m.s.Pos()
	var best *session.Mark
	marks := m.s.Marks()
	for i := range marks {
		if marks[i].Event < pos && direction < 0 || marks[i].Event > pos && direction > 0 && best == nil {
			best = &marks[i]
		}
	}
	if best == nil {
		m.warn(m.word("notice.no-marker"))
		return
	}
	m.command(fmt.Sprintf("goto @%d", best.Event))
}

func (m *Model) branchBefore() { m.cycleBranch(-1) }

func (m *Model) branchAfter() { m.cycleBranch(1) }

func (m *Model) cycleBranch(by int) {
	branches := m.s.Branches()
	at := slices.IndexFunc(branches, func(b session.Branch) bool { return b.Current })
	if len(branches) < 2 {
		m.warn(m.word("notice.one-branch"))
		return
	}
	m.command("branch " + branches[(at+by+len(branches))%len(branches)].Name)
}

func (m *Model) copyShare() {
	code, err := m.s.ShareCode()
	if err != nil {
		m.report(err)
		return
	}
	line := link.To(m.opt.Page, code)
	if m.opt.Page != "" {
		m.openText(m.word("notice.link"), m.word("notice.link-copied")+"\n\n"+line)
	} else {
		m.openText(m.word("notice.share-code"), line+"\n\n"+m.word("notice.share-code-copied"))
	}
	m.copied = line
}

func (m *Model) toggleZoom() { m.screen.ToggleZoom() }

func (m *Model) nextPane() { m.screen.CycleFocus(1) }

func (m *Model) previousPane() { m.screen.CycleFocus(-1) }

// toggleLanguage changes the language, for the next start too.
func (m *Model) toggleLanguage() {
	next := m.lang.Next()
	if why := theme.NoChinese(m.opt.Env, m.opt.ASCII); why != "" && next == i18n.Chinese {
		m.warn(why)
		return
	}
	m.lang = next
	m.dialogs.Translate()
	m.Remember(func(s *settings.Settings) { s.Lang = new(m.lang) })
}

// escape lets go of the nearest thing: a message, a member, a zoom, and at last the session.
func (m *Model) escape() {
	switch {
	case m.screen.OverRequests():
		m.screen.Overlay(layout.PaneRequests)
	case m.screen.OverStage():
		m.screen.Lift()
	case m.message != 0:
		m.message = 0
	case m.selected != raft.None:
		m.selected = raft.None
	case m.screen.Zoomed():
		m.screen.Lift()
	case m.guide != nil && m.guide.Home != nil:
		m.guide.Home()
		return
	case m.away():
		m.command(fmt.Sprintf("goto @%d", m.s.End()))
		m.play.running = m.door.Connected() // programs have waited for that
		return
	case m.eased: // a second esc was meant for what is closed already
		m.eased = false
		m.say(m.word("notice.esc-opens-menu"))
		if m.twins() {
			m.say(m.word("notice.esc-ends-twin"))
		}
		return
	case m.twins():
		m.leaveTwin()
		return
	default:
		m.openMenu()
		return
	}
	m.eased = true
}

// away says whether the present is in the past, and esc leads back to where the recording ends.
func (m *Model) away() bool {
	return m.s.Pos() < m.s.End() && m.lesson == nil && m.guide == nil && (!m.twins() || m.door != nil)
}

// suspend says why the program stays: where there is a shell to go back to, the terminal has taken the key.
func (m *Model) suspend() { m.say(m.word("notice.no-shell")) }

func (m *Model) quit() {
	if !slices.ContainsFunc(m.dialogs, dialog.Asks) && !m.screen.Home() && m.lesson == nil && m.s.Unsaved() {
		m.prompt.Open = false
		m.open(&dialog.Ask{Text: m.word("notice.quit-unsaved"), Yes: m.End})
		return
	}
	m.End()
}

// Why a key does nothing now.

func (m *Model) noFlights() string {
	if len(m.s.View().InFlight) == 0 {
		return m.word("notice.no-message")
	}
	return ""
}

func (m *Model) noMessage() string {
	if m.message == 0 {
		return m.word("notice.choose-message")
	}
	if m.flight(m.message) == nil {
		m.message = 0
		return m.word("notice.message-gone")
	}
	return ""
}

func (m *Model) nothingHeld() string {
	v := m.s.View()
	held := slices.ContainsFunc(v.InFlight, func(f transport.InFlight) bool { return f.Held })
	for _, a := range v.Members {
		for _, b := range v.Members {
			held = held || a.ID != b.ID && v.Links.At(a.ID, b.ID).Hold
		}
	}
	if !held {
		return m.word("notice.nothing-held")
	}
	return ""
}
