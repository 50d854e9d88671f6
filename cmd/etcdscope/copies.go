package main

import (
	"fmt"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/copying"
	"etcdscope/tui/frame"
)

// copiesDemo is the one demo that is not about etcd.
const copiesDemo = "copies"

// showCopies shows the model of replication without Raft, or prints what comes of a write in it.
func (a *app) showCopies() error {
	o, err := a.options()
	if err != nil {
		return err
	}
	l := o.Lang
	if !a.interactive() {
		table := strings.Join(frame.Columns(i18n.CopiesTable(l)), "\n")
		_, err := fmt.Fprintf(a.out, "%s\n\n%s\n\n%s\n", i18n.Text("copies.intro")[l], table, i18n.Text("copies.try")[l])
		return err
	}
	return a.runCopies(copying.NewForTerminal(l, o.Theme, o.ASCII, a.env))
}
