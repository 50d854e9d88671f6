package dialog

import (
	"etcdscope/lessons/i18n"
	"etcdscope/tui/theme"
)

// Host gives multi-step menus access to the application. A menu queries the Host each time it builds a list, because
// the language may change while the menu is open.
type Host struct {
	Open       func(d Dialog)
	Close      func()
	Notify     func(text string) // shows a notice in the status line
	Message    func(key string, args ...any) string
	Appearance func() (t *theme.Theme, lang i18n.Lang)
}

func (h *Host) theme() *theme.Theme {
	t, _ := h.Appearance()
	return t
}

func (h *Host) lang() i18n.Lang {
	_, lang := h.Appearance()
	return lang
}
