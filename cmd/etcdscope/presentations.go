package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/tui/frame"
)

// completePresentations returns completions for the built-in presentations.
func completePresentations() []cobra.Completion {
	var out []cobra.Completion
	for _, t := range talk.Scenes() {
		out = append(out, cobra.CompletionWithDesc(t.Name(), t.Title[i18n.English]))
	}
	return out
}

// listPresentations prints the name and title of each built-in presentation.
func (a *app) listPresentations() error {
	o, err := a.options()
	if err != nil {
		return err
	}
	rows := [][]string{}
	for _, t := range talk.Scenes() {
		rows = append(rows, []string{t.Name(), t.Title.In(o.Lang)})
	}
	list := strings.Join(frame.Columns(rows), "\n")
	_, err = fmt.Fprintf(a.out, "%s\n\n%s\n", list, i18n.Text("demo.scene-list").In(o.Lang))
	return err
}
