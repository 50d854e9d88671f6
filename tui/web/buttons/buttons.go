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
	Lang     i18n.Lang
	Lesson   bool // whether a lesson is open
	FreePlay bool // whether to use the fixed layout of free play, in which buttons never move
	Running  bool // whether the simulation is running
	Bookings bool // whether writes are presented as seat bookings

	Selected     string // name of the selected member, or ""
	SelectedDown bool   // whether the selected member is down
	WriteLabel   string // the key bar's label for a write

	KeyHints   []screentext.KeyHint                 // keys that the lesson or view currently suggests
	Key        func(name string) screentext.KeyHint // returns the hint for a named key binding
	Read       func()                               // issues a client read
	PowerOff   func()                               // powers off all members
	DemoAction *screentext.Choice                   // the previous demo's action if no other button has it, or nil
	Menu       func()                               // opens the menu; if nil, the menu key is used
	Leave      func()                               // returns to the main view; nil if that is displayed

	Tabs       []screentext.Choice // one per view
	Inspecting bool                // whether the inspector is open
	Inspect    func()              // opens or closes the inspector
}

// AddTo adds the buttons for s to p.
func (s *State) AddTo(p *screentext.Page) {
	if s.FreePlay {
		p.AddChoices(s.freePlayButtons()...)
	}
	for _, o := range s.KeyHints {
		if o.Name == "" && o.Key == "enter" { // the inspector has its own button
			continue
		}
		if o.Disabled || !screentext.IsKey(o.Key) || slices.Contains(folded, o.Name) || s.FreePlay && o.Name != "" {
			continue
		}
		c := screentext.Choice{Key: o.Key, Text: o.Text}
		if o.Name == "run" {
			c.Text = s.runLabel()
		}
		if s.FreePlay || s.Leave != nil && !p.MentionsKey(o.Key) && !slices.Contains(lessonKeys, o.Name) {
			c.Place = screentext.Folded
		}
		p.AddChoices(c)
	}
	s.fold(p)
	switch {
	case s.Inspecting:
		p.AddChoices(screentext.Choice{Text: s.text("buttons.close-inspector"), Place: screentext.Back, Do: s.Inspect})
	case s.Leave != nil:
		p.AddChoices(screentext.Choice{Text: s.text("buttons.leave"), Place: screentext.Back, Do: s.Leave})
	}
	if !s.Lesson || s.Leave != nil || s.Inspecting { // a lesson's text needs the space
		p.AddChoices(s.Tabs...)
	}
	if s.Leave != nil || s.Inspecting {
		p.AddChoices(s.tools()...)
	}
}

// arrowKeys lists the arrow keys in the order of their buttons.
var arrowKeys = []struct{ key, label string }{{"left", "←"}, {"up", "↑"}, {"down", "↓"}, {"right", "→"}}

// tools returns a button for each arrow key of the current view, and one that toggles the inspector. Cells are too
// small to select everything with a finger, and a swipe scrolls the page instead of the view.
func (s *State) tools() (all []screentext.Choice) {
	for _, arrow := range arrowKeys {
		shows := func(o screentext.KeyHint) bool { return o.Name == "" && strings.Contains(o.Label, arrow.label) }
		if slices.ContainsFunc(s.KeyHints, shows) {
			all = append(all, screentext.Choice{Key: arrow.key, Text: arrow.label, Place: screentext.Tool})
		}
	}
	return append(all, screentext.Choice{
		Text: s.text("more.inspect"), Place: screentext.Tool, Current: s.Inspecting, Do: s.Inspect,
	})
}

// lessonKeys names the key bindings that stay visible when a lesson shows another view.
var lessonKeys = []string{"continue", "hint", "show-me", "replay-step", "run", "next"}

