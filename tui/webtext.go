package tui

import (
	"math"
	"strings"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/screentext"
	"etcdscope/tui/view/inspector"
	"etcdscope/tui/web/buttons"
)

// ScreenText returns the text of the current frame and the available actions, for the web page and screen readers.
func (a *App) ScreenText() (p screentext.Page) {
	a.Frame() // the text depends on what was drawn
	if a.tooSmall() {
		return p
	}
	p = a.web.page()
	if p.Text == "" && (a.atHome() || a.dialogs.Top() == nil || a.explanation() != nil) {
		focused := a.display.focusedPanel()
		banner := focused.BannerText(&focused.in)
		p.Headline, p.Text = strings.TrimSpace(banner.Name+" "+banner.Headline), banner.Text
	}
	if p.Text == "" {
		p.Text = a.driver.caption()
	}
	p.Members = a.web.members()
	if a.prompt.Open {
		p.Prompt, p.FoldLabels = a.prompt.ScreenText(a.canvas()), nil
		p.Choices = screentext.ParseKeys(a.look.t("dialog.prompt-keys"))
		p.PlaceAsOverlay()
	}
	p.Lines = append(p.Lines, a.web.noticeLines()...)
	if a.background.busy() && a.dialogs.Top() == nil && !a.prompt.Open {
		p.Lines = append(p.Lines, screentext.Line{Text: a.background.task.progress()})
		p.Choices = append(p.Choices, screentext.ParseKeys(a.look.t("screen.in-background", "progress", ""))...)
	}
	return p
}

// Choose activates the i-th choice of ScreenText. text is the label that the user saw; if the choice now has a
// different label, Choose does nothing.
func (a *App) Choose(i int, text string) {
	all := a.ScreenText().Choices
	if i < 0 || i >= len(all) || all[i].Text != text || all[i].File {
		return
	}
	if a.dirty = true; all[i].Do == nil {
		a.Key(all[i].Key)
		return
	}
	a.notices.clear()
	a.exec.byKey(all[i].Do)
}

// Perform runs a command line as if a key had issued it, and lets time run.
func (a *App) Perform(line string) {
	a.exec.byKey(func() { a.exec.run(line) })
	a.Run()
	a.dirty = true
}

// members returns one line per member, with what its box in the cluster view shows. It omits the election timers, which
// change too often to be read aloud.
func (w *webController) members() (lines []string) {
	if w.mode.hidesView(cue.Cluster) {
		return nil
	}
	for _, m := range w.session.View().Members {
		role := i18n.Text("front.follower")
		switch {
		case !m.Up:
			role = i18n.Text("front.down")
		case m.IsLeader():
			role = i18n.Text("front.leader")
		case m.Raft.Role != raft.Follower:
			role = i18n.Text("front.candidate")
		}
		lines = append(lines, w.look.t("play.member", "who", memberName(m.ID), "role", role.In(w.look.lang),
			"term", m.Raft.Term, "last", m.Raft.Last, "commit", m.Raft.Commit))
	}
	return lines
}

// page returns the text and choices of the component that has the keyboard focus.
func (w *webController) page() (p screentext.Page) {
	switch top := w.dialogs.Top(); {
	case top != nil:
		p = top.ScreenText(&w.dialogs, w.canvas())
		if p.PlaceAsOverlay(); w.atHome() && len(w.dialogs) == 1 {
			p.AddChoices(buttons.OpenFileButton(w.look.lang))
		}
	case w.driver.active() && w.driver.Choices != nil:
		p.Choices = w.driver.Choices()
	case w.clock.scripted():
		p.Choices = []screentext.Choice{{Key: "enter", Text: w.look.t("screen.skip-playback")}}
		if n, _ := w.clock.player.Segment(); n > 0 {
			p.Title = w.mode.lessonTitle()
		}
	default:
		p = w.playPage()
	}
	return p
}

// playPage returns the page of a lesson or of free play.
func (w *webController) playPage() (p screentext.Page) {
	focused := w.display.focusedPanel()
	if w.mode.traits().guided {
		p = w.mode.page()
	} else if (!w.display.onCluster() || focused.Inspecting()) && !w.clock.animating() {
		// Describe the view only while paused, because constantly changing text is unreadable.
		p.Title = w.look.t("view." + focused.Current() + ".tab")
		lines := focused.Describe(focused.Current(), &focused.in)
		if focused.Inspecting() {
			lines = inspector.Describe(&focused.in.Input)
		}
		for _, line := range lines {
			p.Lines = append(p.Lines, screentext.Line{Kind: screentext.Detail, Text: line})
		}
	}
	if text := w.composer.deviation(math.MaxInt16); text != "" { // the frame may show only an abbreviation
		p.Lines = append(p.Lines, screentext.Line{Kind: screentext.Warning, Text: text})
	}
	w.buttonState().AddTo(&p)
	return p
}

// noticeLines returns the notice, the outcome of the tracked request and the violated invariant.
func (w *webController) noticeLines() (lines []screentext.Line) {
	if w.notices.visible() {
		line := screentext.Line{Text: w.notices.text}
		if w.notices.failed {
			line.Kind = screentext.Warning
		}
		lines = append(lines, line)
	}
	if text := w.outcome(); text != "" {
		lines = append(lines, screentext.Line{Text: text})
	}
	for _, text := range w.notices.lines {
		lines = append(lines, screentext.Line{Text: text})
	}
	if all := w.explainer.violations(); len(all) > 0 && !w.mode.traits().guided && w.dialogs.Top() == nil {
		name := i18n.Invariant(w.look.lang, all[w.explainer.featuredIndex(all)].Name)
		lines = append(lines, screentext.Line{
			Kind: screentext.Bad, Mark: string(w.look.theme.Glyph.No), Text: w.look.t("play.broken", "invariant", name),
		})
	}
	return lines
}
