// Package manual formats the help for the simulator's commands. The descriptions are in the catalog, in commands.txt.
package manual

import (
	"fmt"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/lessons/i18n"
)

// Help describes a command in one or two sentences.
func Help(s *command.Spec) i18n.String {
	return i18n.Text("command." + strings.ReplaceAll(s.Name, " ", "-"))
}

// Explain returns the help for a command, a list of the commands that start with a word such as "member", or, if name
// is empty, a list of all commands by group. Flags are described in English only.
func Explain(l i18n.Lang, name string) string {
	if spec, ok := command.Lookup(name); ok {
		return explain(l, spec)
	}
	var b strings.Builder
	group := ""
	for _, spec := range command.Specs() {
		switch {
		case name != "" && !strings.HasPrefix(spec.Name, name+" "):
			continue
		case name == "" && spec.Group != group:
			group = spec.Group
			b.WriteString(group + "\n")
		}
		fmt.Fprintf(&b, "  %-18s %s\n", spec.Name, Help(spec)[l])
	}
	return strings.TrimSuffix(b.String(), "\n")
}

func explain(l i18n.Lang, s *command.Spec) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n%s\n", s.Usage, Help(s)[l])
	for _, f := range s.Flags {
		fmt.Fprintf(&b, "  --%-18s %s\n", strings.TrimSpace(f.Name+" "+f.Value), f.Help)
	}
	if len(s.Aliases) > 0 {
		b.WriteString(i18n.Text("command-more.also")[l] + strings.Join(s.Aliases, ", ") + "\n")
	}
	b.WriteString(i18n.Text("command-more.example")[l] + s.Example)
	listNames(&b, s.Names())
	return b.String()
}

// listNames writes names in lines of at most 80 columns.
func listNames(b *strings.Builder, names []string) {
	room := 0
	for _, name := range names {
		if room -= len(name) + 1; room < 0 {
			b.WriteString("\n ")
			room = 76 - len(name)
		}
		b.WriteString(" " + name)
	}
}
