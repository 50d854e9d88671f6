package tui

import (
	"bytes"
	"fmt"
	"slices"

	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/dialog"
	"etcdscope/tui/link"
	"etcdscope/tui/theme"
)

// history implements the keys for undo, marks and branches, and for sharing a run.
type history struct {
	noHooks
	*runs
	display *display
	exec    *executor
	faults  *faults
	server  *serverController
}

// beforeCommand handles the share command if it produces a link.
func (h *history) beforeCommand(_ string, call *command.Call) bool {
	if call.Action != command.Share || h.opt.SiteURL == "" {
		return false
	}
	h.share()
	return true
}

// issued is a command and the ID of the event that recorded it.
type issued struct {
	id      uint64
	command *control.Command
}

// issuedSince returns the user's commands after the event with the given ID, excluding those of external clients.
func issuedSince(s *session.Session, id uint64) (batch []issued) {
	for id++; id <= s.Pos(); id++ {
		if e := s.Event(id); e != nil && e.IsInput() && !e.Command().External() {
			batch = append(batch, issued{id, e.Command()})
		}
	}
	return batch
}

// undo reverts the user's last action, which may consist of several commands.
func (h *history) undo() {
	if h.mode.undoChoice() || h.server.confirm(&command.Call{Action: command.Undo}, h.undo) {
		return
	}
	batch := h.exec.batch
	// The saved batch of commands is out of date if a branch switch has replaced the events that recorded them.
	replaced := slices.ContainsFunc(batch, func(c issued) bool {
		e := h.session.Event(c.id)
		return e == nil || e.Command() != c.command
	})
	h.exec.run("undo")
	if len(batch) < 2 || replaced || h.notices.failed || h.session.Pos()+1 != batch[len(batch)-1].id {
		return
	}
	h.exec.batch = nil
	for range len(batch) - 1 {
		h.exec.run("undo")
	}
	if !h.notices.failed {
		branches, current := h.branches()
		h.notices.info(i18n.Result(h.look.lang, &reply.Result{
			Code: reply.UndoneAll, N: int64(len(batch)), Branch: branches[current].Name,
			Event: h.session.Pos(), At: h.session.Now(),
		}))
	}
}

// gotoMark moves to the nearest mark after the current position or, if direction is negative, before it.
func (h *history) gotoMark(direction int) {
	pos, marks := h.session.Pos(), slices.Clone(h.session.Marks())
	if direction < 0 {
		slices.Reverse(marks)
	}
	for _, m := range marks {
		if direction < 0 && m.Event < pos || direction > 0 && m.Event > pos {
			h.exec.run(fmt.Sprintf("goto @%d", m.Event))
			return
		}
	}
	h.notices.warn(h.look.t("notice.no-marker"))
}

// branches returns all branches and the index of the current one.
func (h *history) branches() (all []session.Branch, current int) {
	all = h.session.Branches()
	return all, slices.IndexFunc(all, func(b session.Branch) bool { return b.Current })
}

func (h *history) cycleBranch(step int) {
	all, current := h.branches()
	if len(all) < 2 {
		h.notices.warn(h.look.t("notice.one-branch"))
		return
	}
	h.exec.run("branch " + all[(current+step+len(all))%len(all)].Name)
}

// share shows and copies a link to the current position, or a share code if Options.SiteURL is empty.
func (h *history) share() {
	if h.session.HasExternalValues() {
		h.dialogs.Open(&dialog.Confirm{Text: h.look.t("serve.share-values"), Yes: h.copyShareCode, GrantsAccess: true})
		return
	}
	h.copyShareCode()
}

func (h *history) copyShareCode() {
	code, err := h.session.ShareCode()
	if err != nil {
		h.notices.report(err)
		return
	}
	text := link.Share(h.opt.SiteURL, code, link.View{Name: h.display.main.Current(), Member: uint64(h.display.member())})
	if h.opt.SiteURL != "" {
		h.showText(h.look.t("notice.link"), h.look.t("notice.link-copied")+"\n\n"+text)
	} else {
		h.showText(h.look.t("notice.share-code"), text+"\n\n"+h.look.t("notice.share-code-copied"))
	}
	h.effects.clipboard = text
}

// export opens the prompt, prefilled with an export command to which the user only has to add a directory.
func (h *history) export() {
	h.prompt.Start("")
	h.prompt.Set(h.faults.expand("export {member}") + " ")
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
func (h *history) record() {
	if h.opt.Record == nil {
		return
	}
	var saved bytes.Buffer
	if err := h.session.Save(&saved); err != nil {
		h.notices.report(err)
		return
	}
	h.effects.clip = &Clip{
		SessionData: saved.Bytes(), From: clipStart(h.session), W: h.w, H: h.h, Theme: h.look.theme, Lang: h.look.lang,
		View: h.display.main.Current(), Member: uint64(h.display.member()), Projector: h.display.projector,
	}
	h.notices.info(h.look.t("notice.recording"))
}

// recorded tells the user that a background recording has finished or failed.
func (h *history) recorded(file string, err error) {
	h.notices.info(h.look.t("notice.recorded", "file", file))
	h.notices.report(err)
	h.dirty = true
}

// clipStart returns the ID of the event at which a recording starts: one tick before the user's last command, or the
// oldest event if there is no command. Commands issued less than a tick ago are ignored, because their effects are not
// visible yet.
func clipStart(s *session.Session) uint64 {
	tick := s.Config().Timing.Tick
	for id := s.Pos(); id > s.Oldest()+1; id-- {
		if e := s.Event(id); e.IsInput() && e.At+tick < s.Now() {
			for id > s.Oldest()+1 && s.Event(id).At+tick > e.At {
				id--
			}
			return id
		}
	}
	return s.Oldest()
}
