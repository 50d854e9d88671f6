// Package buttons chooses, labels and arranges the buttons that the web frontend shows below the frame. A few essential
// buttons come first, in groups, and the rest are behind a More button.
//
// The package depends only on a [State], not on the application or a session.
package buttons

import (
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/screentext"
)

// State holds the application state that determines the buttons.
type State struct {
	Lang   i18n.Lang
	Lesson bool // whether a lesson is open
	Steady bool // whether to use the fixed layout of free play, in which buttons never move
	Runs   bool // whether the simulation is running
	Books  bool // whether writes are presented as seat bookings

	Chosen string // name of the selected member, or ""
	Down   bool   // whether the selected member is down
	Write  string // the key bar's label for a write

	Offers   []screentext.Offer                 // keys that the lesson or view currently suggests
	Key      func(name string) screentext.Offer // returns the hint for a named key binding
	Read     func()                             // issues a client read
	PowerOff func()                             // powers off all members
	Deed     *screentext.Choice                 // the previous demo's action if no other button has it, or nil
	Menu     func()                             // opens the menu; if nil, the menu key is used
	Leave    func()                             // returns to the main view; nil if that is displayed
}

// AddTo adds the buttons for s to p.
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

// lessonKeys names the key bindings that stay visible when a lesson shows another view.
var leading = []string{"continue", "hint", "show-me", "replay-step", "run", "next"}

// freePlayButtons returns the buttons of free play. A disabled button explains why it is disabled.
func (s *State) steady() []screentext.Choice {
	write, read := s.button("put", s.Write), screentext.Choice{Text: s.word("buttons.read"), Do: s.Read}
	if s.Write == s.word("notice.write") { // the label names no member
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
	// Power off applies to all members, because newcomers cannot tell "power off n1" from "kill n1".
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

// runLabel returns the current label of the run/pause button.
func (s *State) pace() string {
	if s.Runs {
		return s.word("buttons.pause")
	}
	return s.word("buttons.run")
}

// button returns the button for a named key binding. If text is empty, it uses the key bar's label.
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

// folded names the key bindings whose buttons are behind More.
var folded = []string{
	"broken", "glossary", "undo", "share", "rules", "view", "views", "follow", "prompt", "help", "file", "escape",
	"language", "quit",
}

// fold adds the buttons behind More. In a lesson, undo and any key that the text mentions stay visible.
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

// File returns the button that opens a file, for pages without a More button.
func File(l i18n.Lang) screentext.Choice {
	return screentext.Choice{Text: i18n.Text("more.file").In(l), File: true}
}

func (s *State) word(key string, args ...any) string { return i18n.Text(key).With(s.Lang, args...) }
