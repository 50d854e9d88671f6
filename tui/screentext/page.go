package screentext

import (
	"slices"
	"strings"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// Page is all that the screen says at one moment.
type Page struct {
	Title   string   `json:"title,omitempty"` // what is shown, such as a lesson
	Head    string   `json:"head,omitempty"`  // what happens now, in a few words
	Text    string   `json:"text,omitempty"`  // and in a sentence
	Lines   []Line   `json:"lines,omitempty"`
	Choices []Choice `json:"choices,omitempty"` // all that can be done now
	Prompt  *Prompt  `json:"prompt,omitempty"`  // nil: no text is taken
	More    *More    `json:"more,omitempty"`    // nil: no choice is Folded
}

// Line is a paragraph, maybe behind a mark. `Backticks` stand around what is typed or shown as code.
type Line struct {
	Kind Kind   `json:"kind,omitempty"`
	Mark string `json:"mark,omitempty"`
	Text string `json:"text"`
}

// Choice is something that the user can do now.
type Choice struct {
	Key  string `json:"key,omitempty"` // that does it, in Bubble Tea's spelling; "": only Do does
	Text string `json:"text"`
	Note string `json:"note,omitempty"` // what it means
	Main bool   `json:"main,omitempty"` // it answers what is asked, or leads on

	Place Place  `json:"place,omitempty"`
	Group string `json:"group,omitempty"` // the heading over it and its neighbours, which keep their places
	Off   bool   `json:"off,omitempty"`   // it only says why it does nothing now
	File  bool   `json:"file,omitempty"`  // the front asks for a file, and opens it

	Do func() `json:"-"` // nil: Key is pressed
}

// Place says where a choice stands, if not simply among the others.
type Place string

// The places of choices.
const (
	Folded Place = "folded" // behind the button More: a newcomer can do without it
	Back   Place = "back"   // always at hand: it leads back to the picture
	Drawn  Place = "drawn"  // in a list that the picture has, too, unless it leaves the words to the front
)

// More are the words of the buttons that show the Folded choices, and that put them away.
type More struct {
	Open  string `json:"open"`
	Close string `json:"close"`
}

// Offer adds choices, but none whose key has a button already.
func (p *Page) Offer(all ...Choice) {
	for _, c := range all {
		if c.Do != nil || c.File || !slices.ContainsFunc(p.Choices, func(o Choice) bool { return o.Key == c.Key }) {
			p.Choices = append(p.Choices, c)
		}
	}
}

// Names says whether the words of the page speak of a key.
func (p *Page) Names(key string) bool {
	names := func(l Line) bool { return strings.Contains(l.Text, "`"+key+"`") }
	return names(Line{Text: p.Text}) || slices.ContainsFunc(p.Lines, names)
}

// Covers gives their places to the choices of something that lies over the picture.
func (p *Page) Covers() {
	for i := range p.Choices {
		switch c := &p.Choices[i]; c.Key {
		case "esc":
			c.Place, c.Main = Back, false
		case "":
			c.Place = Drawn
		}
	}
}

// Prompt is a text that the user writes.
type Prompt struct {
	Label string `json:"label"`
	Value string `json:"value"`
	Help  string `json:"help"`
	Bad   bool   `json:"bad,omitempty"` // Help says what is wrong
}

// Kind says what a line is, and so how it looks.
type Kind string

// The kinds of lines.
const (
	Plain    Kind = ""
	Strong   Kind = "strong"
	Faint    Kind = "faint"
	Question Kind = "question"
	Hint     Kind = "hint"
	Good     Kind = "good"
	Bad      Kind = "bad"
	Warning  Kind = "warn"
)

// Style is how a terminal writes a line of this kind.
func (k Kind) Style(t *theme.Theme) frame.Style {
	switch k {
	case Strong:
		return t.Strong
	case Faint:
		return t.Faint
	case Question:
		return t.Question
	case Hint:
		return t.Hint
	case Good:
		return t.Ok
	case Bad:
		return t.Warn
	case Warning:
		return t.Warn
	}
	return t.Text
}
