package theme

import (
	"strings"

	"github.com/charmbracelet/colorprofile"
)

// Choose returns the default theme for a terminal. env looks up an environment variable and returns "" if it is unset;
// profile is the terminal's detected color profile.
//
// A non-empty NO_COLOR selects the mono theme, as no-color.org specifies (package colorprofile accepts only "1" and
// "true"). TERM=dumb selects mono with ASCII glyphs. Terminals with 16 or 256 colors get dedicated palettes. The Linux
// console and non-UTF-8 locales get ASCII glyphs.
func Choose(env func(string) string, profile colorprofile.Profile, darkBackground bool) Theme {
	if env("NO_COLOR") != "" || env("TERM") == "dumb" {
		profile = colorprofile.ASCII
	}
	name := byBackground(darkBackground)
	th := build(name, darkBackground, colorprofile.TrueColor).ForTerminal(profile, darkBackground)
	if term := env("TERM"); term == "dumb" || term == "linux" || !unicodeLocale(env) {
		th = th.WithASCII()
	}
	return th
}

// ChineseUnavailable returns an English message that explains why Chinese cannot be displayed, or "" if it can. ascii
// is the value of the --ascii flag.
func ChineseUnavailable(env func(string) string, ascii bool) string {
	switch term := env("TERM"); {
	case ascii:
		return "--ascii cannot show Chinese."
	case term == "dumb" || term == "linux":
		return "This terminal cannot show Chinese: TERM is " + term + "."
	case !unicodeLocale(env):
		return "This terminal cannot show Chinese: its locale is not UTF-8."
	}
	return ""
}

// unicodeLocale reports whether the locale allows UTF-8. A locale without a charset, such as C, is assumed to allow it,
// because containers rarely set a locale although their terminals support UTF-8.
func unicodeLocale(env func(string) string) bool {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		if locale := env(name); locale != "" {
			_, charset, named := strings.Cut(locale, ".")
			charset, _, _ = strings.Cut(charset, "@")
			charset = strings.ReplaceAll(strings.ToLower(charset), "-", "")
			return !named || charset == "utf8"
		}
	}
	return true
}
