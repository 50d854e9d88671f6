package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/talk"
	"etcdscope/tui"
	"etcdscope/tui/present"
	"etcdscope/tui/record"
	"etcdscope/tui/record/director"
	"etcdscope/tui/theme"
)

// recordCmd holds the flags and state of the record command.
type recordCmd struct {
	setup
	out       []string
	size      string
	at        string
	replace   bool
	w, h      int
	presenter *present.Presenter // nil unless recording a script
}

func (a *app) recordCommand() *cobra.Command {
	r := &recordCmd{setup: setup{app: a}}
	c := &cobra.Command{
		Use:   "record FILE|CODE|[lesson|demo] NAME",
		Short: "Record a lesson, demo or run as a video, web page or image",
		Long: "Record a lesson, demo, script, saved session or share code. No terminal is needed, and the\n" +
			"output is reproducible. The file extension selects the format:\n\n" + formatList() +
			"\nA still image shows the final state, or the mark given by --at.",
		Example: "etcdscope record two-leaders -o two.gif\netcdscope record election -o vote.html,vote.srt --lang zh",
		Args: func(c *cobra.Command, args []string) error {
			if len(args) == 0 {
				return exactlyOne(c, args)
			}
			return atMost(2)(c, args)
		},
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return append(completeDemos(), lessonIDs()...), cobra.ShellCompDirectiveDefault
		},
		RunE: func(_ *cobra.Command, args []string) error { return r.start(args) },
	}
	r.flags(c)
	f := c.Flags()
	f.StringSliceVarP(&r.out, "out", "o", nil, "output files, such as vote.gif,vote.srt")
	f.StringVar(&r.size, "size", "120x40", "screen size as COLUMNSxROWS")
	f.StringVar(&r.at, "at", "", "mark at which to take a still image")
	f.BoolVar(&r.replace, "replace", false, "overwrite existing files")
	completeFlag(c, "size", complete([]string{"80x24", "120x40", "200x60"}))
	completeFlag(c, "at", cobra.NoFileCompletions)
	return c
}

// start records the lesson, demo or script named by args to all output files.
func (r *recordCmd) start(args []string) error {
	o, err := r.tuiOptions()
	if err != nil {
		return err
	}
	files, err := r.files()
	if err = cmp.Or(err, r.parseSize(files)); err != nil {
		return err
	}
	title, err := r.find(args, &o)
	if err != nil {
		return err
	}
	m, err := tui.New(o)
	if err != nil {
		return err
	}
	m.Resize(r.w, r.h)
	options := record.Options{Scheme: paper(o.Theme), Title: title, Lang: o.Lang, MarkName: r.at}
	return errors.Join(r.record(files, nil, m, options), m.Close())
}

// Limits of --size, in columns and rows.
const (
	minW, minH = 60, 20 // required by the TUI
	maxW, maxH = 400, 150
)

// parseSize parses and validates --size.
func (r *recordCmd) parseSize(files []outputFile) error {
	maxW, maxH := maxW, maxH
	if slices.ContainsFunc(files, func(f outputFile) bool { return f.ext == ".mp4" }) {
		maxW, maxH = record.VideoColumns, record.VideoRows
	}
	_, err := fmt.Sscanf(r.size+".", "%dx%d.", &r.w, &r.h)
	if err != nil || r.w < minW || r.h < minH || r.w > maxW || r.h > maxH {
		write := fmt.Sprintf("%dx%d … %dx%d", minW, minH, maxW, maxH)
		return fmt.Errorf("--size: %w", &errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: r.size, Hint: write})
	}
	return nil
}

// tuiOptions returns the options for the recorded TUI. They depend on the flags, not on the current terminal.
func (r *recordCmd) tuiOptions() (tui.Options, error) {
	o, err := r.app.options()
	o.ProgressPath, o.SettingsPath, o.Notice = "", "", "" // neither show nor change the user's progress
	o.Lang = r.app.outputLang()
	if err == nil && o.Theme == nil {
		var dark theme.Theme
		dark, err = theme.Named("dark")
		o.Theme = &dark
	}
	return o, err
}

// find configures o to show the lesson, demo or script named by args, and returns its title.
func (r *recordCmd) find(args []string, o *tui.Options) (title string, err error) {
	what := args[len(args)-1]
	l, err := findLessonOrDemo(args)
	if err != nil {
		return "", err
	}
	if l != nil {
		o.Lesson = l
		return l.Title.In(o.Lang), errors.Join(r.rejectClusterFlags(what), r.rejectShowFlag(what))
	}
	o.Title = filepath.Base(what)
	s, t, err := r.begin(what)
	if t == nil || err != nil {
		o.Session = s
		return o.Title, err
	}
	if err := errors.Join(r.dryRun(s, t), r.rejectShowFlag(what)); err != nil {
		return "", err
	}
	o.Start = func(m *tui.App) error {
		r.presenter, err = present.Start(m, present.Plan{Talks: []*talk.Talk{t}, Open: r.cluster})
		return err
	}
	return t.Title.In(o.Lang), nil
}

// rejectShowFlag returns an error if --show is set. It is called when the recorded content selects its own views.
func (r *recordCmd) rejectShowFlag(what string) error {
	if r.app.view == "" {
		return nil
	}
	return fmt.Errorf("--show: %w", &errdefs.CommandError{
		Reason: errdefs.InvalidArgument, Text: what, Hint: "FILE.es, CODE",
	})
}

