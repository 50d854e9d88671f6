package main

import (
	"os"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/tui"
)

// lastSession survives a reload. Each engine has its own: it could not read another's.
const lastSession = "/home/last-" + session.EngineVersion + ".es"

// place is how a page finds its way back to what is shown.
type place struct {
	Link string `json:"link,omitempty"` // what follows the # in an address
	Own  string `json:"own,omitempty"`  // the file with a session of the user
}

// last keeps what a reload shall find again.
type last struct {
	told  place
	saved *session.Session // that is in the file
	lost  *session.Session // that is too long to be saved
}

// keep is asked after everything that the user does. What cannot be kept begins anew after a reload.
func (l *last) keep(m *tui.App) {
	s, now := m.UserSession(), place{}
	if s != nil && s != l.lost && (s != l.saved || s.Unsaved()) {
		if l.saved = s; save(s) != nil {
			l.lost = s
		}
	}
	if v, ok := m.Lesson(); ok {
		now.Link = linkTo(&v)
	} else if s != nil && s != l.lost {
		now.Own = lastSession
	}
	if now != l.told {
		l.told = now
		tell("place", jsonOf(now))
	}
}

// linkTo names a demo, or the step of a lesson. One from a file has no link.
func linkTo(v *lessons.PlayerView) string {
	switch {
	case !lessons.IsBuiltIn(v.Kind, v.ID):
		return ""
	case v.Kind == lessons.KindDemo:
		return "demo=" + v.ID
	case v.StepID == "":
		return "lesson=" + v.ID
	}
	return "lesson=" + v.ID + "/" + v.StepID
}

func save(s *session.Session) error {
	f, err := os.Create(lastSession)
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // in memory nothing comes later
	return s.Save(f)
}
