package main

import (
	"cmp"

	"etcdscope/lessons/i18n"
	"etcdscope/tui"
	"etcdscope/tui/settings"
	"etcdscope/tui/theme"
)

// autoTheme is the value of --theme that clears the saved theme.
const autoTheme = "auto"

func themeChoices() []string { return append(theme.Names(), autoTheme) }

// applyPreferences saves --theme and --projector if they were given, and otherwise fills in their saved values. It is
// only for the interactive screen; recordings depend on their flags alone.
func (a *app) applyPreferences(o *tui.Options) {
	saved := settings.LoadSettings(o.SettingsPath)
	chosen := saved
	if chosen.Theme = cmp.Or(a.theme, saved.Theme); chosen.Theme == autoTheme {
		chosen.Theme = ""
	}
	if a.projectorGiven {
		chosen.Projector = a.projector
	}
	if t, err := theme.Named(chosen.Theme); err == nil {
		o.Theme = &t
	}
	o.Projector = o.Projector || chosen.Projector
	if chosen != saved {
		if err := settings.SaveSettings(o.SettingsPath, chosen); err != nil {
			o.Notice = cmp.Or(o.Notice, i18n.Error(o.Lang, err))
		}
	}
}
