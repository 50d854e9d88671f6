package tui

import (
	"errors"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// notice is a short message about the result of the user's last action. It is shown above the key bar until the next
// key press.
type notice struct {
	text   string
	lines  []string // multi-line output, shown in a box
	failed bool     // whether the action failed
	echo   bool     // whether the notice is hidden because the view shows the same information
}

// notices holds and draws the current notice.
type notices struct {
	notice
	look    *appearance
	lastErr error // the error that was reported last
}

func (n *notices) info(text string) { n.notice = notice{text: text} }
func (n *notices) warn(text string) { n.notice = notice{text: text, failed: true} }
func (n *notices) clear()           { n.notice = notice{} }

// visible reports whether there is a notice to draw.
func (n *notices) visible() bool { return n.text != "" && !n.echo }

// report shows err as a warning. A nil error is ignored.
func (n *notices) report(err error) {
	if err == nil {
		return
	}
	n.lastErr = err
	if errors.Is(err, errdefs.NoActivity) {
		n.warn(n.look.t("notice.nothing-happens"))
		return
	}
	n.warn(i18n.Error(n.look.lang, err))
}

// fitsRow reports whether text fits into one row of a screen of the given width.
func fitsRow(text string, width int) bool { return frame.Width(frame.Safe(text)) <= width-2 }

// draw draws the notice over the last rows of r: in one row if it fits, and otherwise in a box with the given title.
func (n *notices) draw(f *frame.Frame, r frame.Rect, title string) {
	if !n.visible() {
		return
	}
	th, lines := &n.look.theme, n.lines
	if len(lines) == 0 && !fitsRow(n.text, r.W) {
		lines, title = frame.Wrap(n.text, r.W-4), ""
	}
	if len(lines) == 0 {
		style := th.Colors.Strong
		if n.failed {
			style = th.Colors.Candidate.Text
		}
		_, row := r.SplitBottom(1)
		f.Clear(row, th.Text)
		f.TextIn(row.Inset(1, 0), frame.Left, style, n.text)
		return
	}
	_, box := r.SplitBottom(min(len(lines)+2, r.H))
	f.Clear(box, th.Text)
	inner := f.Box(box, th.BorderFocus, th.Glyph.BorderDialog, title, th.TitleFocus).Inset(1, 0)
	for i := range min(len(lines), inner.H) {
		f.TextIn(inner.Row(i), frame.Left, th.Text, lines[i])
	}
}
