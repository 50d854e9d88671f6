package tui

import (
	"etcdscope/cluster/command/cue"
	"etcdscope/tui/settings"
)

// Free play starts in the view in which the user last left it. Lessons and presentations choose their own views, and
// do not change the saved one.

// restoreView shows the saved view, and arranges for saveView to replace it.
func (d *display) restoreView() {
	if name := settings.LoadSettings(d.opt.SettingsPath).View; cue.IsScreen(name) {
		d.show(name)
	}
	d.restoredView = d.main.Current()
}

// saveView saves the current view if the session began with restoreView and the view has changed since.
func (d *display) saveView() {
	if name := d.main.Current(); d.restoredView != "" && name != d.restoredView {
		d.saveSetting(func(s *settings.Settings) { s.View = name })
	}
	d.restoredView = ""
}

// toggleProjector switches projector mode. It saves the choice, except in presentations, which always start in that
// mode.
func (d *display) toggleProjector() {
	if d.projector = !d.projector; !d.driver.active() {
		d.saveSetting(func(s *settings.Settings) { s.Projector = d.projector })
	}
}
