package tui

import (
	"errors"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
)

// homeMode is the home screen, which shows the menu next to a cluster that receives periodic writes.
type homeMode struct {
	*freePlay
	setMode   func(mode)
	nextWrite clock.Time
}

// homeWriteInterval is the virtual time between two writes.
const homeWriteInterval = 180 * clock.Millisecond

// ShowHome closes the current session and shows the home screen.
func (a *App) ShowHome() error {
	s, err := session.New(config.Config{Seed: a.opt.Config.Seed, Nodes: 5}, a.opt.Sessions)
	if err != nil {
		return err
	}
	for s.View().Leader() == nil && err == nil {
		err = s.Forward(1)
	}
	if err != nil {
		return errors.Join(err, s.Close())
	}
	a.attach(s, a.look.t("menu.home"), &homeMode{freePlay: newFreePlay(a), setMode: a.setMode})
	a.clock.resume()
	a.menu.open()
	return nil
}

func (h *homeMode) traits() traits { return traits{home: true} }
func (h *homeMode) unsaved() bool  { return false }

func (h *homeMode) leaveHome() {
	h.setMode(h.freePlay)
	h.title = h.look.t("menu.sandbox-title")
}

func (h *homeMode) drawFooter(r frame.Rect) frame.Rect { return r }

func (h *homeMode) runTo(t clock.Time) (bool, error) {
	reached, err := h.freePlay.runTo(t)
	if v := h.session.View(); err == nil && v.Leader() != nil && v.At >= h.nextWrite {
		h.nextWrite = v.At + homeWriteInterval
		_, err = h.session.Exec(lessons.NextValue(nil, v))
	}
	return reached, err
}

// decorate draws the main menu in the screen's side column. On the home screen, the menu is always the bottom dialog of
// the stack.
func (h *homeMode) decorate(in *screen.Input) {
	in.SingleView, in.NoHints = true, true
	in.Side = func(_ *frame.Frame, r frame.Rect) {
		if len(h.dialogs) > 0 {
			if list, ok := h.dialogs[0].(*dialog.List); ok {
				list.DrawMenu(h.canvas(), r)
			}
		}
	}
}
