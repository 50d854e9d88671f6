package tui

import (
	"bytes"
	"fmt"
	"slices"

	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/dialog"
	"etcdscope/tui/link"
	"etcdscope/tui/theme"
)

// history implements the keys for undo, marks and branches, and for sharing a run.
type history struct{ app *App }

// issued is a command and the ID of the event that recorded it.
type issued struct {
	id      uint64
	command *control.Command
}

// issuedSince returns the user's commands after the event with the given ID, excluding those of external clients.
func issuedSince(s *session.Session, id uint64) (batch []issued) {
	for id++; id <= s.Pos(); id++ {
		if e := s.Event(id); e != nil && e.Command() != nil && !e.Command().External() {
			batch = append(batch, issued{id, e.Command()})
		}
	}
	return batch
}

// undo reverts the user's last action, which may consist of several commands.
func (h history) undo() {
	a := h.app
	if l := a.lesson(); l != nil && l.undoChoice() || a.server.confirm(&command.Call{Action: command.Undo}, h.undo) {
		return
	}
	batch := a.exec.batch
	// The saved batch of commands is out of date if a branch switch has replaced the events that recorded them.
	replaced := slices.ContainsFunc(batch, func(c issued) bool {
		e := a.session.Event(c.id)
		return e == nil || e.Command() != c.command
	})
	a.exec.run("undo")
	if len(batch) < 2 || replaced || a.notices.failed || a.session.Pos()+1 != batch[len(batch)-1].id {
		return
	}
	a.exec.batch = nil
	for range len(batch) - 1 {
		a.exec.run("undo")
	}
	if !a.notices.failed {
		branches, current := h.branches()
		a.notices.info(i18n.Result(a.look.lang, &reply.Result{
			Code: reply.UndoneAll, N: int64(len(batch)), Branch: branches[current].Name,
			Event: a.session.Pos(), At: a.session.Now(),
		}))
	}
}

// gotoMark moves to the nearest mark after the current position or, if direction is negative, before it.
func (h history) gotoMark(direction int) {
	a := h.app
	pos, marks := a.session.Pos(), slices.Clone(a.session.Marks())
	if direction < 0 {
		slices.Reverse(marks)
	}
	for _, m := range marks {
		if direction < 0 && m.Event < pos || direction > 0 && m.Event > pos {
			a.exec.run(fmt.Sprintf("goto @%d", m.Event))
			return
		}
	}
	a.notices.warn(a.look.t("notice.no-marker"))
}

// branches returns all branches and the index of the current one.
func (h history) branches() (all []session.Branch, current int) {
	all = h.app.session.Branches()
	return all, slices.IndexFunc(all, func(b session.Branch) bool { return b.Current })
}

func (h history) cycleBranch(step int) {
	all, current := h.branches()
	if len(all) < 2 {
		h.app.notices.warn(h.app.look.t("notice.one-branch"))
		return
	}
	h.app.exec.run("branch " + all[(current+step+len(all))%len(all)].Name)
}

// share shows and copies a link to the current position, or a share code if Options.SiteURL is empty.
func (h history) share() {
	if a := h.app; a.session.HasExternalValues() {
		a.dialogs.Open(&dialog.Confirm{Text: a.look.t("serve.share-values"), Yes: h.copyShareCode, GrantsAccess: true})
		return
	}
	h.copyShareCode()
}

func (h history) copyShareCode() {
	a := h.app
	code, err := a.session.ShareCode()
	if err != nil {
		a.notices.report(err)
		return
	}
	text := link.Share(a.opt.SiteURL, code)
	if a.opt.SiteURL != "" {
		a.showText(a.look.t("notice.link"), a.look.t("notice.link-copied")+"\n\n"+text)
	} else {
		a.showText(a.look.t("notice.share-code"), text+"\n\n"+a.look.t("notice.share-code-copied"))
	}
	a.effects.clipboard = text
}

// export opens the prompt, prefilled with an export command to which the user only has to add a directory.
func (h history) export() {
	h.app.prompt.Start("")
	h.app.prompt.Set(faults(h).expand("export {member}") + " ")
}

// Clip describes what to record as an animation: a recent part of a session, and the display settings to use.
type Clip struct {
	SessionData []byte // the session, as written by Session.Save
	From        uint64 // ID of the event at which the recording starts
	W, H        int    // size in cells
	Theme       theme.Theme

	// These fields have the same meaning as in Options.
	Lang      i18n.Lang
	View      string
	Member    uint64
	Projector bool
}

// record asks the EventLoop to record a clip in the background.
func (h history) record() {
	a := h.app
	if a.opt.Record == nil {
		return
	}
	var saved bytes.Buffer
	if err := a.session.Save(&saved); err != nil {
		a.notices.report(err)
		return
	}
	a.effects.clip = &Clip{
		SessionData: saved.Bytes(), From: clipStart(a.session), W: a.w, H: a.h, Theme: a.look.theme, Lang: a.look.lang,
		View: a.display.main.Current(), Member: uint64(a.display.member()), Projector: a.display.projector,
	}
	a.notices.info(a.look.t("notice.recording"))
}

// recorded tells the user that a background recording has finished or failed.
func (h history) recorded(file string, err error) {
	h.app.notices.info(h.app.look.t("notice.recorded", "file", file))
	h.app.ShowError(err)
}

// clipStart returns the ID of the event at which a recording starts: one tick before the user's last command, or the
// oldest event if there is no command. Commands issued less than a tick ago are ignored, because their effects are not
// visible yet.
func clipStart(s *session.Session) uint64 {
	tick := s.Config().Timing.Tick
	for id := s.Pos(); id > s.Oldest()+1; id-- {
		if e := s.Event(id); e.Kind == event.UserCommand && e.At+tick < s.Now() {
			for id > s.Oldest()+1 && s.Event(id).At+tick > e.At {
				id--
			}
			return id
		}
	}
	return s.Oldest()
}
