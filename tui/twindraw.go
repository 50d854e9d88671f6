package tui

import (
	"strings"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
)

// draw draws a twin run from top to bottom: a text that compares the two runs, the name of each run, and the screens of
// both runs or, in a narrow window, of the focused run only.
func (t *twinController) draw(r frame.Rect) {
	panels := [2]*panel{&t.display.main, &t.display.right}
	inputs := [2]*screen.Input{t.composer.input(), t.composer.rightInput()}
	if e := t.explanation(); t.driver.captioned() && (e == nil || e.right) {
		inputs[0].Cue = nil // drawComparison shows the caption above both runs
	}
	focused := 0
	if t.rightFocused {
		focused = 1
	}
	inputs[1-focused].Causes = nil // event IDs differ between the runs
	names, body := t.drawComparison(r).SplitTop(1)
	nameRects, halves := names.Columns(2, 1), body.Columns(2, 1)
	for side, p := range panels {
		switch {
		case !t.narrow():
			p.Draw(t.frame, halves[side], inputs[side])
			t.drawName(nameRects[side], side, side == focused, "")
		case side == focused:
			p.Draw(t.frame, body, inputs[side])
			t.drawName(nameRects[side], side, true, "")
		default:
			p.Update(inputs[side])
			banner := p.BannerText(inputs[side])
			t.drawName(nameRects[side], side, false, strings.TrimSpace(banner.Name+" "+banner.Headline))
		}
	}
	if !t.narrow() {
		t.frame.VLine(halves[0].Right(), body.Y, body.H, t.look.theme.Colors.Line, '│')
	}
}

// drawComparison describes where the runs diverge and any lost write, and returns the area below the text.
func (t *twinController) drawComparison(r frame.Rect) frame.Rect {
	c := &t.comparison
	colors := &t.look.theme.Colors
	write := func(style frame.Style, text string) {
		_, r = r.SplitTop(t.frame.TextWrap(r.Inset(1, 0), style, text))
	}
	switch divergence := i18n.Divergence(t.look.lang, c); {
	case t.driver.captioned():
		write(colors.Strong, t.driver.caption())
	case c.Lost.Kind != explain.Nothing:
		write(colors.Fault.Solid, i18n.LostWriteInTwin(t.look.lang, &c.Lost, c.LostInSecondRun))
		write(colors.Dim, divergence)
	case c.Divergence.Kind != explain.Nothing:
		write(colors.Strong, divergence)
	default:
		write(colors.Dim, divergence)
	}
	return r
}

// drawName draws the title above one of the two runs. The title states how that run differs from the other and may be
// followed by a headline.
func (t *twinController) drawName(r frame.Rect, side int, focused bool, headline string) {
	names := t.twinRun.Labels(t.look.lang)
	hue, text := t.look.theme.Colors.Neutral, names[side]
	if t.violated()[side] {
		hue, text = t.look.theme.Colors.Fault, string(t.look.theme.Glyph.No)+" "+text
	}
	style := hue.Soft
	if focused {
		style = hue.Solid
	}
	t.frame.Fill(r, style, ' ')
	t.frame.TextIn(r.Inset(1, 0), frame.Left, style, strings.TrimSpace(text+"  "+headline))
}
