package main

import (
	"time"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/tui"
	"etcdscope/tui/plain"
	"etcdscope/tui/settings"
)

// plainHome runs the main menu in plain mode.
func (a *app) plainHome(o tui.Options) error { return plain.Run(a.plainOptions(o), a.in, a.out) }

// plainSession runs a session in plain mode. The caller closes the session.
func (a *app) plainSession(s *session.Session, o tui.Options) error {
	p := a.plainOptions(o)
	p.Session, p.Twin = s, o.Twin
	return plain.Run(p, a.in, a.out)
}

// plainLesson runs a lesson in plain mode.
func (a *app) plainLesson(l *lessons.Lesson, o tui.Options) error {
	p := a.plainOptions(o)
	p.Lesson, p.Step = l, o.Step
	return plain.Run(p, a.in, a.out)
}

func (a *app) plainOptions(o tui.Options) plain.Options {
	return plain.Options{
		Config: o.Config, Sessions: o.Sessions, Lang: o.Lang, Prompt: isTerminal(a.in) && isTerminal(a.out),
		Progress:     settings.LoadProgress(o.ProgressPath),
		Today:        time.Now(),
		SaveProgress: func(p *lessons.Progress) error { return settings.SaveProgress(o.ProgressPath, p) },
	}
}
