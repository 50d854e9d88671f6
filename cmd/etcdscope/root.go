package main

import (
	"cmp"
	"errors"
	"fmt"
	"runtime/debug"
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/spf13/cobra"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui"
	"etcdscope/tui/onboarding"
	"etcdscope/tui/settings"
	"etcdscope/tui/theme"
)

// looks are the flags that every way of showing something shares.
type looks struct {
	theme   string
	langTag string
	page    string
	plain   bool
	ascii   bool
	reduced bool

	view      string
	projector bool
}

// app is one invocation: where it reads and writes, and the flags that are common to all commands.
type app struct {
	terminal
	looks
	workspace
}

func newRoot(a *app) *cobra.Command {
	root := &cobra.Command{
		Use:   "etcdscope",
		Short: "An etcd you can see through",
		Long: "etcdscope runs a whole etcd cluster in one process and draws it live: step it event by event,\n" +
			"go back, kill leaders, cut networks.",
		Args: noArgs,
		RunE: func(*cobra.Command, []string) error { return a.home() },

		PersistentPreRunE: func(*cobra.Command, []string) error { return a.rememberPage() },
	}
	flags := root.PersistentFlags()
	flags.StringVar(&a.theme, "theme", "", "colours: "+strings.Join(theme.Names(), ", ")+"; else what suits the terminal")
	flags.StringVar(&a.langTag, "lang", "", "language: en or zh; else the one chosen last, or the locale's")
	flags.StringVar(&a.page, "page", "", "address of the web pages, for the links that y copies; remembered until none")
	flags.BoolVar(&a.plain, "plain", false, "text, one sentence per event: for screen readers and pipes")
	flags.BoolVar(&a.ascii, "ascii", false, "ASCII glyphs only")
	flags.BoolVar(&a.reduced, "reduced-motion", false, "no moving glyphs")
	flags.StringVar(&a.view, "show", "", "first view: "+strings.Join(cue.Views(), ", "))
	flags.BoolVar(&a.projector, "projector", false, "large headline and fewer details; the default of present")
	completeFlag(root, "show", complete(cue.Screens()))
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error { return flagError(c, err) })
	completeFlag(root, "theme", complete(theme.Names()))
	completeFlag(root, "lang", complete(locale.Tags()))
	root.AddCommand(a.firstCommand(), a.playCommand(), a.lessonCommand(), a.demoCommand(), a.runCommand(),
		a.openCommand(), a.recordCommand(), a.presentCommand(), a.handoutCommand(), a.checkCommand(), a.rulesCommand(),
		a.dumpCommand())
	root.AddCommand(a.servingCommands()...)
	root.SetHelpCommand(helpCommand(root))
	return root
}

// env reads one variable of the environment.
func (t terminal) env(name string) string {
	for i := len(t.environ) - 1; i >= 0; i-- {
		if v, ok := strings.CutPrefix(t.environ[i], name+"="); ok {
			return v
		}
	}
	return ""
}

// interactive says whether the full screen can be used: a terminal on both sides that can address its cells.
func (a *app) interactive() bool { return !a.plain && a.addressable() }

// options are the screen options that the flags ask for.
func (a *app) options() (tui.Options, error) {
	o := tui.Options{
		ASCII: a.ascii, ReducedMotion: a.reduced || a.env("REDUCED_MOTION") != "", Env: a.env,
		ProgressPath: settings.ProgressPath(), SettingsPath: settings.SettingsPath(),
		Config: config.Config{Seed: clearSeed}, SiteURL: a.pages(""), View: a.view, Projector: a.projector,
	}
	if a.view != "" && !cue.IsScreen(a.view) {
		return o, fmt.Errorf("--show: %w", errdefs.NoSuch(errdefs.Pane, a.view, cue.Screens()))
	}
	if _, known := locale.Parse(a.langTag); !known && a.langTag != "" {
		return o, fmt.Errorf("--lang: %w", errdefs.NoSuch(errdefs.Value, a.langTag, locale.Tags()))
	}
	o.Lang, o.Notice = a.language(settings.LoadSettings(o.SettingsPath).Lang)
	if o.Notice != "" && !a.interactive() {
		complain(a.err, o.Notice)
	}
	if a.theme != "" {
		t, err := theme.Named(a.theme)
		if err != nil {
			return o, fmt.Errorf("--theme: %w", errdefs.NoSuch(errdefs.Theme, a.theme, theme.Names()))
		}
		o.Theme = &t
	}
	var err error
	o.Sessions, err = a.sessions()
	o.Loop, o.Record = &a.owner, a.souvenir(o.Sessions)
	o.Onboarding = func(m *tui.App) error { return onboarding.Start(m, o.Sessions) }
	o.Presentations, o.Ports = a.scenes, usualPorts()
	a.waits()
	return o, err
}

