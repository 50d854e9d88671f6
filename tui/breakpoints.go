package tui

import (
	"slices"
	"strconv"

	"etcdscope/cluster/command"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n/searchtext"
	"etcdscope/tui/dialog"
)

// breakpointMenu lets the user set, review and remove the session's breakpoints.
type breakpointMenu struct {
	noHooks
	*runs
	clock *playClock
	exec  *executor
}

// beforeCommand opens the menu for a break command without arguments.
func (m *breakpointMenu) beforeCommand(_ string, call *command.Call) bool {
	if call.Action != command.Break || call.Query != nil {
		return false
	}
	m.open()
	return true
}

// open lists the presets and the other breakpoints that are set, and selects the latest breakpoint.
func (m *breakpointMenu) open() {
	l := &dialog.List{
		Title: m.look.t("break.title"), Intro: []string{m.look.t("break.intro")}, Hints: m.look.t("break.keys"),
		Reopen: m.open,
	}
	conditions, set := predicate.Presets.Names(), m.session.Breakpoints()
	for _, b := range set {
		if !slices.Contains(conditions, b.Condition) {
			conditions = append(conditions, b.Condition)
		}
		l.Selected = slices.Index(conditions, b.Condition)
	}
	for _, condition := range conditions {
		l.Choices = append(l.Choices, m.choice(condition, set))
	}
	l.Choices = append(l.Choices, dialog.Choice{
		Mark: "  ", Name: m.look.t("find.other"), Note: m.look.t("find.other-note"), Do: func() { m.startCommand("break ") },
	})
	m.dialogs.Open(l)
}

// choice returns the menu item that sets the breakpoint with the given condition or, if it is set, removes it.
func (m *breakpointMenu) choice(condition string, set []session.Breakpoint) dialog.Choice {
	source := condition
	if preset := predicate.Presets.Find(condition); preset != nil {
		source = preset.Source
	}
	c := dialog.Choice{
		Mark: "  ", Name: condition, Note: searchtext.Preset(m.look.lang, condition),
		Do: func() { m.set(condition) }, Play: func() { m.exec.run("find " + source) },
	}
	if i := slices.IndexFunc(set, func(b session.Breakpoint) bool { return b.Condition == condition }); i >= 0 {
		c.Mark, c.Note = string(m.look.theme.Glyph.Yes)+" ", m.look.t("break.hits", "n", set[i].Hits)
		c.Do = func() { m.exec.run("unbreak " + strconv.Itoa(set[i].ID)) }
	}
	return c
}

// set sets a breakpoint and lets time pass. A healthy cluster hits no preset, so the notice says what to do next.
func (m *breakpointMenu) set(preset string) {
	if m.exec.run("break " + preset); m.notices.failed {
		return
	}
	m.clock.runIf(m.mode.blocksTime() == "")
	if m.inFreePlay() {
		m.notices.info(m.look.t("break.provoke", "condition", preset))
	}
}

// breakpointSummary returns the conditions of the breakpoints for the status bar, or "".
func breakpointSummary(all []session.Breakpoint) string {
	switch len(all) {
	case 0:
		return ""
	case 1:
		return all[0].Condition
	}
	return all[0].Condition + " +" + strconv.Itoa(len(all)-1)
}
