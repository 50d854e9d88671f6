package plain

import (
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/manual"
)

// help prints the help for one name, for all names, or, without an argument, the basics.
func (t *repl) help(name string) bool {
	for _, w := range builtins() {
		if w.name == name {
			t.print(w.usage + "\n" + t.text("plain-word."+w.name))
			return true
		}
	}
	switch {
	case name == "all":
		t.listBuiltins()
	case name == "rule" && t.s != nil:
		spec, _ := command.Lookup(name)
		t.print(spec.Usage + "\n" + manual.Help(spec)[t.lang()])
		t.rules()
	case name != "":
		t.explain(name)
	default:
		for _, name := range i18n.Keys("plain-first.*") { // in catalog order
			t.say("plain-first." + name)
		}
	}
	return true
}

// listBuiltins lists the built-ins and commands that are currently available, one per line.
func (t *repl) listBuiltins() {
	for _, w := range builtins() {
		if (!w.lesson || t.lesson != nil) && (!w.play || t.s != nil) {
			t.say("plain.usage-help", "usage", w.usage, "help", t.text("plain-word."+w.name))
		}
	}
	for _, spec := range command.Specs() {
		t.say("plain.usage-help", "usage", spec.Usage, "help", manual.Help(spec)[t.lang()])
	}
}

// explain prints the manual entry for a command.
func (t *repl) explain(name string) {
	if _, err := command.Parse("help "+name, config.MaxNodes, 0); err != nil {
		t.printError(err)
		return
	}
	t.print(manual.Explain(t.lang(), strings.Join(strings.Fields(name), " ")))
}
