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

// displayFlags holds the global flags that control the display.
type displayFlags struct {
	theme   string
	langTag string
	siteURL string
	plain   bool
	ascii   bool
	reduced bool

	view           string
	projector      bool
	projectorGiven bool // whether --projector was given, even as false
}

// app is the state of one invocation, shared by all commands.
type app struct {
	terminal
	displayFlags
	workspace
}

func newRoot(a *app) *cobra.Command {
	root := &cobra.Command{
		Use:   "etcdscope",
		Short: "An interactive etcd cluster simulator",
		Long: "etcdscope simulates an etcd cluster in one process and draws it live. Step forward and back\n" +
			"event by event, crash leaders and partition the network.",
		Args: noArgs,
		RunE: func(*cobra.Command, []string) error { return a.home() },

		PersistentPreRunE: func(c *cobra.Command, _ []string) error {
			a.projectorGiven = c.Flags().Changed("projector")
			return a.saveSiteURL()
		},
	}
	flags := root.PersistentFlags()
	flags.StringVar(&a.theme, "theme", "", "color theme: "+strings.Join(theme.Names(), ", ")+"; saved until set to auto")
	flags.StringVar(&a.langTag, "lang", "", "language: en or zh (default the saved setting or the locale)")
	flags.StringVar(&a.siteURL, "site-url", "", "base URL for share links; saved until set to none")
	aliasFlag(root, "page", "site-url")
	flags.BoolVar(&a.plain, "plain", false, "plain text output, for screen readers and pipes")
	flags.BoolVar(&a.ascii, "ascii", false, "use only ASCII characters")
	flags.BoolVar(&a.reduced, "reduced-motion", false, "disable animations")
	flags.StringVar(&a.view, "show", "", "initial view: "+strings.Join(cue.Views(), ", ")+" (default the last used)")
	flags.BoolVar(&a.projector, "projector", false, "large headline and less detail; saved (default for present)")
	completeFlag(root, "show", complete(cue.Screens()))
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error { return flagError(c, err) })
	completeFlag(root, "theme", complete(themeChoices()))
	completeFlag(root, "lang", complete(locale.Tags()))
	root.AddCommand(a.firstCommand(), a.playCommand(), a.lessonCommand(), a.demoCommand(), a.runCommand(),
		a.openCommand(), a.recordCommand(), a.presentCommand(), a.handoutCommand(), a.checkCommand(), a.rulesCommand(),
		a.findCommand(), a.dumpCommand(), a.exerciseCommand())
	root.AddCommand(a.servingCommands()...)
	root.SetHelpCommand(helpCommand(root))
	return root
}

// env returns the value of an environment variable, or "".
func (t terminal) env(name string) string {
	for i := len(t.environ) - 1; i >= 0; i-- {
		if v, ok := strings.CutPrefix(t.environ[i], name+"="); ok {
			return v
		}
	}
	return ""
}

// interactive reports whether the full-screen TUI should be used.
func (a *app) interactive() bool { return !a.plain && a.addressable() }

// options validates the global flags and returns the TUI options.
func (a *app) options() (tui.Options, error) {
	o := tui.Options{
		ASCII: a.ascii, ReducedMotion: a.reduced || a.env("REDUCED_MOTION") != "", Env: a.env,
		ProgressPath: settings.ProgressPath(), SettingsPath: settings.SettingsPath(),
		Config: config.Config{Seed: sandboxSeed}, SiteURL: a.resolveSiteURL(""), View: a.view, Projector: a.projector,
	}
	if a.view != "" && !cue.IsScreen(a.view) {
		return o, fmt.Errorf("--show: %w", errdefs.UnknownName(errdefs.Pane, a.view, cue.Screens()))
	}
	if _, known := locale.Parse(a.langTag); !known && a.langTag != "" {
		return o, fmt.Errorf("--lang: %w", errdefs.UnknownName(errdefs.Value, a.langTag, locale.Tags()))
	}
	o.Lang, o.Notice = a.language(settings.LoadSettings(o.SettingsPath).Lang)
	if o.Notice != "" && !a.interactive() {
		printError(a.err, o.Notice)
	}
	if a.theme != "" && a.theme != autoTheme {
		t, err := theme.Named(a.theme)
		if err != nil {
			return o, fmt.Errorf("--theme: %w", errdefs.UnknownName(errdefs.Theme, a.theme, themeChoices()))
		}
		o.Theme = &t
	}
	var err error
	o.Sessions, err = a.sessions()
	o.Loop, o.Record = &a.loop, a.clipRecorder(o.Sessions)
	o.Onboarding = func(m *tui.App) error { return onboarding.Start(m, o.Sessions) }
	o.Presentations, o.ServerConfig = a.presentations, defaultPorts()
	a.enableProgress()
	return o, err
}

// enableProgress turns on progress output for slow loads.
func (a *app) enableProgress() {
	a.progress.lang = a.uiLang()
	a.progressOut, a.rewrite = a.err, isTerminal(a.err) && !a.plain && a.env("TERM") != "dumb"
}

// defaultSeed is the default of --seed. The sandbox uses sandboxSeed instead.
const defaultSeed = 7

// home shows the main menu beside a live cluster, preceded by the onboarding tour on first use.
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
	return a.runTUI(o)
}

// runTUI runs the full-screen TUI. A recovered panic is reported as a failure, not as a usage error.
func (a *app) runTUI(o tui.Options) error {
	a.applyPreferences(&o)
	a.tuiActive.Store(true)
	err := a.run(o)
	a.tuiActive.Store(false)
	if errors.Is(err, tea.ErrProgramKilled) {
		return failure{err}
	}
	return err
}

// show displays a session in the TUI or in plain mode, and then closes it.
func (a *app) show(s *session.Session, o tui.Options, title string) error {
	if !a.interactive() {
		return closeSession(s, a.plainSession(s, o))
	}
	o.Session, o.Title, o.Config = s, title, s.Config()
	return a.runTUI(o)
}

// language returns the language from --lang, the settings or the locale, in that order. If the terminal cannot display
// Chinese it returns English, with a notice if the user had chosen Chinese.
func (a *app) language(chosen *i18n.Lang) (lang i18n.Lang, notice string) {
	env, shown := a.env, isTerminal(a.out)
	if !shown {
		env = func(name string) string {
			if name == "TERM" { // TERM does not apply to files and pipes
				return ""
			}
			return a.env(name)
		}
	}
	why := theme.ChineseUnavailable(env, a.ascii)
	if a.langTag != "" {
		chosen = new(a.outputLang())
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

// outputLang returns the language of output for files and pipes. It depends only on --lang, not on the locale.
func (a *app) outputLang() i18n.Lang {
	l, _ := locale.Parse(a.langTag)
	return l
}

// uiLang returns the language of interactive messages.
func (a *app) uiLang() i18n.Lang {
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

// version returns the module version from the build information, or "devel".
func version() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Version == "" {
		return "devel"
	}
	return info.Main.Version
}
