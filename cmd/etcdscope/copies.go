package main

import (
	"fmt"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/copying"
	"etcdscope/tui/frame"
)

// copiesDemo is the name of the naive replication demo, the only one that does not simulate etcd.
const copiesDemo = "copies"

// showCopies runs the naive replication demo. Without a terminal it prints a table of outcomes.
func (a *app) showCopies() error {
	o, err := a.options()
	if err != nil {
		return err
	}
	l := o.Lang
	if !a.interactive() {
		table := strings.Join(frame.Columns(i18n.ReplicationTable(l)), "\n")
		_, err := fmt.Fprintf(a.out, "%s\n\n%s\n\n%s\n", i18n.Text("copies.intro")[l], table, i18n.Text("copies.try")[l])
		return err
	}
	a.applyPreferences(&o)
	return a.runCopies(copying.NewForTerminal(l, o.Theme, o.ASCII, a.env))
}
