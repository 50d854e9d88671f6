package tui

import (
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/tui/dialog"
	"etcdscope/tui/screen"
)

// glossaryLookup opens the glossary for the terms on the screen.
type glossaryLookup struct {
	noHooks
	*runs
	display *display
}

// open lists the glossary terms that are on the screen, starting with those in the lesson and the banner.
func (g *glossaryLookup) open() {
	g.redraw() // the last frame may be out of date
	parts := g.mode.texts()
	p := g.display.focusedPanel()
	// Ask the screen for the banner's text, because a headline drawn in large block letters cannot be read back from
	// the frame's cells.
	banner := p.BannerText(&p.in)
	parts = append(parts, banner.Headline, banner.Text)
	_, below := g.frame.Bounds().SplitTop(1) // skip the tabs, which are the same on every screen
	for y := range below.H {
		parts = append(parts, g.frame.PlainText(below.Row(y)))
	}
	g.dialogs.Open(dialog.NewGlossary(g.look.lang, strings.Join(parts, "\n")))
}

// click opens the glossary for the term at (x, y) or, after a click on the banner, for all visible terms. It reports
// whether the glossary was opened.
func (g *glossaryLookup) click(x, y int, region string) bool {
	if dialog.IsChoiceRegion(region) {
		return false
	}
	switch concept := g.canvas().TermAt(x, y); {
	case concept != nil:
		g.dialogs.Open(&dialog.GlossaryEntry{Concept: concept})
	case region == screen.RegionBanner:
		g.open()
	default:
		return false
	}
	return true
}

// showResult implements the glossary command.
func (g *glossaryLookup) showResult(call *command.Call) bool {
	switch {
	case call.Action != command.Glossary:
		return false
	case call.Name == "":
		g.open()
	default:
		concept, err := glossary.Lookup(call.Name)
		if g.notices.report(err); err == nil {
			g.dialogs.Open(&dialog.GlossaryEntry{Concept: concept})
		}
	}
	return true
}
