package screen

import (
	"etcdscope/tui/bigtext"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// promptRows is the height of the prompt: a line of large letters and a margin.
const promptRows = 5

// drawPrompt draws Cue.Keys and Cue.Action in large type in the center of r.
func drawPrompt(f *frame.Frame, r frame.Rect, in *Input) {
	if in.Cue == nil || len(in.Cue.Keys) == 0 || in.Theme.Glyph.ASCII {
		return
	}
	const size, capWidth, gap = bigtext.Large, 9, 2
	cue, c := in.Cue, in.Colors()
	caps := len(cue.Keys) * (capWidth + gap)
	large, width := size.Fits(cue.Action, r.W-caps-gap), frame.Width(cue.Action)
	if large {
		width = size.Width(cue.Action)
	}
	x := r.X + (r.W-caps-width)/2
	for _, key := range cue.Keys {
		at, style := frame.Rect{X: x, Y: r.Y, W: capWidth, H: size.Rows()}, keyCap(in, false)
		style.Attrs &^= frame.Bold
		f.Clear(at, style)
		size.Draw(f, x+(capWidth-size.Width(key)+1)/2, r.Y, style, key)
		screentext.AddKeyRegion(f, at, key)
		x += capWidth + gap
	}
	if large {
		size.Draw(f, x+1, r.Y, c.Strong, cue.Action)
	} else {
		f.Text(x, r.Y+size.Rows()/2, c.Strong, cue.Action)
	}
}
