package present

import "etcdscope/tui/present/speaker"

// page returns the speaker's notes for the current position.
func (p *Presenter) page() speaker.Page {
	_, lang := p.m.Appearance()
	s, now := p.scene(), p.slides[p.at]
	page := speaker.Page{
		Title: now.talk.Title.In(lang), Lang: lang, At: p.at + 1, Of: len(p.slides), Caption: now.caption().In(lang),
		Votes: p.votes, Aside: p.freePlay, Dark: p.driver.Blank, Last: p.at+1 == len(p.slides),
	}
	for _, n := range s.Notes {
		page.Notes = append(page.Notes, n.In(lang))
	}
	if q := s.Question; q != nil {
		page.Question = q.Text.In(lang)
		for _, a := range q.Answers {
			page.Answers = append(page.Answers, a.In(lang))
		}
	}
	if !page.Last {
		next := p.slides[p.at+1]
		page.Next = next.caption().In(lang)
		if q := next.get().Question; page.Next == "" && q != nil {
			page.Next = q.Text.In(lang)
		}
	}
	return page
}
