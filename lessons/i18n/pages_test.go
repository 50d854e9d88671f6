package i18n_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // its flag -rewrite

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/lessons/i18n/manual"
)

// TestReference compares the generated pages with the tables they come from; -rewrite renews them.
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
			t.Errorf("%s is not what the tables say (%v): go test ./lessons/i18n -rewrite", path, err)
		}
	}
}

// rulesPage renders docs/rules.md: every rule that can be switched off, and every promise that is watched.
func rulesPage() string {
	var b strings.Builder
	b.WriteString(ruleIntro)
	for _, part := range []struct {
		title, explain string
		safety         bool
	}{
		{"Safety", "Without one of them the cluster breaks a promise: a write is lost, members differ, a client hears\n" +
			"what is not so.", true},
		{"Progress", "Without one of them the cluster is slower, or waits where it need not, but is never wrong.", false},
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
	b.WriteString(promiseIntro + i18n.Text("page.promises")[i18n.English] + "\n|---|---|---|---|\n")
	for _, p := range invariant.Names() {
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n",
			p.Name, i18n.Invariant(i18n.English, p.Name), i18n.Invariant(i18n.Chinese, p.Name), p.Source)
	}
	return b.String()
}

const ruleIntro = `# Rules

This page is generated from config.Rules; go test ./lessons/i18n -rewrite renews it.

Each rule can be switched off, and on again, at any moment (rule NAME off), or for a whole run (--rule NAME=off). It is
read at the one place of the running code where it acts, so what is shown without it is what that code then does. The
promises below are watched all the time, and a broken one is shown; the program never crashes over it.
`

const promiseIntro = `
## Promises

They hold whatever breaks, as long as every rule is on and no disk lies. Each is watched after every event.

`

// groupTitles are the headings of the reference page.
var groupTitles = map[string]string{
	"time": "Time", "nodes": "Members", "network": "Network", "timers": "Election timers",
	"clients": "Clients", "admin": "Administration", "session": "Session", "audience": "For those who watch",
}

// commandsPage renders docs/commands.md: every command by group with usage, help, flags and an example.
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
	b.WriteString("\n## Kinds of messages\n\n")
	b.WriteString("| here | etcd |\n|---|---|\n")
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
		fmt.Fprintf(b, "\nAlso written %s.\n", predicate.CodeList(s.Aliases))
	}
	if len(s.Flags) > 0 {
		b.WriteString("\n| flag | meaning |\n|---|---|\n")
	}
	for _, f := range s.Flags {
		fmt.Fprintf(b, "| `%s` | %s |\n", strings.ReplaceAll(strings.TrimSpace("--"+f.Name+" "+f.Value), "|",
			`\|`), f.Help)
	}
	fmt.Fprintf(b, "\nExample: `%s`\n", s.Example)
}

const commandIntro = `# Commands

This page is generated from the registry of cluster/command; go test ./lessons/i18n -rewrite renews it.

The prompt, the keys, lessons, scripts, tests and recordings speak this language, one command a line.
A line that begins with # is a comment, and so is what follows a # with a blank behind it (not in the
predicate of run until).

* A member is n1 to n9, or leader: the member that leads the highest term at this moment. Where several
  members may stand, part them with blanks or commas; all is every member.
* A link is "A B" for both directions or "A->B" for one. any stands for every member on its side of an arrow.
* A message in flight is # and its number.
* A duration is ticks (40, 40ticks) or time (250us, 200ms, 1.5s, 2min). A bare number is ticks.
* Keys and values are words. Quotes keep blanks ("a b", 'a b'); outside '...' a backslash escapes: \n, \t, \r,
  \xNN, \\ and \ before any other sign. A word in quotes is never an option; -- ends the options.
* via n1, by c1, tag w and max 60 may be written without dashes, behind the key and the value.
* A line for etcdctl works as it is, and its answer looks as etcdctl 3.7 prints it: etcdctl get x -w json.
`

// groups lists the groups of commands in the order of the reference page.
func groups() []string {
	return []string{"time", "nodes", "network", "timers", "clients", "admin", "session", "audience"}
}
