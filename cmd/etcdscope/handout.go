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
		Short: "A lesson on paper: its questions with boxes to tick, as Markdown or HTML",
		Long: "Write down a lesson for a class without computers: what happened, how the members stand, questions\n" +
			"with boxes to tick and room for the reason. LESSON is one of `etcdscope lesson list`, or a lesson's file.\n" +
			"HTML is one file with pictures, to print on A4; Markdown has tables for them.",
		Example: "etcdscope handout write -o write.html\netcdscope handout write --answers -o teacher.html\n" +
			"etcdscope handout my-lesson.md --lang zh",
		Args:              exactlyOne,
		ValidArgsFunction: completeLessons,
		RunE:              func(_ *cobra.Command, args []string) error { return a.handOut(args[0], answers, file, replace) },
	}
	c.Flags().BoolVar(&answers, "answers", false, "with the right answers and the reasons, for the teacher")
	c.Flags().StringVarP(&file, "out", "o", "", "FILE.html or FILE.md; without it Markdown is printed")
	c.Flags().BoolVar(&replace, "replace", false, "replace a file that is there")
	return c
}

// handOut prints a lesson, or writes it in the format that the name of the file asks for.
func (a *app) handOut(name string, answers bool, file string, replace bool) error {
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
