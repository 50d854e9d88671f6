package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/settings"
)

// onDisk reads any path, so that lesson files need not lie in one directory.
type onDisk struct{}

// ReadFile implements fs.ReadFileFS: a file may be endless.
func (onDisk) ReadFile(name string) ([]byte, error) {
	text, err := readFile(name)
	return []byte(text), errors.Unwrap(err)
}

// Open implements fs.FS.
func (onDisk) Open(name string) (fs.File, error) { return os.Open(name) }

func (a *app) lessonVerify() *cobra.Command {
	watch := false
	c := &cobra.Command{
		Use:   "verify [FILES]",
		Short: "Play lesson files without a terminal and check every promise in them",
		Long: "Parse, lint and play lessons without a terminal. Without FILES the course that comes with the program.\n" +
			"The exit code is 1 when a lesson has a problem.",
		Example: "etcdscope lesson verify my-lesson.md\netcdscope lesson verify --watch my-lesson.md",
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return []string{"md"}, cobra.ShellCompDirectiveFilterFileExt
		},
		RunE: func(c *cobra.Command, args []string) error {
			if watch && len(args) > 0 {
				return a.verifyAgain(c, args)
			}
			report, err := verify(args)
			if err != nil {
				return err
			}
			_, err = fmt.Fprint(c.OutOrStdout(), frame.SafeLines(report.In(a.words())))
			if !report.OK() {
				err = failed{errors.New(i18n.Problems(a.words(), len(report.Problems)))}
			}
			return err
		},
	}
	c.Flags().BoolVar(&watch, "watch", false, "check again whenever a file is saved, until ctrl+c")
	return c
}

// saveInterval is how often --watch looks whether a file was saved.
const saveInterval = 300 * time.Millisecond

// verifyAgain checks the files now and whenever one of them is saved.
func (a *app) verifyAgain(c *cobra.Command, names []string) error {
	last := ""
	for {
		if now := saved(names); now != last {
			last = now
			report, err := verify(names)
			if err != nil {
				return err
			}
			text := frame.SafeLines(report.In(a.words())) + i18n.Problems(a.words(), len(report.Problems))
			if _, err := fmt.Fprintln(c.OutOrStdout(), text+"\n"); err != nil {
				return err
			}
		}
		select {
		case <-c.Context().Done():
			return nil
		case <-time.After(saveInterval):
		}
	}
}

// saved changes when one of the files does. A file that an editor is replacing counts as the one before.
func saved(names []string) string {
	var b strings.Builder
	for _, name := range names {
		if info, err := os.Stat(name); err == nil {
			fmt.Fprint(&b, info.ModTime().UnixNano(), " ", info.Size(), " ")
		}
	}
	return b.String()
}

func (a *app) lessonNew() *cobra.Command {
	return &cobra.Command{
		Use:     "new NAME",
		Short:   "Write a lesson to begin your own with, in the language of the program",
		Long:    "Write NAME.md, a whole lesson that works, to begin your own with. It speaks one language: --lang en or zh.",
		Example: "etcdscope lesson new my-lesson\netcdscope lesson my-lesson.md",
		Args:    exactlyOne,
		RunE: func(c *cobra.Command, args []string) error {
			id := strings.TrimSuffix(filepath.Base(args[0]), ".md")
			if !lessons.IsID(id) {
				return &errdefs.CommandError{Reason: errdefs.BadLessonName, Text: id}
			}
			name := filepath.Join(filepath.Dir(args[0]), id+".md")
			if l, taken := lessons.Find(id); taken { // they would share the progress of learners
				why := i18n.FormatAll(i18n.Text("fix.two-ids"), "id", id, "file", "lessons/course/"+l.File)
				return lessons.Problems{{File: name, Msg: why}}
			}
			f, err := os.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644) // what is there stays
			if err != nil {
				return readError(name, err)
			}
			lang, _ := a.language(settings.LoadSettings(settings.SettingsPath()).Lang)
			_, err = f.WriteString(lessons.NewLesson(id, lang))
			if err = errors.Join(err, f.Close()); err == nil {
				_, err = fmt.Fprintln(c.OutOrStdout(), i18n.Text("lesson.written").In(a.words(), "file", name))
			}
			return err
		},
	}
}

// verify plays the named files, or the course.
func verify(names []string) (lessons.Report, error) {
	if len(names) == 0 {
		return lessons.Verify(lessons.CourseFS(), lessons.CourseNames()), nil
	}
	for _, name := range names {
		if _, err := os.Stat(name); err != nil {
			return lessons.Report{}, readError(name, err)
		}
	}
	return lessons.Verify(onDisk{}, names), nil
}

func (a *app) lessonTrace() *cobra.Command {
	return &cobra.Command{
		Use:               "trace ID",
		Short:             "Play the solutions of a lesson and write down what happens",
		Args:              exactlyOne,
		ValidArgsFunction: completeLessons,
		RunE: func(c *cobra.Command, args []string) error {
			l, err := findLesson(args[0])
			if err != nil {
				return err
			}
			text, err := lessons.Trace(l)
			if err != nil {
				return err
			}
			_, err = fmt.Fprint(c.OutOrStdout(), frame.SafeLines(text))
			return err
		},
	}
}
