package tui

import (
	"slices"
	"strconv"

	"etcdscope/cluster/state"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/layout"
	"etcdscope/tui/screentext"
)

// stageKeys are the keys that the stage offers, by name, what a newcomer wants first in front.
var stageKeys = []string{
	"continue", "take-over", "answer", "undo", "hint", "show-me", "replay-step", "swap-twin", "end-twin", "poweroff",
	"crash", "put", "partition", "heal", "select", "why", "follow", "requests", "next", "previous", "view", "run",
	"glossary", "help",
}

// readingKeys are the stage keys that help in a lesson.
var readingKeys = []string{
	"continue", "take-over", "answer", "undo", "hint", "show-me", "why", "follow", "glossary", "help",
}

// sparedKeys give way where the row is short, the first one first: they do what others do, or can wait.
var sparedKeys = []string{"run", "view", "help", "previous", "glossary", "select", "partition", "next"}

// drawBar draws the keys that do something now, each with what it does. A dialog says itself which keys it has.
func (m *Model) drawBar(r frame.Rect) {
	if m.opt.Buttons {
		return
	}
	switch d := m.top().(type) {
	case nil:
	case *explanation:
		screentext.DrawOffers(m.f, r, &m.th, screentext.Spare(d.offers(m), r.W, "g", "W", "w"), barKeys)
		return
	case *dialog.List:
		screentext.DrawKeys(m.f, r.Inset(1, 0), m.th.Faint, m.word("screen.menu-line"))
		return
	default:
		return
	}
	switch {
	case m.watching():
		m.f.TextIn(r, frame.Left, m.th.Faint, m.word("screen.film-line"))
		screentext.Presses(m.f, r, "enter")
	case m.onStage():
		screentext.DrawOffers(m.f, r, &m.th, screentext.Spare(m.offers(), r.W, sparedKeys...), len(stageKeys))
	default:
		screentext.DrawOffers(m.f, r, &m.th, m.paneOffers(), barKeys)
	}
}

// offers are the keys of the stage for which there is a reason now.
func (m *Model) offers() (keys []screentext.Offer) {
	for _, name := range stageKeys {
		k := keyNamed(name)
		if k.barred(m) || k.why(m) != "" || name == "run" && !m.moves() && !m.wordless && !m.opt.Buttons {
			continue
		}
		if (m.reading() || m.withPorts() && name != "replay-step") && !slices.Contains(readingKeys, name) ||
			name == "undo" && !m.chose() {
			continue
		}
		whole := m.whole()
		if name == "heal" && whole || name == "partition" && !whole { // one of them is what the moment calls for
			continue
		}
		if name == "crash" && m.forgetful() != nil { // it loses nothing, and the power cut needs the room
			continue
		}
		keys = append(keys, m.offer(k))
	}
	return keys
}

func (m *Model) offer(k *Key) screentext.Offer {
	o := screentext.Offer{Name: k.Name, Sign: m.span(k), Text: m.fill(m.text(k.short)), Off: k.why(m) != ""}
	if k.Name != "answer" && k.Name != "select" {
		o.Key = k.Keys[0]
	}
	return o
}

// barKeys is how many keys the key bar shows at most beside the panes.
const barKeys = 8

// paneOffers are the keys beside the panes: those of the lesson, then those of the focused pane.
func (m *Model) paneOffers() (keys []screentext.Offer) {
	for i := range table {
		if k := &table[i]; k.Lesson && !k.barred(m) && k.why(m) == "" {
			keys = append(keys, m.offer(k))
		}
	}
	if m.screen.Focus() != layout.PaneLanes {
		for _, h := range m.screen.Focused().Hints(&m.data) {
			if len(keys) < barKeys/2 {
				keys = append(keys, screentext.Offer{Key: h.Key, Sign: h.Key, Text: m.text(h.Text), Off: h.Disabled != ""})
			}
		}
	}
	for i := range table {
		if k := &table[i]; !k.Lesson && !k.barred(m) {
			keys = append(keys, m.offer(k))
		}
	}
	return keys
}

// span are the keys that do something now, of those that do the same.
func (m *Model) span(k *Key) string {
	switch k.Name {
	case "answer":
		return "a-" + m.lastLetter()
	case "select":
		return "1-" + strconv.Itoa(len(m.facing().View().Members))
	}
	return k.sign
}

// whole says whether there is nothing to heal: all members run and reach each other.
func (m *Model) whole() bool {
	v := m.facing().View()
	out := func(a *state.MemberView) bool { return a.Paused || v.AwaitsRestart(a) }
	return v.Links.Healthy() && !slices.ContainsFunc(v.Members, out)
}
