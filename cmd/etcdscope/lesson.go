package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/settings"
)

func (a *app) lessonCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "lesson [ID]",
		Short: "Start a guided lesson",
		Long: "Start a guided lesson. ID is a name from `etcdscope lesson list`, or a lesson file; ID/STEP\n" +
			"starts at a step. Without ID, start the first unfinished lesson.",
		Example:           "etcdscope lesson election\netcdscope lesson list\netcdscope lesson verify my-lesson.md",
		Args:              atMost(1),
		ValidArgsFunction: completeLessons,
		RunE: func(_ *cobra.Command, args []string) error {
			l, step, err := a.lessonFor(args)
			if err != nil {
				return err
			}
			return a.runLesson(l, step)
		},
	}
	c.AddCommand(a.lessonList(), a.lessonNew(), a.lessonVerify(), a.lessonTrace())
	return c
}

// lessonFor returns the lesson and optional step named by args, or else the first unfinished lesson.
func (a *app) lessonFor(args []string) (l *lessons.Lesson, step string, err error) {
	if len(args) > 0 {
		return findStep(args[0])
	}
	progress := settings.LoadProgress(settings.ProgressPath())
	var first *lessons.Lesson
	for _, chapter := range lessons.Course() {
		for _, l := range chapter.Lessons {
			if first == nil {
				first = l
			}
			if !progress.Lessons[l.ID].Done {
				return l, "", nil
			}
		}
	}
	return first, "", nil
}

// findStep is like findLesson, but also accepts a step of a built-in lesson, such as election/tie.
func findStep(name string) (l *lessons.Lesson, step string, err error) {
	if !strings.HasSuffix(name, ".md") {
		name, step, _ = strings.Cut(strings.ToLower(name), "/")
	}
	if l, err = findLesson(name); err != nil || step == "" {
		return l, "", err
	}
	var steps []string
	for i := range l.Steps {
		steps = append(steps, l.Steps[i].ID)
	}
	if !slices.Contains(steps, step) {
		return nil, "", errdefs.UnknownName(errdefs.Step, step, steps)
	}
	return l, step, nil
}

// findLesson returns the built-in lesson with the given ID, or parses the lesson file if id ends in .md.
func findLesson(id string) (*lessons.Lesson, error) {
	if l, ok := lessons.Find(id); ok && !strings.HasSuffix(id, ".md") {
		return l, nil
	}
	if strings.HasSuffix(id, ".md") {
		text, err := readFile(id)
		if err != nil {
			return nil, err
		}
		return lessons.Parse(filepath.Base(id), []byte(text))
	}
	return nil, errdefs.UnknownName(errdefs.Lesson, id, append(lessonIDs(), "list", "new", "verify", "trace"))
}

// completeLessons completes lesson IDs. It loads the course only when the shell requests completions.
func completeLessons(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	return lessonIDs(), cobra.ShellCompDirectiveDefault
}

func lessonIDs() []string {
	var ids []string
	for _, chapter := range lessons.Course() {
		for _, l := range chapter.Lessons {
			ids = append(ids, l.ID)
		}
	}
	return ids
}

// runLesson plays a lesson in the TUI or in plain mode.
func (a *app) runLesson(l *lessons.Lesson, step string) error {
	o, err := a.options()
	if err != nil {
		return err
	}
	o.Step = step
	if !a.interactive() {
		return a.plainLesson(l, o)
	}
	o.Lesson = l
	return a.runTUI(o)
}

func (a *app) lessonList() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Short: "List the lessons and your progress",
		Args:  atMost(0),
		RunE: func(c *cobra.Command, _ []string) error {
			o, err := a.options()
			if err != nil {
				return err
			}
			_, err = fmt.Fprint(c.OutOrStdout(), courseTable(o.Lang, settings.LoadProgress(o.ProgressPath)))
			return err
		},
	}
}

// courseTable formats the list of lessons, one per line.
func courseTable(lang i18n.Lang, progress *lessons.Progress) string {
	var b strings.Builder
	l := lang
	for _, chapter := range lessons.Course() {
		b.WriteString(chapter.Title.In(lang) + "\n")
		for _, x := range chapter.Lessons {
			state := ""
			if progress.Lessons[x.ID].Done {
				state = "  " + i18n.Text("lesson.done").In(l)
			}
			fmt.Fprintf(&b, "  %-15s %2d %s  %s%s\n", x.ID, x.Minutes, i18n.Text("lesson.minutes")[l], x.Title.In(lang), state)
		}
	}
	return b.String()
}
