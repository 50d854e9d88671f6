// Package buttons decides which buttons a web page shows below the picture, what they are called and where they stand:
// first the few that a newcomer wants, in groups, and all others behind one button.
//
// It knows neither the program nor a session: a Moment tells it what matters.
package buttons

import (
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/screentext"
)

// Moment is what the buttons depend on.
type Moment struct {
	Lang   i18n.Lang
	Lesson bool // one is played
	Steady bool // the user plays freely: all buttons are always there, so that none moves under a finger
	Runs   bool // time does
	Books  bool // the writes are bookings of seats

	Chosen string // the member that the user has chosen; "": none
	Down   bool   // that member is
	Write  string // what the key bar calls a write

	Offers   []screentext.Offer                 // the keys of a lesson or a pane for which there is a reason now
	Key      func(name string) screentext.Offer // any key of the program
	Read     func()                             // lets a client read
	PowerOff func()                             // cuts the power of all members
	Menu     func()                             // opens it; nil: its key does
	Leave    func()                             // leads back to the picture; nil: that is seen
}

// Offer adds the buttons of the moment to those that a page has.
func (m *Moment) Offer(p *screentext.Page) {
	if m.Steady {
		p.Offer(m.steady()...)
	}
	for _, o := range m.Offers {
		if o.Off || !screentext.IsKey(o.Key) || slices.Contains(folded, o.Name) || m.Steady && o.Name != "" {
			continue
		}
		c := screentext.Choice{Key: o.Key, Text: o.Text}
		if o.Name == "run" {
			c.Text = m.pace()
		}
		if m.Steady || m.Leave != nil && !p.Names(o.Key) && !slices.Contains(leading, o.Name) {
			c.Place = screentext.Folded
		}
		p.Offer(c)
	}
	m.fold(p)
	if m.Leave != nil {
		p.Offer(screentext.Choice{Text: m.word("buttons.leave"), Place: screentext.Back, Do: m.Leave})
	}
}

// leading are the keys that a lesson needs at hand also where it shows a pane, by name.
var leading = []string{"continue", "hint", "show-me", "replay-step", "run", "next"}

// steady are the buttons of free play. One that does nothing now says why.
func (m *Moment) steady() []screentext.Choice {
	write, read := m.button("put", m.Write), screentext.Choice{Text: m.word("buttons.read"), Do: m.Read}
	if m.Write == m.word("notice.write") { // it names no member
		write.Text = m.word("buttons.write")
	}
	switch asked := m.Chosen != "" && !m.Down; {
	case asked && m.Books:
		read.Text = m.word("buttons.read-seat-at", "who", m.Chosen)
	case asked:
		read.Text = m.word("buttons.read-at", "who", m.Chosen)
	case m.Books:
		read.Text = m.word("buttons.read-seat")
	}
	// Who has chosen nobody could not tell "kill n1" from "power off n1".
	kill, power := m.button("crash", ""), screentext.Choice{Text: m.word("buttons.power-all"), Do: m.PowerOff}
	if m.Chosen != "" {
		power = m.button("poweroff", m.word("buttons.power", "who", m.Chosen))
	}
	if m.Down {
		kill = m.button("restart", "")
	}
	return slices.Concat(
		group(m.word("buttons.ask"), write, read, m.button("why", "")),
		group(m.word("buttons.break"), kill, power,
			m.button("partition", m.word("buttons.cut")), m.button("heal", m.word("buttons.heal"))),
		group(m.word("buttons.time"), m.button("previous", m.word("buttons.previous")), m.button("run", m.pace()),
			m.button("next", m.word("buttons.next"))),
	)
}

// pace is what the key that runs and pauses does now.
func (m *Moment) pace() string {
	if m.Runs {
		return m.word("buttons.pause")
	}
	return m.word("buttons.run")
}

// button is that of a key. Without a text it has that of the key bar.
func (m *Moment) button(name, text string) screentext.Choice {
	o := m.Key(name)
	if text == "" {
		text = o.Text
	}
	return screentext.Choice{Key: o.Key, Text: strings.TrimSpace(text), Off: o.Off}
}

func group(name string, all ...screentext.Choice) []screentext.Choice {
	for i := range all {
		all[i].Group = name
	}
	return all
}

// folded are the buttons behind "more", by the names of their keys.
var folded = []string{
	"glossary", "undo", "share", "view", "panes", "follow", "prompt", "help", "file", "escape", "language", "quit",
}

// fold adds them. One whose key a lesson speaks of stays in sight, and so does the way out of a wrong choice.
func (m *Moment) fold(p *screentext.Page) {
	p.More = &screentext.More{Open: m.word("buttons.more"), Close: m.word("buttons.close")}
	for _, name := range folded {
		offered := slices.ContainsFunc(m.Offers, func(o screentext.Offer) bool { return o.Name == name && !o.Off })
		if m.Lesson && !offered && slices.Contains([]string{"undo", "share", "view", "follow"}, name) ||
			name == "view" && m.Leave != nil || name == "panes" && m.Leave == nil {
			continue
		}
		c := screentext.Choice{Text: m.word("more." + name), File: name == "file"}
		if !c.File {
			c.Key = m.Key(name).Key
		}
		if name == "escape" {
			c.Do = m.Menu
		}
		if !m.Lesson || name != "undo" && !p.Names(c.Key) {
			c.Place, c.Note = screentext.Folded, m.word("more."+name+".note")
		}
		p.Offer(c)
	}
}

// File is the button that opens a file, for where there is no "more".
func File(l i18n.Lang) screentext.Choice {
	return screentext.Choice{Text: i18n.Text("more.file").In(l), File: true}
}

func (m *Moment) word(key string, args ...any) string { return i18n.Text(key).With(m.Lang, args...) }
