package tui

import (
	"slices"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/settings"
	"etcdscope/tui/theme"
)

// ui is the lowest layer of the App: the window, and the means of telling and asking the user something. It knows
// nothing about sessions.
type ui struct {
	opt     Options
	look    appearance
	notices notices
	dialogs dialog.Stack
	prompt  dialog.Prompt
	driver  driverController
	effects effects

	background background

	frame        *frame.Frame
	w, h         int
	dirty        bool   // whether frame is out of date
	redraw       func() // draws frame again
	externalText bool   // whether the web page renders all prose as HTML, so that frame holds only the view
}

// effects holds the side effects that an App asks its EventLoop to perform.
type effects struct {
	quit      bool
	clipboard string // text to copy, or ""
	clip      *Clip  // clip to record, or nil
}

func (u *ui) tooSmall() bool { return u.w < MinWidth || u.h < MinHeight }

// canvas returns the drawing context for dialogs.
func (u *ui) canvas() *dialog.Screen {
	return &dialog.Screen{Frame: u.frame, Theme: &u.look.theme, Lang: u.look.lang}
}

func (u *ui) showText(title, body string) { u.dialogs.Open(&dialog.Text{Title: title, Body: body}) }

// startCommand opens the prompt with the beginning of a command line.
func (u *ui) startCommand(line string) {
	u.prompt.Start("")
	u.prompt.Set(line)
}

// dialogHost returns the callbacks for dialogs that open further dialogs.
func (u *ui) dialogHost() dialog.Host {
	return dialog.Host{
		Open: u.dialogs.Open, Close: u.dialogs.Close, Notify: u.notices.info, Message: u.look.t,
		Appearance: func() (*theme.Theme, i18n.Lang) { return &u.look.theme, u.look.lang },
	}
}

// saveSetting applies change to the settings file.
func (u *ui) saveSetting(change func(s *settings.Settings)) {
	s := settings.LoadSettings(u.opt.SettingsPath)
	change(&s)
	u.notices.report(settings.SaveSettings(u.opt.SettingsPath, s))
}

// toggleLanguage switches between English and Chinese and saves the choice.
func (u *ui) toggleLanguage() {
	next := i18n.English
	if u.look.lang == i18n.English {
		if reason := theme.ChineseUnavailable(u.opt.Env, u.opt.ASCII); reason != "" {
			u.notices.warn(reason)
			return
		}
		next = i18n.Chinese
	}
	u.look.lang = next
	u.dialogs.Translate()
	u.saveSetting(func(s *settings.Settings) { s.Lang = &next })
}

// explanation returns the open explanation, or nil. An explanation covered by the glossary counts as open.
func (u *ui) explanation() *explanation {
	for _, d := range slices.Backward(u.dialogs) {
		if e, ok := d.(*explanation); ok || !dialog.IsGlossary(d) {
			return e
		}
	}
	return nil
}

// closeExplanation closes the explanation if it is the top dialog.
func (u *ui) closeExplanation() {
	if _, ok := u.dialogs.Top().(*explanation); ok {
		u.dialogs.Close()
	}
}
