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
	"etcdscope/tui/lessonpage"
	"etcdscope/tui/settings"
)

// osFS is an fs.FS that accepts any OS path, so that lesson files need not share a directory.
type osFS struct{}

// ReadFile implements fs.ReadFileFS. It limits the size, because a file such as /dev/zero never ends.
func (osFS) ReadFile(name string) ([]byte, error) {
	text, err := readFile(name)
	return []byte(text), errors.Unwrap(err)
}

// Open implements fs.FS.
func (osFS) Open(name string) (fs.File, error) { return os.Open(name) }

func (a *app) lessonVerify() *cobra.Command {
	watch := false
	c := &cobra.Command{
		Use:   "verify [FILES]",
		Short: "Validate lesson files and check their assertions",
		Long: "Parse, lint and play lessons without a terminal. Without FILES, verify the built-in course.\n" +
			"The exit code is 1 if a lesson has a problem.",
		Example: "etcdscope lesson verify my-lesson.md\netcdscope lesson verify --watch my-lesson.md",
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return []string{"md"}, cobra.ShellCompDirectiveFilterFileExt
		},
		RunE: func(c *cobra.Command, args []string) error {
			if watch && len(args) > 0 {
				return a.watchAndVerify(c, args)
			}
			report, err := verify(args)
			if err != nil {
				return err
			}
			_, err = fmt.Fprint(c.OutOrStdout(), frame.SafeLines(report.In(a.outputLang())))
			if !report.OK() {
				err = failure{errors.New(i18n.ProblemCount(a.outputLang(), len(report.Problems)))}
			}
			return err
		},
	}
	c.Flags().BoolVar(&watch, "watch", false, "verify again whenever a file changes, until interrupted")
	return c
}

// watchInterval is how often --watch polls the files.
const watchInterval = 300 * time.Millisecond

// watchAndVerify verifies the files now and again whenever one of them changes.
func (a *app) watchAndVerify(c *cobra.Command, names []string) error {
	last := ""
	for {
		if now := fileStamps(names); now != last {
			last = now
			report, err := verify(names)
			if err != nil {
				return err
			}
			text := frame.SafeLines(report.In(a.outputLang())) + i18n.ProblemCount(a.outputLang(), len(report.Problems))
			if _, err := fmt.Fprintln(c.OutOrStdout(), text+"\n"); err != nil {
				return err
			}
		}
		select {
		case <-c.Context().Done():
			return nil
		case <-time.After(watchInterval):
		}
	}
}

// fileStamps returns the modification times and sizes of the files. It skips files that cannot be examined.
func fileStamps(names []string) string {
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
		Short:   "Create a lesson from a template",
		Long:    "Create NAME.md, a complete working lesson to edit. Use --lang en or zh to choose its language.",
		Example: "etcdscope lesson new my-lesson\netcdscope lesson my-lesson.md",
		Args:    exactlyOne,
		RunE: func(c *cobra.Command, args []string) error {
			id := strings.TrimSuffix(filepath.Base(args[0]), ".md")
			if !lessons.IsID(id) {
				return &errdefs.CommandError{Reason: errdefs.BadLessonName, Text: id}
			}
			name := filepath.Join(filepath.Dir(args[0]), id+".md")
			if l, taken := lessons.Find(id); taken { // progress is stored by lesson ID
				why := i18n.FormatAll(i18n.Text("fix.two-ids"), "id", id, "file", "lessons/course/"+l.File)
				return lessons.Problems{{File: name, Msg: why}}
			}
			f, err := os.OpenFile(name, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o644) // never overwrite
			if err != nil {
				return readError(name, err)
			}
			lang, _ := a.language(settings.LoadSettings(settings.SettingsPath()).Lang)
			_, err = f.WriteString(lessons.NewLesson(id, lang))
			if err = errors.Join(err, f.Close()); err == nil {
				_, err = fmt.Fprintln(c.OutOrStdout(), i18n.Text("lesson.written").In(a.outputLang(), "file", name))
			}
			return err
		},
	}
}

// verify verifies the named lesson files, or the built-in course if there are none.
func verify(names []string) (lessons.Report, error) {
	if len(names) == 0 {
		return lessons.VerifyPictures(lessons.CourseFS(), lessons.CourseNames(), lessonpage.Locate), nil
	}
	for _, name := range names {
		if _, err := os.Stat(name); err != nil {
			return lessons.Report{}, readError(name, err)
		}
	}
	return lessons.VerifyPictures(osFS{}, names, lessonpage.Locate), nil
}

func (a *app) lessonTrace() *cobra.Command {
	return &cobra.Command{
		Use:               "trace ID",
		Short:             "Play a lesson's solutions and print a transcript",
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
