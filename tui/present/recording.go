package present

import (
	"etcdscope/lessons/i18n"
)

// The methods in this file let a recording drive a presentation.

// Next acts like the clicker's forward key and reports whether there was anything more to show.
func (p *Presenter) Next() bool {
	at, asked, over := p.at, p.asked, p.over
	p.next()
	return p.playing || p.at != at || p.asked != asked || p.over != over
}

// Progress returns the index of the current slide and the number of slides.
func (p *Presenter) Progress() (done, of int) { return p.at, len(p.slides) }

// Current returns the current slide's mark and caption. If a question is displayed, it instead returns the question and
// its answers, with asks set.
func (p *Presenter) Current() (mark string, says i18n.String, asks bool, answers []i18n.String) {
	s := p.scene()
	switch {
	case p.over:
		return "", i18n.String{}, false, nil
	case p.asked:
		return "", s.Question.Text, true, s.Question.Answers
	}
	return s.Name, p.slides[p.at].caption(), false, nil
}
