package tui

import (
	"bytes"

	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/theme"
)

// Souvenir is what was just seen, for a film of it.
type Souvenir struct {
	Saved []byte // the session
	From  uint64 // the event from which on it is seen
	W, H  int
	Theme theme.Theme
	Lang  i18n.Lang
}

// keepFilm makes a film of what was just seen, while the program goes on.
func (m *Model) keepFilm() {
	if m.opt.Film == nil {
		return
	}
	var saved bytes.Buffer
	if err := m.s.Save(&saved); err != nil {
		m.report(err)
		return
	}
	m.keeps = &Souvenir{saved.Bytes(), lastAct(m.s), m.w, m.h, m.th, m.lang}
	m.say(m.word("notice.film-begins"))
}

// filmed says where the film is.
func (m *Model) filmed(file string, err error) {
	if err != nil {
		m.warn(i18n.Error(m.lang, err))
		return
	}
	m.say(m.word("notice.film-is-in", "file", file))
}

// lastAct is the event before the last command of the user, or the beginning. What has just been done has not been seen
// yet.
func lastAct(s *session.Session) uint64 {
	beat := s.Config().Timing.Tick
	for id := s.Pos(); id > s.Oldest()+1; id-- {
		if e := s.Event(id); e.Kind == event.UserCommand && e.At+beat < s.Now() {
			for id > s.Oldest()+1 && s.Event(id).At+beat > e.At { // it is seen how things stood before
				id--
			}
			return id
		}
	}
	return s.Oldest()
}
