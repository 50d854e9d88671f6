package dialog

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/fuzz"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/searchtext"
)

// RuleMenu lets the user switch rules off and on, and play their counterexamples.
type RuleMenu struct {
	Host
	On       func(rule string) bool
	Command  func(line string)
	Examples []fuzz.RuleScenario // the counterexample of each rule
}

// Show opens the menu. It lists the rules recommended for beginners, each labelled with the failure that it prevents,
// then any other disabled rules, and last an item that opens the full list.
func (m *RuleMenu) Show() {
	all := config.Rules()
	whole := func() { m.listAll("", "") }
	l := &List{Title: m.Message("rules-menu.title"), Reopen: m.Show, OpenFull: whole}
	l.Intro, l.Hints = []string{m.Message("rules-menu.first")}, m.Message("rules-menu.keys")
	for i := range i18n.StarterRules {
		l.Choices = append(l.Choices, m.starterRule(&i18n.StarterRules[i], m.On(i18n.StarterRules[i].Name)))
	}
	for _, r := range all {
		first := slices.ContainsFunc(i18n.StarterRules, func(f i18n.StarterRule) bool { return f.Name == r.Name })
		if !first && !m.On(r.Name) {
			l.Choices = append(l.Choices, m.ruleOff(r.Name, r.Name))
		}
	}
	off := string(m.theme().Glyph.No) + " "
	l.Selected = max(0, slices.IndexFunc(l.Choices, func(c Choice) bool { return c.Mark == off }))
	name := m.Message("rules-menu.all", "n", len(all))
	l.Choices = append(l.Choices, Choice{Mark: "  ", Name: name, Note: "/", Do: whole})
	m.Open(l)
}

// starterRule returns a choice that toggles r. On disabling the rule, it explains how to observe the effect.
func (m *RuleMenu) starterRule(r *i18n.StarterRule, on bool) Choice {
	l := m.lang()
	if !on {
		return m.ruleOff(r.Name, r.Consequence.In(l))
	}
	return Choice{Mark: "  ", Name: r.Consequence.In(l), Note: r.Name, Play: m.play(r.Name), Do: func() {
		m.Command("rule " + r.Name + " off")
		m.Notify(m.Message("counterexample.offer", "rule", r.Name))
	}}
}

// ruleOff returns a choice that re-enables a disabled rule.
func (m *RuleMenu) ruleOff(name, text string) Choice {
	return Choice{
		Mark: string(m.theme().Glyph.No) + " ", Name: text, Note: name + m.Message("rules-menu.off"),
		Do: func() { m.Command("rule " + name + " on") }, Play: m.play(name),
	}
}

// listAll opens the list of all rules, filtered by query. The parameter at names the rule to select.
func (m *RuleMenu) listAll(at, query string) {
	l := &List{
		Title: m.Message("rules-menu.title"), Intro: []string{m.Message("rules-menu.what-for"), m.Message("rules-menu.twin")},
		Hints: m.Message("rules-menu.keys"),
	}
	for _, r := range config.Rules() {
		l.Choices = append(l.Choices, m.ruleChoice(l, r, m.On(r.Name)))
	}
	l.EnableSearch(query)
	l.Reopen = func() { m.listAll(l.Current(), l.Query) }
	l.Selected = max(0, slices.IndexFunc(l.Choices, func(c Choice) bool { return c.Name == at }))
	m.Open(l)
}

// ruleChoice returns a choice that toggles r and reopens the list at the same position.
func (m *RuleMenu) ruleChoice(l *List, r config.Rule, on bool) Choice {
	mark, line := string(m.theme().Glyph.Yes), "rule "+r.Name+" off"
	if !on {
		mark, line = string(m.theme().Glyph.No), "rule "+r.Name+" on"
	}
	danger := "  "
	if r.Safety {
		danger = string(m.theme().Glyph.Warn) + " "
	}
	whole := i18n.Rule(m.lang(), r.Name) + " (" + r.Source + ")"
	if i := slices.IndexFunc(m.Examples, func(s fuzz.RuleScenario) bool { return s.Rule == r.Name }); i >= 0 {
		whole += " " + searchtext.Announcement(m.lang(), &m.Examples[i])
	}
	return Choice{Mark: mark + " " + danger, Name: r.Name, Note: whole, Play: m.play(r.Name), Do: func() {
		m.Close()
		m.Command(line)
		m.listAll(r.Name, l.Query)
	}}
}

// play returns the action that plays a rule's counterexample.
func (m *RuleMenu) play(rule string) func() {
	return func() { m.Command("counterexample " + rule) }
}
