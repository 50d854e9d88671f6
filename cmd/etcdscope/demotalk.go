package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/tui"
	"etcdscope/tui/present"
)

// demoToTalk converts a demo into a presentation: a slide for the question, one for each segment, and one for the
// answer.
func demoToTalk(l *lessons.Lesson) (*talk.Talk, error) {
	lines := []string{"mark question"}
	for i, shot := range l.Steps[0].Segments {
		for _, line := range shot.Commands {
			lines = append(lines, line.Text)
		}
		lines = append(lines, fmt.Sprintf("mark shot-%d", i+1))
	}
	base := config.Config{Nodes: l.Scene.Nodes}
	t, err := talk.ReadWithConfig(base, l.ID, strings.Join(append(lines, "mark answer"), "\n"))
	if err != nil {
		return nil, err
	}
	t.Title = l.Title
	for i, text := range slices.Concat([]i18n.String{l.Title}, l.Narration(), []i18n.String{l.Conclusion()}) {
		t.Scenes[i].Caption, t.Scenes[i].Show = text, l.View.Screen()
	}
	return t, nil
}

// talkLoader creates the sessions for presentations, including those converted from demos.
type talkLoader struct {
	setup
	demos map[*talk.Talk]*lessons.Lesson
}

// add converts a demo into a presentation and records which demo the presentation came from.
func (s *talkLoader) add(l *lessons.Lesson) (*talk.Talk, error) {
	t, err := demoToTalk(l)
	if err != nil {
		return nil, fmt.Errorf("demo %s: %w", l.ID, err)
	}
	if s.demos == nil {
		s.demos = map[*talk.Talk]*lessons.Lesson{}
	}
	s.demos[t] = l
	return t, nil
}

// open returns a session in the initial state of t.
func (s *talkLoader) open(t *talk.Talk) (*session.Session, error) {
	l := s.demos[t]
	if l == nil {
		return s.cluster(t)
	}
	o, err := s.app.sessions()
	if err != nil {
		return nil, err
	}
	return l.Open(o)
}

func (s *talkLoader) names(t *talk.Talk) (names i18n.Names) {
	if l := s.demos[t]; l != nil {
		names = l.Clients
	}
	return names
}

// presentations returns the menu entries of the built-in presentations. Each returns to the menu when it ends.
func (a *app) presentations() (all []tui.Presentation) {
	for _, t := range talk.Scenes() {
		all = append(all, tui.Presentation{Title: t.Title, Open: func(m *tui.App) error {
			s := &talkLoader{setup: setup{app: a}}
			s.flags(&cobra.Command{}) // use the default flag values
			leave := func() {
				m.SetDriver(nil)
				m.ShowError(m.ShowHome())
			}
			_, err := present.Start(m, present.Plan{Talks: []*talk.Talk{t}, Open: s.open, Leave: leave})
			return err
		}})
	}
	return all
}
