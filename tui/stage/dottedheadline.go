package stage

import (
	"strings"
	"unicode/utf8"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// dottedHead is a Chinese headline in a web page. Its word is the largest thing: that reader may not read seat=ana.
func (p *Stage) dottedHead(w *i18n.Narration, room int, l layout, s *Input) (h headline, ok bool) {
	if !p.dotted(s) || l.head.H > hanRows {
		return h, false
	}
	h = headline{word: w.Headline, dotted: true, k: 1}
	if room -= dottedWidth(w.Headline); shortName(w.Name) && textPixels(w.Name)+2 <= room {
		h.large = w.Name
		return h, true
	}
	h.lead = w.Name
	return h, frame.Width(w.Name)+2 <= room
}

// dotted says whether a headline may be made of dots: a page draws them itself, a terminal may draw them too thin.
func (p *Stage) dotted(s *Input) bool {
	return s.Lang == i18n.Chinese && s.Near && !p.b.ascii && !p.b.mono
}

// shortName says whether a name is that of a member or a client, and no write.
func shortName(name string) bool { return len(name) <= len("carl") && !strings.Contains(name, "=") }

// dottedWants is how many cells a headline of dots takes.
func dottedWants(w *i18n.Narration) int {
	if shortName(w.Name) {
		return textPixels(w.Name) + 2 + dottedWidth(w.Headline)
	}
	return frame.Width(w.Name) + 2 + dottedWidth(w.Headline)
}

// dottedWidth is how many cells the word takes, with air behind each sign.
func dottedWidth(word string) int { return utf8.RuneCountInString(word) * (dottedCells + 1) }

// drawDotted draws the word in the middle of the four rows of a headline.
func (p *Stage) drawDotted(x, y int, st frame.Style, word string) {
	for _, r := range word {
		p.b.dottedSign(x, y, 2, st, r)
		x += dottedCells + 1
	}
}