// findLessonOrDemo returns the lesson or demo named by args, or nil. If both have the same name, args must begin with
// "lesson" or "demo".
func findLessonOrDemo(args []string) (*lessons.Lesson, error) {
	name := args[len(args)-1]
	demo, isDemo := lessons.Demo(name)
	lesson, isLesson := lessons.Find(name)
	switch {
	case len(args) == 2 && args[0] == "demo":
		if !isDemo {
			return nil, errdefs.UnknownName(errdefs.Demo, name, lessons.DemoNames())
		}
		return demo, nil
	case len(args) == 2 && args[0] == "lesson", strings.HasSuffix(name, ".md"):
		return findLesson(name)
	case len(args) == 2:
		return nil, &errdefs.CommandError{
			Reason: errdefs.InvalidArgument, Text: args[0], Hint: "lesson " + name + ", demo " + name,
		}
	case isDemo && isLesson:
		return nil, &errdefs.CommandError{
			Reason: errdefs.InvalidArgument, Text: name, Hint: "lesson " + name + ", demo " + name,
		}
	case isDemo:
		return demo, nil
	}
	return lesson, nil
}

// record recursively opens a writer for each remaining file, and plays the subject once all are open. Files are written
// only when complete, so an interrupted recording leaves no partial file.
func (r *recordCmd) record(left []outputFile, open record.MultiWriter, m *tui.App, o record.Options) error {
	if len(left) == 0 {
		d := director.New(m, o.Lang, open)
		if r.app.recording = true; !isTerminal(r.app.err) {
			r.app.progressOut = nil // keep progress out of log files
		}
		d.Progress = func(done, of int) { r.app.setProgress(uint64(done), uint64(of)) }
		defer r.app.setProgress(1, 1)
		if r.presenter != nil {
			return suggestMarks(d.PlayPresentation(r.presenter))
		}
		return suggestMarks(d.Play())
	}
	f, of := left[0], o
	of.Lang = f.lang
	next := func(w record.Writer) error { return r.record(left[1:], append(open, w), m, o) }
	if f.newWriter == nil {
		return r.writeFrames(f.name, of, next)
	}
	var made bytes.Buffer
	if err := suggestReplace(f.name, disk.CheckWrite(f.name, r.replace)); err != nil {
		return err
	}
	if err := next(f.newWriter(&made, of)); err != nil {
		return err
	}
	return writeFile(f.name, r.replace, made.Bytes())
}

// suggestMarks adds the known marks to an error about an unknown mark.
func suggestMarks(err error) error {
	var none record.MarkNotFoundError
	if errors.As(err, &none) {
		return fmt.Errorf("--at: %w", errdefs.UnknownName(errdefs.Mark, none.Name, none.Known))
	}
	return err
}

// disk is a nil *session.Files, which accesses the real file system.
var disk *session.Files

// writeFile writes a file atomically. It overwrites an existing file only if replace is set.
func writeFile(name string, replace bool, data []byte) error {
	write := disk.Publish
	if session.IsSavedSession(string(data[:min(len(data), 100)])) { // a crash report
		write = disk.Write
	}
	return suggestReplace(name, write(name, replace, func(to io.Writer) error {
		_, err := to.Write(data)
		return err
	}))
}

// suggestReplace converts a "file exists" error into one that mentions --replace.
func suggestReplace(name string, err error) error {
	if errors.Is(err, errdefs.FileExists) {
		return &errdefs.CommandError{Reason: errdefs.FileExistsNoReplace, Text: name}
	}
	return err
}

// clipRecorder returns a function that saves a clip of the interactive session as a GIF. The function runs in the
// background.
func (a *app) clipRecorder(o session.Options) func(tui.Clip) (string, error) {
	yield := newYielder()
	o.CheckCancel = func() error {
		yield()
		return a.checkMemory()
	}
	o.Progress = nil // a background recording shows no progress
	return func(of tui.Clip) (file string, err error) {
		defer func() { // a panic here must not end the program
			if cause := recover(); cause != nil {
				err = &errdefs.CommandError{Reason: errdefs.RecordingFailed, Detail: session.NewCrash(nil, cause).Error()}
			}
		}()
		s, err := session.Load("", bytes.NewReader(of.SessionData), o)
		if err != nil {
			return "", err
		}
		m, err := tui.New(tui.Options{
			Session: s, Sessions: o, Theme: &of.Theme, Lang: of.Lang,
			View: of.View, Member: of.Member, Projector: of.Projector,
		})
		if err != nil {
			return "", err
		}
		m.Resize(of.W, of.H)
		var made bytes.Buffer
		gif := record.NewGIF(&made, record.Options{Scheme: paper(&of.Theme), Lang: of.Lang})
		if err := errors.Join(director.New(m, of.Lang, gif).PlayFrom(of.From), m.Close()); err != nil {
			return "", err
		}
		return writeNext("etcdscope-%d.gif", made.Bytes())
	}
}

// writeNext writes data to the first unused file name produced by pattern, and returns that name.
func writeNext(pattern string, data []byte) (string, error) {
	for n := 1; ; n++ {
		name := fmt.Sprintf(pattern, n)
		if err := writeFile(name, false, data); !errors.Is(err, errdefs.FileExistsNoReplace) {
			return name, err
		}
	}
}

func paper(t *theme.Theme) record.ColorScheme {
	if t.Dark {
		return record.Dark
	}
	return record.Light
}
