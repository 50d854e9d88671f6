package view

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// DrawBox draws a rounded border with a bold title in the given hue, and returns the inner area.
func (in *Input) DrawBox(f *frame.Frame, r frame.Rect, title string, hue theme.Hue) frame.Rect {
	return f.Box(r, in.Colors().Line, frame.Rounded, title, hue.Text.With(frame.Bold))
}
