// Package buttons decides which buttons a web page shows below the picture, what they are called and where they stand:
// first the few that a newcomer wants, in groups, and all others behind one button.
//
// It knows neither the program nor a session: a State tells it what matters.
package buttons

import (
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/screentext"
)

// State is what the buttons depend on.
type State struct {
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
	Deed     *screentext.Choice                 // what the demo before did, and no other button does; nil: nothing
	Menu     func()                             // opens it; nil: its key does
	Leave    func()                             // leads back to the picture; nil: that is seen
}

// Offer adds the buttons of this state to those that a page has.
func (s *State) Offer(p *screentext.Page) {
	if s.Steady {
		p.Offer(s.steady()...)
	}
	for _, o := range s.Offers {
		if o.Off || !screentext.IsKey(o.Key) || slices.Contains(folded, o.Name) || s.Steady && o.Name != "" {
			continue
		}
		c := screentext.Choice{Key: o.Key, Text: o.Text}
		if o.Name == "run" {
			c.Text = s.pace()
		}
		if s.Steady || s.Leave != nil && !p.Names(o.Key) && !slices.Contains(leading, o.Name) {
			c.Place = screentext.Folded
		}
		p.Offer(c)
	}
	s.fold(p)
	if s.Leave != nil {
		p.Offer(screentext.Choice{Text: s.word("buttons.leave"), Place: screentext.Back, Do: s.Leave})
	}
}

// leading are the keys that a lesson needs at hand also where it shows a pane, by name.
var leading = []string{"continue", "hint", "show-me", "replay-step", "run", "next"}

// steady are the buttons of free play. One that does nothing now says why.
func (s *State) steady() []screentext.Choice {
	write, read := s.button("put", s.Write), screentext.Choice{Text: s.word("buttons.read"), Do: s.Read}
	if s.Write == s.word("notice.write") { // it names no member
		write.Text = s.word("buttons.write")
	}
	switch asked := s.Chosen != "" && !s.Down; {
	case asked && s.Books:
		read.Text = s.word("buttons.read-seat-at", "who", s.Chosen)
	case asked:
		read.Text = s.word("buttons.read-at", "who", s.Chosen)
	case s.Books:
		read.Text = s.word("buttons.read-seat")
	}
	// A newcomer could not tell "kill n1" from "power off n1".
	kill, power := s.button("crash", ""), screentext.Choice{Text: s.word("buttons.power-all"), Do: s.PowerOff}
	if s.Down {
		kill = s.button("restart", "")
	}
	asks := []screentext.Choice{write, read, s.button("why", "")}
	if s.Deed != nil {
		asks = slices.Insert(asks, 2, *s.Deed)
	}
	return slices.Concat(
		group(s.word("buttons.ask"), asks...),
		group(s.word("buttons.break"), kill, power,
			s.button("partition", s.word("buttons.cut")), s.button("heal", s.word("buttons.heal"))),
		group(s.word("buttons.time"), s.button("previous", s.word("buttons.previous")), s.button("run", s.pace()),
			s.button("next", s.word("buttons.next"))),
	)
}

// pace is what the key that runs and pauses does now.
func (s *State) pace() string {
	if s.Runs {
		return s.word("buttons.pause")
	}
	return s.word("buttons.run")
}

// button is that of a key. Without a text it has that of the key bar.
func (s *State) button(name, text string) screentext.Choice {
	o := s.Key(name)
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
	"broken", "glossary", "undo", "share", "rules", "view", "views", "follow", "prompt", "help", "file", "escape",
	"language", "quit",
}

// fold adds them. One whose key a lesson speaks of stays in sight, and so does the way out of a wrong choice.
func (s *State) fold(p *screentext.Page) {
	p.More = &screentext.More{Open: s.word("buttons.more"), Close: s.word("buttons.close")}
	for _, name := range folded {
		offered := slices.ContainsFunc(s.Offers, func(o screentext.Offer) bool { return o.Name == name && !o.Off })
		if s.Lesson && !offered && slices.Contains([]string{"undo", "share", "rules", "view", "follow"}, name) ||
			name == "view" && s.Leave != nil || name == "broken" && s.Key(name).Off {
			continue
		}
		c := screentext.Choice{Text: s.word("more." + name), File: name == "file"}
		if !c.File {
			c.Key = s.Key(name).Key
		}
		if name == "escape" {
			c.Do = s.Menu
		}
		if !s.Lesson || name != "undo" && !p.Names(c.Key) {
			c.Place, c.Note = screentext.Folded, s.word("more."+name+".note")
		}
		p.Offer(c)
	}
}

// File is the button that opens a file, for where there is no "more".
func File(l i18n.Lang) screentext.Choice {
	return screentext.Choice{Text: i18n.Text("more.file").In(l), File: true}
}

func (s *State) word(key string, args ...any) string { return i18n.Text(key).With(s.Lang, args...) }
