package present

import (
	"etcdscope/lessons/i18n"
)

// The methods below show a talk without a clicker, as a recording does.

// Next is one press of the clicker. It says whether there was anything more to show.
func (p *Presenter) Next() bool {
	at, asked, over := p.at, p.asked, p.over
	p.next()
	return p.plays || p.at != at || p.asked != asked || p.over != over
}

// Far says how many stops are behind it, and how many there are.
func (p *Presenter) Far() (done, of int) { return p.at, len(p.stops) }

// Stop is where the talk stands: the mark, what is said there, and whether people think about a question, with its
// answers.
func (p *Presenter) Stop() (mark string, says i18n.String, asks bool, answers []i18n.String) {
	s := p.scene()
	switch {
	case p.over:
		return "", i18n.String{}, false, nil
	case p.asked:
		return "", s.Question.Text, true, s.Question.Answers
	}
	return s.Name, p.stops[p.at].caption(), false, nil
}
