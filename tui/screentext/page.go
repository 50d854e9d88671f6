package screentext

import (
	"slices"
	"strings"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// Page is the textual content of the screen.
type Page struct {
	Title      string      `json:"title,omitempty"` // for example, the lesson's title
	Headline   string      `json:"head,omitempty"`  // headline of the current situation
	Text       string      `json:"text,omitempty"`  // one sentence about the current situation
	Lines      []Line      `json:"lines,omitempty"`
	Members    []string    `json:"members,omitempty"` // the state of each member, for screen readers
	Choices    []Choice    `json:"choices,omitempty"` // all available actions
	Prompt     *Prompt     `json:"prompt,omitempty"`  // nil if no prompt is open
	FoldLabels *FoldLabels `json:"more,omitempty"`    // nil if no choice is Folded
}

// Line is a paragraph with an optional leading mark. Backticks in Text delimit code.
type Line struct {
	Kind Kind   `json:"kind,omitempty"`
	Mark string `json:"mark,omitempty"`
	Text string `json:"text"`
}

// Choice is an action that is available to the user.
type Choice struct {
	Key     string `json:"key,omitempty"` // Bubble Tea key name; empty if only Do applies
	Text    string `json:"text"`
	Note    string `json:"note,omitempty"` // longer description
	Primary bool   `json:"main,omitempty"` // whether it is a primary action, such as an answer

	Place    Placement `json:"place,omitempty"`
	Group    string    `json:"group,omitempty"` // heading of the button group that the choice belongs to
	Disabled bool      `json:"off,omitempty"`   // whether choosing it only explains why it is unavailable
	Current  bool      `json:"on,omitempty"`    // whether the view or inspector that it opens is displayed
	File     bool      `json:"file,omitempty"`  // whether the frontend should open a file picker

	Do func() `json:"-"` // if nil, Key is pressed instead
}

// Placement specifies where a choice is displayed. The zero value is the main list.
type Placement string

// Special places for choices.
const (
	Folded  Placement = "folded" // hidden until the More button is pressed
	Back    Placement = "back"   // always visible; returns to the main view
	Tab     Placement = "tab"    // in the row of views, which only small screens show
	Tool    Placement = "tool"   // in the row that operates the current view, which only small screens show
	InFrame Placement = "drawn"  // in a list that the frame also draws, unless the frontend renders the text
)

// FoldLabels holds the labels of the buttons that show and hide the Folded choices.
type FoldLabels struct {
	Open  string `json:"open"`
	Close string `json:"close"`
}

// AddChoices appends choices to the page, skipping key choices whose key is already present.
func (p *Page) AddChoices(all ...Choice) {
	for _, c := range all {
		if c.Do != nil || c.File || !slices.ContainsFunc(p.Choices, func(o Choice) bool { return o.Key == c.Key }) {
			p.Choices = append(p.Choices, c)
		}
	}
}

// MentionsKey reports whether the page's text contains key as a code span.
func (p *Page) MentionsKey(key string) bool {
	names := func(l Line) bool { return strings.Contains(l.Text, "`"+key+"`") }
	return names(Line{Text: p.Text}) || slices.ContainsFunc(p.Lines, names)
}

// PlaceAsOverlay sets the places of the choices for a page that describes a dialog.
func (p *Page) PlaceAsOverlay() {
	for i := range p.Choices {
		switch c := &p.Choices[i]; c.Key {
		case "esc":
			c.Place, c.Primary = Back, false
		case "":
			c.Place = InFrame
		}
	}
}

// Prompt is the state of a text input.
type Prompt struct {
	Label   string `json:"label"`
	Value   string `json:"value"`
	Help    string `json:"help"`
	IsError bool   `json:"bad,omitempty"` // whether Help is an error message
}

// Kind is the role of a line, which determines its style.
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
	Detail   Kind = "detail" // describes the view or the selection; the web page puts it below the buttons
)

// Style returns the terminal style for lines of kind k.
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