// waits lets the program show the progress of long openings.
func (a *app) waits() {
	a.progress.lang = a.speech()
	a.to, a.rewrite = a.err, isTerminal(a.err) && !a.plain && a.env("TERM") != "dumb"
}

// defaultSeed is the seed of a run for which no flag names one. Users who name nothing at all see clearSeed.
const defaultSeed = 7

// home shows the menu beside a live cluster; a newcomer sees the first minute before it.
func (a *app) home() error {
	o, err := a.options()
	if err != nil {
		return err
	}
	if !a.interactive() {
		return a.plainHome(o)
	}
	if o.SettingsPath != "" && !settings.LoadSettings(o.SettingsPath).OnboardingSeen {
		o.Start = o.Onboarding
	}
	return a.screen(o)
}

// screen runs the full screen. A panic that it survived is a failure of the program, not of its input.
func (a *app) screen(o tui.Options) error {
	a.drawing.Store(true)
	err := a.run(o)
	a.drawing.Store(false)
	if errors.Is(err, tea.ErrProgramKilled) {
		return failed{err}
	}
	return err
}

// show opens a session, on the screen or as text, and closes it.
func (a *app) show(s *session.Session, o tui.Options, scene string) error {
	if !a.interactive() {
		return closing(s, a.plainSession(s, o))
	}
	o.Session, o.Title, o.Config = s, scene, s.Config()
	return a.screen(o)
}

// language is what the flag says, else what was chosen last, else what the locale says. Chinese that cannot be shown
// gives way to English, and the line about it is for the user who asked for Chinese.
func (a *app) language(chosen *i18n.Lang) (lang i18n.Lang, notice string) {
	env, shown := a.env, isTerminal(a.out)
	if !shown {
		env = func(name string) string {
			if name == "TERM" { // a file or a pipe is no terminal
				return ""
			}
			return a.env(name)
		}
	}
	why := theme.NoChinese(env, a.ascii)
	if a.langTag != "" {
		chosen = new(a.words())
	}
	switch {
	case chosen == nil && why == "":
		return localeLang(a.env), ""
	case chosen == nil:
		return i18n.English, ""
	case *chosen == i18n.Chinese && why != "" && shown:
		return i18n.English, why
	}
	return *chosen, ""
}

// words is the language of what is printed for files and programs: that of the flag, whatever the locale says.
func (a *app) words() i18n.Lang {
	l, _ := locale.Parse(a.langTag)
	return l
}

// speech is the language of messages on the terminal: the one of everything else there.
func (a *app) speech() i18n.Lang {
	lang, _ := a.language(settings.LoadSettings(settings.SettingsPath()).Lang)
	return lang
}

// localeLang returns the language of the user's POSIX locale, such as zh_CN.UTF-8, or English if it is not supported.
func localeLang(env func(string) string) i18n.Lang {
	name := cmp.Or(env("LC_ALL"), env("LC_MESSAGES"), env("LANG"))
	if i := strings.IndexAny(name, "_-.@"); i >= 0 {
		name = name[:i]
	}
	l, _ := locale.Parse(name)
	return l
}

// version is what the build knows about itself.
func version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Version == "" {
		return "devel"
	}
	return info.Main.Version
}
