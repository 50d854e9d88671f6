package tui

import (
	"strings"

	"etcdscope/lessons/i18n/glossary"
	"etcdscope/tui/dialog"
	"etcdscope/tui/screen"
)

// glossaryLookup opens the glossary for the terms on the screen.
type glossaryLookup struct{ app *App }

// open lists the glossary terms that are on the screen, starting with those in the lesson and the banner.
func (g glossaryLookup) open() {
	a := g.app
	a.draw() // the last frame may be out of date
	var parts []string
	if l := a.lesson(); l != nil {
		parts = l.texts()
	}
	p := a.twin.focusedPanel()
	// Ask the screen for the banner's text, because a headline drawn in large block letters cannot be read back from
	// the frame's cells.
	banner := p.BannerText(&p.in)
	parts = append(parts, banner.Headline, banner.Text)
	_, below := a.frame.Bounds().SplitTop(1) // skip the tabs, which are the same on every screen
	for y := range below.H {
		parts = append(parts, a.frame.PlainIn(below.Row(y)))
	}
	a.dialogs.Open(dialog.NewGlossary(a.look.lang, strings.Join(parts, "\n")))
}

// define implements the glossary command.
func (g glossaryLookup) define(term string) {
	if term == "" {
		g.open()
		return
	}
	concept, err := glossary.Lookup(term)
	if g.app.notices.report(err); err == nil {
		g.app.dialogs.Open(&dialog.GlossaryEntry{Concept: concept})
	}
}

// click opens the glossary for the term at (x, y) or, after a click on the banner, for all visible terms. It reports
// whether the glossary was opened.
func (g glossaryLookup) click(x, y int, region string) bool {
	if dialog.IsChoiceRegion(region) {
		return false
	}
	switch concept := g.app.canvas().TermAt(x, y); {
	case concept != nil:
		g.app.dialogs.Open(&dialog.GlossaryEntry{Concept: concept})
	case region == screen.RegionBanner:
		g.open()
	default:
		return false
	}
	return true
}
