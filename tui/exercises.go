package tui

import (
	"cmp"
	"time"

	"etcdscope/lessons/exercise"
	"etcdscope/tui/dialog"
)

// ShowExercises shows the home screen with a drill on top of it.
func (a *App) ShowExercises(d *exercise.Drill) error {
	if err := a.ShowHome(); err != nil {
		return err
	}
	a.menu.openDrill(d)
	return nil
}

// openExercises lists the topics of the exercises.
func (m *menu) openExercises() {
	a := m.app
	list := &dialog.List{Title: a.look.t("exercise.menu"), Live: a.atHome(), Reopen: m.openExercises}
	for _, topic := range append([]string{""}, exercise.Topics()...) {
		list.Choices = append(list.Choices, dialog.Choice{
			Name: a.look.t("exercise.topic." + cmp.Or(topic, "all")), Do: func() { m.startDrill(exercise.Topic(topic)) },
		})
	}
	a.dialogs.Open(list)
}

// startDrill opens a drill with a new seed.
func (m *menu) startDrill(topic exercise.Topic) {
	d, err := exercise.NewDrill(exercise.SeedAt(time.Now()), topic)
	if m.app.notices.report(err); err == nil {
		m.openDrill(d)
	}
}

func (m *menu) openDrill(d *exercise.Drill) {
	m.app.dialogs.Open(&dialog.Exercise{Drill: d, Report: func(err error) { m.app.notices.report(err) }})
}
