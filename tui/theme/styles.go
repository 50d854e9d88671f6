package theme

import "etcdscope/tui/frame"

// Styles are the styles of everything around the views: dialogs, the prompt, the key bar and lesson text.
type Styles struct {
	Text, Faint, Strong frame.Style // body text, secondary text, emphasis

	Border, BorderFocus, TitleFocus frame.Style // a border, and the border and title of a dialog
	Selected                        frame.Style // applied to the selected row with frame.Frame.Tint

	Key, KeyName, KeyOff frame.Style // a key, its label, and both when it is disabled
	Prompt, Hint         frame.Style // the command prompt and the help below it
	Question, Code       frame.Style // in lesson text

	Ok, Warn frame.Style // success, and failure or caution
	Banner   frame.Style // a warning that must not be missed
	Error    frame.Style // data loss
}

// stylesOf derives the styles from a palette.
func stylesOf(c *Colors) Styles {
	accent := c.Follower.Text
	s := Styles{
		Text: c.Text, Faint: c.Dim, Strong: c.Strong,
		Border: c.Line, BorderFocus: accent, TitleFocus: c.Strong,
		Selected: frame.Style{BG: c.Neutral.Soft.BG, Attrs: frame.Bold},
		Key:      accent.With(frame.Bold), KeyName: c.Text, KeyOff: c.Dim.With(frame.Strike),
		Prompt: accent.With(frame.Bold), Hint: c.Dim, Question: c.Strong, Code: accent,
		Ok: c.Committed.Text, Warn: c.Candidate.Text, Banner: c.Candidate.Solid, Error: c.Fault.Solid,
	}
	if s.Selected.BG == 0 { // the palette has no tints
		s.Selected.Attrs |= frame.Reverse
	}
	if s.Warn.FG == 0 { // the palette has no colors
		s.Warn.Attrs |= frame.Underline
	}
	return s
}
