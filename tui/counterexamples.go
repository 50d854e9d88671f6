package tui

import (
	"slices"

	"etcdscope/cluster/command"
	"etcdscope/cluster/fuzz"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n/searchtext"
	"etcdscope/tui/dialog"
)

// counterexamples implements the list of invariants, and plays the runs in which they are violated.
type counterexamples struct {
	noHooks
	*runs
	clock *playClock
	exec  *executor
	open  func(s *session.Session, title string) // replaces the session
}

func (c *counterexamples) beforeCommand(_ string, call *command.Call) bool {
	switch {
	case call.Action == command.Invariants:
		c.listInvariants()
	case call.Action != command.Counterexample:
		return false
	case c.unavailable(call.Spec.Name) != nil:
		c.notices.report(c.unavailable(call.Spec.Name))
	default:
		c.confirmLeave(func() { c.play(call.Name) })
	}
	return true
}

// play replaces the session with a rule's counterexample, and animates it up to the failure.
func (c *counterexamples) play(rule string) {
	example, err := fuzz.OpenCounterexample(rule, c.opt.Sessions)
	if err != nil {
		c.notices.report(err)
		return
	}
	c.open(example.Session, c.look.t("counterexample.title", "rule", rule))
	if p, free := c.mode.(*freePlay); free {
		p.invariant = example.Invariant
	}
	c.clock.playScript(c.session.Oldest())
	c.notices.info(searchtext.Conclusion(c.look.lang, example))
}

func (c *counterexamples) listInvariants() {
	examples, err := fuzz.Counterexamples()
	c.notices.report(err)
	t := c.look.t
	l := &dialog.List{
		Title: t("invariants.title"), Intro: []string{t("invariants.intro")}, Hints: t("invariants.keys"),
		Reopen: c.listInvariants,
	}
	for _, s := range searchtext.Invariants(c.look.lang, c.focused().Violations()) {
		l.Choices = append(l.Choices, c.invariantChoice(&s, examples))
	}
	l.EnableSearch("")
	c.dialogs.Open(l)
}

// invariantChoice returns a list item that goes to the invariant's first violation, or plays a counterexample.
func (c *counterexamples) invariantChoice(s *searchtext.InvariantStatus, examples []fuzz.RuleScenario) dialog.Choice {
	glyph := &c.look.theme.Glyph
	choice := dialog.Choice{
		Mark: string(glyph.Yes) + " ", Name: s.Title, Note: s.Statement + " (" + s.Name + "; " + s.Source + ")",
		Do:   func() { c.notices.info(c.look.t("invariants.intact", "title", s.Title)) },
		Play: func() { c.notices.warn(c.look.t("invariants.no-example", "title", s.Title)) },
	}
	if s.Violation != nil {
		choice.Mark, choice.Do = string(glyph.No)+" ", func() { c.exec.run(c.seekCommand(s.Violation.Event)) }
	}
	// Prefer a counterexample that disables only one rule.
	if i := slices.IndexFunc(examples, func(e fuzz.RuleScenario) bool {
		return e.Invariant == s.Name && len(e.Config.Off) == 0
	}); i >= 0 {
		choice.Play = func() { c.exec.run("counterexample " + examples[i].Rule) }
	}
	return choice
}
