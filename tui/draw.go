package tui

import (
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/theme"
)

// MinWidth and MinHeight are the minimum window size in cells, chosen to fit a phone screen.
const (
	MinWidth  = 40
	MinHeight = 20
)

// Resize sets the size of the frame in cells.
func (a *App) Resize(w, h int) { a.w, a.h, a.dirty = w, h, true }

// Frame returns the current frame. It is valid until the next call of any method.
func (a *App) Frame() *frame.Frame {
	if a.dirty {
		a.draw()
		if a.ASCII() {
			a.frame.Replace(theme.ASCIIFallbacks())
		}
		a.dirty = false
	}
	return a.frame
}

func (a *App) draw() {
	f := a.frame
	f.Reset(a.w, a.h)
	f.Ellipsis = a.look.theme.Glyph.Ellipsis
	all := f.Bounds()
	switch {
	case all.Empty():
		return
	case a.driver.blank():
		f.Fill(all, frame.Style{BG: frame.RGB(0)}, ' ')
		return
	case a.tooSmall():
		text := a.look.t("screen.too-small", "least", MinWidth, "high", MinHeight, "w", a.w, "h", a.h)
		f.TextWrap(all, a.look.theme.Text, text)
		return
	case a.externalText:
		a.drawScreen(all)
		return
	}
	body, lastRow := all.SplitBottom(1)
	a.drawLastRow(body, a.drawScreen(body), lastRow)
	dialogs := a.dialogs
	if a.atHome() && len(dialogs) > 0 {
		dialogs = dialogs[1:] // the menu is in the side column
	}
	dialogs.Draw(a.canvas(), dialogArea(body))
}

// drawScreen draws the controllers' footers and the screen above them, and returns the screen's area.
func (a *App) drawScreen(r frame.Rect) frame.Rect {
	for _, c := range a.controllers {
		r = c.drawFooter(r)
	}
	if !a.mode.traits().servesGRPC {
		r = a.drawDeviation(r)
	}
	if a.hasTwin() {
		a.twin.draw(r)
	} else {
		a.display.main.Draw(a.frame, r, a.composer.input())
	}
	return r
}

// drawLastRow draws the key bar or the prompt's help into row, the last row of the window. It also draws the prompt
// over the last row of body, and any notice over the last rows of screenArea, where the notice cannot hide the footers.
func (a *App) drawLastRow(body, screenArea, row frame.Rect) {
	row, hasKeys := a.driver.drawKeyBar(a.frame, row, a.prompt.Open || a.dialogs.Top() != nil)
	if a.prompt.Open {
		_, line := body.SplitBottom(1)
		a.frame.Clear(line, a.look.theme.Text)
		a.prompt.Draw(a.canvas(), line.Inset(1, 0))
		a.prompt.DrawHelp(a.canvas(), row.Inset(1, 0))
		return
	}
	title := a.look.t("screen.response")
	// The box with the response may cover the lesson text, so the box's title tells the user how to close the box.
	if a.mode.traits().servesGRPC {
		title = a.look.t("lesson-page.answer-closes")
	}
	if a.opt.Buttons { // there is no key bar, so notices may use the last row
		screenArea.H = row.Bottom() - screenArea.Y
	}
	if a.notices.failed || hasKeys && !a.clock.player.Playing() {
		a.notices.draw(a.frame, screenArea, title)
	}
	switch {
	case a.background.busy():
		screentext.DrawKeys(a.frame, row.Inset(1, 0), a.look.theme.Warn, a.backgroundLine())
	case a.opt.Buttons:
		a.frame.TextIn(row.Inset(1, 0), frame.Left, a.look.theme.Text, a.web.outcome())
	case hasKeys:
		a.keyBar.draw(row)
	}
}

// dialogArea returns the area for dialogs, which excludes the tabs and the banner if the window is tall enough.
func dialogArea(body frame.Rect) frame.Rect {
	const bannerRows, minRows = 3, 13
	if _, rest := body.SplitTop(bannerRows); rest.H >= minRows {
		return rest
	}
	return body
}

// drawDeviation draws the warning about non-etcd settings in the last rows of r and returns the remaining area.
func (a *App) drawDeviation(r frame.Rect) frame.Rect {
	text := a.composer.deviation(r.W - 2)
	if text == "" {
		return r
	}
	rest, _ := drawStrip(a.frame, r, a.look.theme.Colors.Candidate.Soft, text)
	return rest
}

// drawStrip draws wrapped text in the last rows of r. It returns the remaining area and the rows that it used.
func drawStrip(f *frame.Frame, r frame.Rect, style frame.Style, text string) (rest, rows frame.Rect) {
	lines := frame.Wrap(text, r.W-2)
	rest, rows = r.SplitBottom(len(lines))
	f.Fill(rows, style, ' ')
	for i, line := range lines {
		f.TextIn(rows.Row(i).Inset(1, 0), frame.Left, style, line)
	}
	return rest, rows
}
