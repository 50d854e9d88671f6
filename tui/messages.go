package tui

import (
	"fmt"
	"slices"

	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/view"
)

// messages implements the keys that act on messages in flight. The methods used as binding.disabled return the reason
// why a key is disabled, or "".
type messages struct {
	*runs
	display *display
	exec    *executor
}

// selectNext selects the next message in flight and describes it in a notice.
func (m *messages) selectNext() {
	flights := m.session.View().InFlight
	next := slices.IndexFunc(flights, func(f transport.InFlight) bool { return f.ID > m.display.selection.Message })
	f := &flights[max(next, 0)]
	m.display.selection = view.Selection{Kind: view.Message, Message: f.ID, Event: f.SendEvent}
	summary := i18n.Message(m.look.lang, f.Message)
	m.notices.info(fmt.Sprintf("#%d %s %c %s", f.ID, summary, m.look.theme.Glyph.Request, i18n.Member(f.To)))
}

// release releases the selected message if it is held, and otherwise all held messages and links.
func (m *messages) release() {
	if f := m.display.message(); f != nil && f.Held {
		m.exec.run(fmt.Sprintf("release #%d", f.ID))
		return
	}
	m.exec.run("release")
}

func (m *messages) noneInFlight() string {
	if len(m.session.View().InFlight) == 0 {
		return m.look.t("notice.no-message")
	}
	return ""
}

func (m *messages) noneSelected() string {
	switch d := m.display; {
	case d.selection.Kind != view.Message:
		return m.look.t("notice.choose-message")
	case d.message() == nil:
		return m.look.t("notice.message-gone")
	}
	return ""
}

func (m *messages) noneHeld() string {
	v := m.session.View()
	held := slices.ContainsFunc(v.InFlight, func(f transport.InFlight) bool { return f.Held })
	for _, from := range v.Members {
		for _, to := range v.Members {
			held = held || from.ID != to.ID && v.Links.At(from.ID, to.ID).Hold
		}
	}
	if !held {
		return m.look.t("notice.nothing-held")
	}
	return ""
}
