package i18n_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // defines the -rewrite flag

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/lessons/i18n/manual"
)

// TestReference checks that the generated pages are up to date. -rewrite updates them.
func TestReference(t *testing.T) {
	for path, want := range map[string]string{
		"../../docs/rules.md": rulesPage(), "../../docs/glossary.md": glossary.Reference(),
		"../../docs/commands.md": commandsPage(),
	} {
		if flag.Lookup("rewrite").Value.String() == "true" {
			if err := os.WriteFile(path, []byte(want), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := os.ReadFile(path); err != nil || string(got) != want {
			t.Errorf("%s is out of date (%v): run go test ./lessons/i18n -rewrite", path, err)
		}
	}
}

// rulesPage renders docs/rules.md: the rules that can be switched off, and the invariants.
func rulesPage() string {
	var b strings.Builder
	b.WriteString(ruleIntro)
	for _, part := range []struct {
		title, explain string
		safety         bool
	}{
		{"Safety", "Without any one of these, the cluster can violate an invariant: it loses a write, its members\n" +
			"diverge, or a client gets a wrong response.", true},
		{"Progress", "Without any one of these, the cluster is slower or less available, but still correct.", false},
	} {
		head := i18n.Text("page.rules")[i18n.English]
		fmt.Fprintf(&b, "\n## %s\n\n%s\n\n%s\n|---|---|---|---|\n", part.title, part.explain, head)
		for _, r := range config.Rules() {
			if r.Safety == part.safety {
				fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n",
					r.Name, i18n.Rule(i18n.English, r.Name), i18n.Rule(i18n.Chinese, r.Name), r.Source)
			}
		}
	}
	b.WriteString(invariantIntro + i18n.Text("page.invariants")[i18n.English] + "\n|---|---|---|---|\n")
	for _, p := range invariant.Names() {
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n",
			p.Name, i18n.Invariant(i18n.English, p.Name), i18n.Invariant(i18n.Chinese, p.Name), p.Source)
	}
	return b.String()
}

const ruleIntro = `# Rules

This page is generated from config.Rules. To update it, run: go test ./lessons/i18n -rewrite

Each rule can be switched off and on again at any time (rule NAME off), or for a whole run (--rule NAME=off). A rule is
a switch at the one place in the code where it applies, so what you see without it is what that code really does. The
invariants below are checked continuously. A violation is reported, and never crashes the program.
`

const invariantIntro = `
## Invariants

These hold under any faults, provided that every rule is on and no disk silently loses or corrupts data. They are
checked after every event.

`

// groupTitles are the headings of docs/commands.md.
var groupTitles = map[string]string{
	"time": "Time", "nodes": "Members", "network": "Network", "lab": "Load and chaos", "timers": "Election timers",
	"clients": "Clients", "admin": "Administration", "session": "Session",
	"search": "Search and breakpoints", "audience": "Presentation",
}

// commandsPage renders docs/commands.md: every command by group, with usage, help, flags and an example.
func commandsPage() string {
	var b strings.Builder
	b.WriteString(commandIntro)
	for _, group := range groups() {
		fmt.Fprintf(&b, "\n## %s\n", groupTitles[group])
		for _, s := range command.Specs() {
			if s.Group == group {
				writeSpec(&b, s)
			}
		}
	}
	b.WriteString("\n## Message types\n\n")
	b.WriteString("| etcdscope | etcd |\n|---|---|\n")
	for _, k := range predicate.MessageKinds {
		fmt.Fprintf(&b, "| `%s` | `%s` |\n", k.Name, k.Etcd)
	}
	return b.String()
}

func writeSpec(b *strings.Builder, s *command.Spec) {
	help := manual.Help(s)
	fmt.Fprintf(b, "\n### %s\n\n    %s\n\n%s\n%s\n", s.Name, strings.ReplaceAll(s.Usage, " | ", "\n    "),
		help[i18n.English], help[i18n.Chinese])
	if len(s.Aliases) > 0 {
		fmt.Fprintf(b, "\nAliases: %s.\n", predicate.CodeList(s.Aliases))
	}
	if len(s.Flags) > 0 {
		b.WriteString("\n| Flag | Description |\n|---|---|\n")
	}
	for _, f := range s.Flags {
		fmt.Fprintf(b, "| `%s` | %s |\n", strings.ReplaceAll(strings.TrimSpace("--"+f.Name+" "+f.Value), "|",
			`\|`), f.Help)
	}
	fmt.Fprintf(b, "\nExample: `%s`\n", s.Example)
}

const commandIntro = `# Commands

This page is generated from the registry in cluster/command. To update it, run: go test ./lessons/i18n -rewrite

The prompt, key bindings, lessons, scripts, tests and saved sessions all use this language, one command per line.
A line that starts with # is a comment, and so is the rest of a line after "# " (except in the predicate of run until).

* A member is n1 to n9, or leader: the member that currently leads the highest term. Separate several members with
  spaces or commas; all means every member.
* A link is "A B" for both directions or "A->B" for one. On either side of an arrow, any means every member.
* A message in flight is # followed by its number.
* A duration is in ticks (40, 40ticks) or in time (250us, 200ms, 1.5s, 2min). A bare number means ticks.
* Keys and values are single tokens. Quotes preserve spaces ("a b", 'a b'). Outside '...', a backslash starts an escape:
  \n, \t, \r, \xNN, \\, or \ before any other character. A quoted token is never an option, and -- ends the options.
* After the key and the value, via n1, by c1, tag w and max 60 can be written without dashes.
* An etcdctl command line works unchanged, and its output matches etcdctl 3.7: etcdctl get x -w json.
`

// groups lists the groups of commands in the order of docs/commands.md.
func groups() []string {
	return []string{"time", "nodes", "network", "lab", "timers", "clients", "admin", "search", "session", "audience"}
}
