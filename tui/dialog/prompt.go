package dialog

import (
	"strings"
	"unicode/utf8"

	"charm.land/bubbles/v2/key"
	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
	"etcdscope/tui/frame"
	"etcdscope/tui/fullwidth"
	"etcdscope/tui/screentext"
)

// Prompt is the command line: an input with completion and history.
type Prompt struct {
	textinput.Model
	Open    bool
	history []string            // history for the current label, oldest first
	others  map[string][]string // histories of the other labels
	recall  int                 // index into history; len(history) is the line being edited
	draft   string              // the line being edited, saved while browsing history
	options []string
	picked  int
	stem    string // the prefix that options complete
	Label   string // "" for a command, "answer" for an answer
	err     *errdefs.CommandError
	Message string // error message for the line
	full    bool   // whether the latest insertion exceeded promptLimit
}

const (
	promptLimit  = 4096
	historyLimit = 200
)

// Start opens the prompt with an empty line and the given Label.
func (p *Prompt) Start(label string) {
	if p.others == nil {
		p.others = map[string][]string{}
	}
	p.others[p.Label] = p.history
	p.Open, p.Label, p.history = true, label, p.others[label]
	p.Model = textinput.New()
	p.Focus()
	p.changed()
	p.recall = len(p.history)
}

// Set replaces the line and moves the cursor to its end.
func (p *Prompt) Set(line string) {
	p.SetValue(line)
	p.CursorEnd()
	p.changed()
}

// changed clears the completions and errors of the previous line.
func (p *Prompt) changed() { p.options, p.err, p.Message, p.full = nil, nil, "", false }

// Key handles a key. v supplies the names for completion.
func (p *Prompt) Key(l i18n.Lang, v *state.View, name string) {
	switch name {
	case "esc":
		p.Open = false
	case "tab":
		p.complete(l, v, 1)
	case "shift+tab":
		p.complete(l, v, -1)
	case "up", "ctrl+p":
		p.browseHistory(-1)
	case "down", "ctrl+n":
		p.browseHistory(1)
	default:
		p.edit(name)
	}
}

// edit handles the keys that move the cursor or change the line.
func (p *Prompt) edit(name string) {
	typed := tea.KeyPressMsg{Text: name}
	k := &p.KeyMap
	switch {
	case name == "space":
		p.Insert(" ")
	case isText(name):
		p.Insert(name)
	case key.Matches(typed, k.CharacterForward, k.CharacterBackward, k.WordForward, k.WordBackward, k.LineStart,
		k.LineEnd):
		p.Model, _ = p.Update(typed)
	case key.Matches(typed, k.DeleteWordBackward, k.DeleteWordForward, k.DeleteAfterCursor, k.DeleteBeforeCursor,
		k.DeleteCharacterBackward, k.DeleteCharacterForward):
		p.Model, _ = p.Update(typed)
		p.changed()
	}
}

// isText reports whether key is typed text rather than a key name such as "f1" or "alt+x". Names are ASCII, and a
// multi-rune grapheme such as a flag does not start with ASCII.
func isText(key string) bool {
	first, size := utf8.DecodeRuneInString(key)
	return size == len(key) && size > 0 || first >= utf8.RuneSelf
}

// Insert inserts s at the cursor, unless the line would become too long.
func (p *Prompt) Insert(s string) {
	if len(p.Value())+len(s) > promptLimit {
		p.full = true
		return
	}
	line := []rune(p.Value())[:p.Position()]
	for _, r := range s {
		if r == '\u3000' && !quoted(line) {
			// The parser treats an ideographic space as a space, but the frame would draw it as an escape.
			r = ' '
		}
		line = append(line, r)
	}
	p.Model, _ = p.Update(tea.PasteMsg{Content: string(line[p.Position():])})
	p.changed()
}

// quoted reports whether line ends inside a quoted string.
func quoted(line []rune) bool {
	closing := map[rune]rune{'"': '"', '\'': '\'', '“': '”', '‘': '’'}
	end := rune(0)
	for _, r := range line {
		switch {
		case end == 0:
			end = closing[r]
		case r == end:
			end = 0
		}
	}
	return end != 0
}

// AddHistory appends line to the history, unless it repeats the latest entry.
func (p *Prompt) AddHistory(line string) {
	if len(p.history) == 0 || p.history[len(p.history)-1] != line {
		p.history = append(p.history, line)
	}
	if len(p.history) > historyLimit {
		p.history = p.history[1:]
	}
	p.recall = len(p.history)
}

// Rejected reports whether the line was rejected and has not been edited since.
func (p *Prompt) Rejected() bool { return p.err != nil }

// Reject shows line with its error and moves the cursor to the error's column.
func (p *Prompt) Reject(line string, wrong *errdefs.CommandError) {
	p.Set(line)
	p.err = wrong
	p.SetCursor(wrong.Column - 1)
}

