package stage

import (
	"cmp"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// headline is the headline as it fits.
type headline struct {
	large string // in large letters
	tail  string // behind it, in letters half as large
	word  string // behind it: Chinese, in large signs where there is room and bold where not
	k     int    // pixels a pixel

	dotted bool   // the Chinese word is made of dots
	lead   string // before it, in usual letters

	// Where the word has no room in large letters, it stands in narrow or usual ones behind the name, or below it.
	narrow, usual, below string
}

// drawHead draws the headline, and the seats beside it. A decisive moment is a band across the screen.
func (p *Stage) drawHead(l layout, s *Input) {
	t := &s.Theme.Stage
	tone := color(p.tone(s))
	r, band := l.head, p.band(s)
	seats := 0
	below := p.picture == Logs && s.Side == nil && writing(p.moment.Kind) // the logs show the copies of the write
	if !band && !below && !p.crowded(r, s) {
		seats = p.drawSeats(r, l.scale, r.W-6-p.wants(l, s), s)
	}
	letters, ground := tone, none
	if band {
		st := solid(t, p.tone(s))
		letters, ground = color(st.FG), color(st.BG)
		if t.Mono {
			letters = none
		}
		p.b.fill(r, ground)
	}
	h := p.fitHead(p.said(s), r.W-4-seats, l, s)
	if band && !h.dotted { // dots stand on whole cells
		defer p.trimBand(r, ground)
	}
	if p.b.ascii && l.scale == 1 && r.H < 2*letterRows {
		p.asciiHead(r, h, band, s)
		return
	}
	r.W -= seats
	x := p.letters(r, h, letters, ground)
	p.drawWord(r, x, h, letters, ground, s)
	st := bold(p.tone(s))
	if band {
		st = solid(t, p.tone(s))
	}
	if h.large != "" {
		x += 2
	}
	p.b.lowered(x, r.Y, 1, st, h.narrow)
	p.b.f.Text(x, r.Y+2, st, h.usual)
	p.b.f.Text(r.X+2, r.Bottom()-1, st, h.below)
}

// crowded says whether the seats have to give way on a narrow screen, where they would cut off the headline.
func (p *Stage) crowded(r frame.Rect, s *Input) bool {
	w := p.said(s)
	least := textPixels(w.Name) + 3 + frame.Width(w.Headline)
	switch {
	case p.dotted(s):
		least = dottedWants(w)
	case s.Lang == i18n.Chinese:
		least += len([]rune(w.Headline))
	case w.Name == "":
		least = textPixels(w.Headline)
	case w.Headline == "":
		least = textPixels(w.Name)
	}
	return r.W < uprightW && least > r.W-8-p.seats.Rows[0].Of*(leastSeat+1)
}

// wants is how many cells the whole headline would like to have.
func (p *Stage) wants(l layout, s *Input) int {
	w := p.said(s)
	if p.dotted(s) && l.head.H <= hanRows {
		return dottedWants(w)
	}
	if s.Lang == i18n.Chinese {
		sign := 4
		if l.head.H > hanRows {
			sign = hanPixels + 1
		}
		return textPixels(w.Name)*l.scale + 2 + len([]rune(w.Headline))*sign
	}
	whole := textPixels(strings.TrimSpace(w.Name + " " + w.Headline))
	if l.scale > 1 && w.Name != "" { // the word behind the name may be smaller
		return min(whole*l.scale, (textPixels(w.Name)+1)*l.scale+2+textPixels(w.Headline))
	}
	return whole * l.scale
}

// trimBand takes the lower half of the last row from a band, so that it does not touch the sentence.
func (p *Stage) trimBand(r frame.Rect, ground ink) {
	if p.b.ascii || p.b.mono {
		return
	}
	y := r.Bottom() - 1
	for x := r.X; x < r.Right(); x++ {
		switch c := p.b.f.Cell(x, y); {
		case c.R == '█':
			p.b.f.Rune(x, y, frame.Style{FG: c.FG}, '▀')
		case c.R == '▀' && c.BG == frame.Color(ground):
			p.b.f.Rune(x, y, frame.Style{FG: c.FG}, '▀')
		}
	}
}

// band says whether the headline is a band now: a decisive moment that an event has just brought, not how things stand.
func (p *Stage) band(s *Input) bool {
	if s.Cue != nil && (s.Cue.Band || s.Cue.Plain) {
		return s.Cue.Band
	}
	return p.moment.Kind.Decisive() && p.moment.Event != 0
}

// letters draws the large letters. In a band without colours they are what is left out of it.
func (p *Stage) letters(r frame.Rect, h headline, letters, ground ink) int {
	x := r.X + 2
	if letters == none {
		w := (textPixels(h.large) + 1) * h.k
		p.b.f.Clear(frame.Rect{X: x, Y: r.Y, W: w, H: r.H}, frame.Style{})
	}
	x = p.b.text(x, r.Y, h.k, h.k, letters, ground, h.large)
	if h.tail != "" {
		x = p.b.text(x+2, r.Y, letterRows, 1, letters, ground, h.tail)
	}
	return x
}

// fitHead chooses what the headline says in the room it has: the name and its word, as large as they can be.
func (p *Stage) fitHead(w *i18n.Narration, room int, l layout, s *Input) headline {
	if !hasLetters(w.Name) { // what a client wrote may have none: then only the word is large
		w = &i18n.Narration{Headline: w.Headline}
	}
	if h, ok := p.dottedHead(w, room, l, s); ok {
		return h
	}
	if s.Lang == i18n.Chinese {
		return headline{large: fitLetters(w.Name, room/l.scale), word: w.Headline, k: l.scale}
	}
	whole := strings.TrimSpace(w.Name + " " + w.Headline)
	for k := l.scale; k > 0; k-- {
		switch {
		case !hasLetters(whole):
		case textPixels(whole)*k <= room:
			return headline{large: whole, k: k}
		case w.Name != "" && k > 1 && (textPixels(w.Name)+1)*k+2+textPixels(w.Headline) <= room:
			return headline{large: w.Name, tail: w.Headline, k: k}
		}
	}
	return p.squeeze(w, room, p.band(s))
}

// squeeze is a headline that has no room in large letters. Its word stays: seat=ana alone does not say whether it is
// done or lost.
func (p *Stage) squeeze(w *i18n.Narration, room int, band bool) headline {
	whole, left := strings.TrimSpace(w.Name+" "+w.Headline), room-textPixels(w.Name)-3
	switch {
	case p.b.ascii || !hasLetters(whole):
	case w.Name == "" && smallWidth(whole) <= room:
		return headline{narrow: whole, k: 1}
	case w.Name == "":
	case p.b.enlarges() && smallWidth(w.Headline) <= left:
		return headline{large: w.Name, narrow: w.Headline, k: 1}
	case len(w.Headline) <= left || band:
		return headline{large: fitLetters(w.Name, room-len(w.Headline)-3), usual: w.Headline, k: 1}
	default:
		return headline{large: fitLetters(w.Name, room), below: w.Headline, k: 1}
	}
	return headline{large: fitLetters(cmp.Or(w.Name, w.Headline), room), k: 1}
}

// fitLetters is as much of a text as has letters and room.
func fitLetters(text string, room int) string {
	if hasLetters(text) && textPixels(text) <= room {
		return text
	}
	end := 0
	for i, r := range text {
		next := i + len(string(r))
		if !hasLetters(text[i:next]) || textPixels(text[:next]+"…") > room {
			break
		}
		end = next
	}
	return text[:end] + "…"
}

// asciiHead writes the headline as text where large letters would have no room without blocks.
func (p *Stage) asciiHead(r frame.Rect, h headline, band bool, s *Input) {
	st := bold(p.tone(s))
	text := strings.TrimSpace(h.large + " " + h.word)
	if band {
		p.b.f.Clear(r, frame.Style{})
		p.b.f.HLine(r.X, r.Y, r.W, st, '#')
		p.b.f.HLine(r.X, r.Y+2, r.W, st, '#')
	}
	p.b.f.Text(r.X+2, r.Y+1, st, spaced(text))
}

// spaced sets a text wide, so that it is read first.
func spaced(s string) string {
	var b strings.Builder
	for _, r := range s {
		b.WriteRune(r)
		if r < 0x80 {
			b.WriteByte(' ')
		}
	}
	return strings.TrimRight(b.String(), " ")
}
