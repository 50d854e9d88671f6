package tui

import (
	"github.com/charmbracelet/colorprofile"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/terminal"
	"etcdscope/tui/theme"
)

// appearance holds the current theme and language.
type appearance struct {
	theme  theme.Theme
	lang   i18n.Lang
	ascii  bool // whether every theme gets ASCII glyphs
	chosen bool // whether the user chose the theme, which disables terminal detection
}

func newAppearance(o *Options) appearance {
	l := appearance{lang: o.Lang, ascii: o.ASCII, chosen: o.Theme != nil}
	if l.chosen {
		l.setTheme(*o.Theme)
	} else {
		l.setTheme(theme.Choose(o.Env, terminal.Profile(o.Env), true))
	}
	return l
}

func (l *appearance) setTheme(t theme.Theme) {
	if l.ascii {
		t = t.WithASCII()
	}
	l.theme = t
}

// t returns the catalog message with the given key. The arguments are pairs of a placeholder name and its value.
func (l *appearance) t(key string, args ...any) string { return l.translate(i18n.Text(key), args...) }

// translate returns s in the current language. English text is converted to ASCII if the theme is ASCII-only.
func (l *appearance) translate(s i18n.String, args ...any) string {
	if l.theme.Glyph.ASCII && (l.lang == i18n.English || s[i18n.English] == s[i18n.Chinese]) {
		s[l.lang] = i18n.ASCII(s[l.lang])
	}
	return s.With(l.lang, args...)
}

// Appearance returns the current theme and language.
func (a *App) Appearance() (*theme.Theme, i18n.Lang) { return &a.look.theme, a.look.lang }

// SetProfile adapts the theme to the terminal's color profile. A theme that the user has chosen is only reduced to the
// available colors.
func (a *App) SetProfile(p colorprofile.Profile) {
	if a.dirty = true; a.look.chosen {
		a.look.setTheme(a.opt.Theme.ForTerminal(p, a.opt.Theme.Dark))
		return
	}
	a.look.setTheme(theme.Choose(a.opt.Env, p, a.look.theme.Dark))
}

// SetBackground adapts the theme to a dark or light background, unless the user has chosen a theme.
func (a *App) SetBackground(dark bool) {
	if !a.look.chosen && a.look.theme.Dark != dark && !a.Monochrome() {
		a.look.setTheme(theme.Choose(a.opt.Env, terminal.Profile(a.opt.Env), dark))
		a.dirty = true
	}
}

// UseASCII switches to ASCII glyphs and shows a warning. Call it if the terminal draws Unicode symbols two cells wide,
// which would misalign the screen.
func (a *App) UseASCII() {
	a.look.ascii, a.dirty = true, true
	a.look.setTheme(a.look.theme)
	a.notices.warn(a.look.t("notice.wide-glyphs"))
}

// ASCII reports whether only ASCII glyphs are drawn.
func (a *App) ASCII() bool { return a.look.theme.Glyph.ASCII }

// Monochrome reports whether the theme has no colors.
func (a *App) Monochrome() bool { return a.look.theme.Name == "mono" }