// browseHistory moves through the history, saving the line being edited.
func (p *Prompt) browseHistory(by int) {
	to := p.recall + by
	if to < 0 || to > len(p.history) {
		return
	}
	if p.recall == len(p.history) {
		p.draft = p.Value()
	}
	p.recall = to
	if to == len(p.history) {
		p.Set(p.draft)
		return
	}
	p.Set(p.history[to])
}

// complete cycles through the completions of the text before the cursor.
func (p *Prompt) complete(l i18n.Lang, v *state.View, by int) {
	if p.Label == "answer" {
		return
	}
	if p.options == nil {
		stem := string([]rune(p.Value())[:p.Position()])
		options := p.completions(v, stem)
		if len(options) == 0 {
			stem = fullwidth.NormalizePredicate(stem) // retry with full-width characters converted to ASCII
			options = p.completions(v, stem)
		}
		if len(options) == 0 {
			p.Message = i18n.Text("dialog.nothing-to-complete")[l]
			return
		}
		p.changed()
		p.options, p.stem, p.picked = options, stem, -1
		if by < 0 {
			p.picked = 0
		}
	}
	p.picked = (p.picked + by + len(p.options)) % len(p.options)
	start := strings.LastIndexByte(p.stem, ' ') + 1
	p.SetValue(p.stem[:start] + p.options[p.picked])
	p.CursorEnd()
}

func (p *Prompt) completions(v *state.View, stem string) []string {
	return command.Complete(stem, v)
}

// label returns the text shown before the line.
func (p *Prompt) label(s *Screen) string {
	if p.Label == "answer" {
		return s.text("dialog.answer")
	}
	return ":"
}

// shown returns the line with an asterisk for each rune of a password.
func (p *Prompt) shown() string {
	line := []rune(p.Value())
	// The line may start with a colon and have full-width punctuation; both are corrected only when it is submitted.
	narrow := strings.TrimLeft(strings.Map(fullwidth.Narrow, p.Value()), ": ")
	before, after := []rune(narrow), []rune(command.MaskPasswords(narrow))
	for i, r := range after {
		if r != before[i] {
			line[len(line)-len(after)+i] = r
		}
	}
	return string(line)
}

// ScreenText returns the prompt's label, line and help as text.
func (p *Prompt) ScreenText(s *Screen) *screentext.Prompt {
	help, bad := p.Help(s.Lang)
	return &screentext.Prompt{Label: p.label(s), Value: p.shown(), Help: help, IsError: bad}
}

// Draw draws the label, the line and the cursor in r.
func (p *Prompt) Draw(s *Screen, r frame.Rect) {
	x := s.Text(r.X, r.Y, s.Theme.Prompt, p.label(s))
	line := []rune(p.shown())
	at := p.Position()
	from := at
	for room := r.Right() - x - 1; from > 0; from-- { // scroll so that the cursor is visible
		if room -= frame.Width(string(line[from-1])); room < 0 {
			break
		}
	}
	text := func(t string) {
		x = s.TextIn(frame.Rect{X: x, Y: r.Y, W: r.Right() - x, H: 1}, frame.Left, s.Theme.Text, t)
	}
	text(string(line[from:at]))
	cursor := x
	line = append(line, ' ')
	text(string(line[at]))
	s.Tint(frame.Rect{X: cursor, Y: r.Y, W: max(x-cursor, 1), H: 1}, frame.Style{Attrs: frame.Reverse})
	text(string(line[at+1 : min(len(line), at+1+r.W)]))
}

// TypedSpec returns the Spec of the command in line, which may contain full-width characters.
func TypedSpec(line string) *command.Spec { return command.SpecOf(fullwidth.NormalizePredicate(line)) }

// DrawHelp draws the result of Help in r.
func (p *Prompt) DrawHelp(s *Screen, r frame.Rect) {
	text, bad := p.Help(s.Lang)
	st := s.Theme.Hint
	if bad {
		st = s.Theme.Warn
	}
	s.TextIn(r, frame.Left, st, text)
}

// Help returns the text to show below the line: an error, the completions or the command's usage. bad reports whether
// it is an error.
func (p *Prompt) Help(l i18n.Lang) (text string, bad bool) {
	switch {
	case p.err != nil:
		return i18n.Error(l, p.err), true
	case p.Message != "":
		return p.Message, true
	case p.full:
		return i18n.Text("dialog.line-full")[l], true
	case len(p.options) > 1:
		return strings.Join(p.options[max(p.picked, 0):], "  "), false
	}
	if spec := TypedSpec(p.Value()); spec.Name != "" && p.Label == "" {
		return spec.Usage + "   " + manual.Help(spec)[l], false
	}
	if p.Label == "answer" {
		return i18n.Text("dialog.answer-help")[l], false
	}
	return i18n.Text("dialog.prompt-help")[l], false
}
