package main

import (
	"os"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/tui"
)

// lastSession is the file that preserves the session across reloads. It is specific to the engine version, since
// sessions are not portable between versions.
const lastSession = "/home/last-" + session.EngineVersion + ".es"

// location is what the page needs to restore its state after a reload.
type location struct {
	Link string `json:"link,omitempty"` // URL fragment, without the #
	Own  string `json:"own,omitempty"`  // path of the user's saved session
}

// autosaver saves the state to restore after a reload.
type autosaver struct {
	sent    location
	saved   *session.Session // session stored in lastSession
	unsaved *session.Session // session that could not be saved
}

// update saves the current state after every user action. A session that cannot be saved starts from the beginning
// after a reload.
func (l *autosaver) update(m *tui.App) {
	s, now := m.UserSession(), location{}
	if s != nil && s != l.unsaved && (s != l.saved || s.Unsaved()) {
		if l.saved = s; save(s) != nil {
			l.unsaved = s
		}
	}
	if v, ok := m.Lesson(); ok {
		now.Link = linkTo(&v)
	} else if s != nil && s != l.unsaved {
		now.Own = lastSession
	}
	if now != l.sent {
		l.sent = now
		tell("place", jsonOf(now))
	}
}

// linkTo returns the URL fragment of a demo or lesson step, or "" for a lesson loaded from a file.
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
	defer f.Close() //nolint:errcheck // closing an in-memory file cannot lose data
	return s.Save(f)
}
