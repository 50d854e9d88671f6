package main

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/tui/record/handout"
)

func (a *app) handoutCommand() *cobra.Command {
	answers, replace, file := false, false, ""
	c := &cobra.Command{
		Use:   "handout LESSON",
		Short: "Export a lesson as a printable worksheet",
		Long: "Export a lesson as a worksheet with the events, the members' state and the questions. LESSON is\n" +
			"an ID from `etcdscope lesson list`, or a lesson file. HTML output is one file with figures, laid\n" +
			"out for A4; Markdown output uses tables instead.",
		Example: "etcdscope handout write -o write.html\netcdscope handout write --answers -o teacher.html\n" +
			"etcdscope handout my-lesson.md --lang zh",
		Args:              exactlyOne,
		ValidArgsFunction: completeLessons,
		RunE: func(_ *cobra.Command, args []string) error {
			return a.writeHandout(args[0], answers, file, replace)
		},
	}
	c.Flags().BoolVar(&answers, "answers", false, "include the answers and explanations")
	c.Flags().StringVarP(&file, "out", "o", "", "output FILE.html or FILE.md (default Markdown on stdout)")
	c.Flags().BoolVar(&replace, "replace", false, "overwrite an existing file")
	return c
}

// writeHandout writes the handout in the format given by the extension of file, or prints Markdown if file is "".
func (a *app) writeHandout(name string, answers bool, file string, replace bool) error {
	kind := strings.ToLower(filepath.Ext(file))
	if file != "" && kind != ".html" && kind != ".md" {
		return fmt.Errorf("--out: %w", &errdefs.CommandError{
			Reason: errdefs.InvalidArgument, Text: file, Hint: "FILE.html, FILE.md",
		})
	}
	l, err := findLesson(name)
	if err != nil {
		return err
	}
	o, err := a.options()
	if err != nil {
		return err
	}
	sheet, err := handout.New(l, handout.Options{
		Lang: o.Lang, Answers: answers, Name: name, Sessions: o.Sessions,
	})
	if err != nil {
		return err
	}
	text := sheet.Markdown()
	if kind == ".html" {
		text = sheet.HTML()
	}
	if file == "" {
		_, err = fmt.Fprint(a.out, text)
		return err
	}
	return writeFile(file, replace, []byte(text))
}
