package dialog

import (
	"etcdscope/lessons/i18n"
	"etcdscope/tui/theme"
)

// Host is what lists that lead on to each other need of the program. They ask it anew for each list: the language may
// change while one is open.
type Host struct {
	Open  func(d Dialog)
	Close func()
	Say   func(text string) // in the line below the picture
	Word  func(key string, args ...any) string
	Look  func() (t *theme.Theme, lang i18n.Lang)
}

func (h *Host) theme() *theme.Theme {
	t, _ := h.Look()
	return t
}

func (h *Host) lang() i18n.Lang {
	_, lang := h.Look()
	return lang
}