// freePlayButtons returns the buttons of free play. A disabled button explains why it is disabled.
func (s *State) freePlayButtons() []screentext.Choice {
	write, read := s.button("put", s.WriteLabel), screentext.Choice{Text: s.text("buttons.read"), Do: s.Read}
	if s.WriteLabel == s.text("notice.write") { // the label names no member
		write.Text = s.text("buttons.write")
	}
	switch asked := s.Selected != "" && !s.SelectedDown; {
	case asked && s.Bookings:
		read.Text = s.text("buttons.read-seat-at", "who", s.Selected)
	case asked:
		read.Text = s.text("buttons.read-at", "who", s.Selected)
	case s.Bookings:
		read.Text = s.text("buttons.read-seat")
	}
	// Power off applies to all members, because newcomers cannot tell "power off n1" from "kill n1".
	kill, power := s.button("crash", ""), screentext.Choice{Text: s.text("buttons.power-all"), Do: s.PowerOff}
	if s.SelectedDown {
		kill = s.button("restart", "")
	}
	asks := []screentext.Choice{write, read, s.button("why", "")}
	if s.DemoAction != nil {
		asks = slices.Insert(asks, 2, *s.DemoAction)
	}
	return slices.Concat(
		group(s.text("buttons.ask"), asks...),
		group(s.text("buttons.break"), kill, power,
			s.button("partition", s.text("buttons.cut")), s.button("heal", s.text("buttons.heal"))),
		group(s.text("buttons.time"), s.button("previous", s.text("buttons.previous")), s.button("run", s.runLabel()),
			s.button("next", s.text("buttons.next"))),
	)
}

// runLabel returns the current label of the run/pause button.
func (s *State) runLabel() string {
	if s.Running {
		return s.text("buttons.pause")
	}
	return s.text("buttons.run")
}

// button returns the button for a named key binding. If text is empty, it uses the key bar's label.
func (s *State) button(name, text string) screentext.Choice {
	o := s.Key(name)
	if text == "" {
		text = o.Text
	}
	return screentext.Choice{Key: o.Key, Text: strings.TrimSpace(text), Disabled: o.Disabled}
}

func group(name string, all ...screentext.Choice) []screentext.Choice {
	for i := range all {
		all[i].Group = name
	}
	return all
}

// folded names the key bindings whose buttons are behind More.
var folded = []string{
	"broken", "inject", "glossary", "undo", "share", "rules", "view", "views", "inspect", "follow", "faster", "slower",
	"prompt", "help", "file", "escape", "language", "quit",
}

// fold adds the buttons behind More. In a lesson, undo and any key that the text mentions stay visible.
func (s *State) fold(p *screentext.Page) {
	p.FoldLabels = &screentext.FoldLabels{Open: s.text("buttons.more"), Close: s.text("buttons.close")}
	for _, name := range folded {
		offered := slices.ContainsFunc(s.KeyHints, func(o screentext.KeyHint) bool { return o.Name == name && !o.Disabled })
		if s.Lesson && !offered && slices.Contains([]string{"undo", "share", "rules", "view", "follow"}, name) ||
			s.Lesson && name == "inject" ||
			name == "view" && s.Leave != nil || name == "inspect" && s.Inspecting ||
			name == "broken" && s.Key(name).Disabled {
			continue
		}
		c := screentext.Choice{Text: s.text("more." + name), File: name == "file"}
		switch {
		// Call Inspect directly, because in a lesson the inspector's key continues the lesson instead.
		case name == "inspect":
			c.Do = s.Inspect
		case !c.File:
			c.Key = s.Key(name).Key
		}
		if name == "escape" {
			c.Do = s.Menu
		}
		if !s.Lesson || name != "undo" && !p.MentionsKey(c.Key) {
			c.Place, c.Note = screentext.Folded, s.text("more."+name+".note")
		}
		p.AddChoices(c)
	}
}

// OpenFileButton returns the button that opens a file, for pages without a More button.
func OpenFileButton(l i18n.Lang) screentext.Choice {
	return screentext.Choice{Text: i18n.Text("more.file").In(l), File: true}
}

func (s *State) text(key string, args ...any) string { return i18n.Text(key).With(s.Lang, args...) }
