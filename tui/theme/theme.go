package theme

import (
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/colorprofile"

	"etcdscope/cluster/suggest"
)

// Theme is a palette, the styles derived from it, and a set of glyphs. It is not modified after its creation.
type Theme struct {
	Name string // one of Names
	Dark bool   // whether the theme is for a dark background
	Styles
	Colors Colors
	Glyph  Glyphs
}

// Names returns the names of all themes.
func Names() []string { return []string{"dark", "light", "ansi16", "mono", "contrast"} }

// Named returns the named theme with Unicode glyphs. All themes except "light" assume a dark background. For an unknown
// name, the error suggests the closest valid name.
func Named(name string) (Theme, error) {
	if slices.Contains(Names(), name) {
		return build(name, name != "light", colorprofile.TrueColor), nil
	}
	all := strings.Join(Names(), ", ")
	if near := suggest.Word(name, Names()); near != "" {
		return Theme{}, fmt.Errorf("no theme %q; did you mean %q? There are %s", name, near, all)
	}
	return Theme{}, fmt.Errorf("no theme %q; there are %s", name, all)
}

// build creates the theme with the given name, which must be one of Names.
func build(name string, dark bool, profile colorprofile.Profile) Theme {
	colors := colorsOf(name, dark, profile)
	return Theme{Name: name, Dark: dark, Styles: stylesOf(&colors), Colors: colors, Glyph: Unicode()}
}

// WithASCII returns the theme with ASCII glyphs.
func (t Theme) WithASCII() Theme {
	t.Glyph = ASCII()
	return t
}

// ForTerminal adapts the theme to a terminal's color profile and background, keeping its glyphs. It falls back to the
// 256-color palette, ansi16 or mono if the terminal has too few colors. darkBackground selects the variant of ansi16
// and contrast; it does not affect the dark and light themes.
func (t Theme) ForTerminal(profile colorprofile.Profile, darkBackground bool) Theme {
	name, dark := t.Name, darkBackground
	if name == "dark" || name == "light" {
		dark = t.Dark
	}
	switch {
	case profile < colorprofile.ANSI:
		name = "mono"
	case profile == colorprofile.ANSI && name != "mono":
		name = "ansi16"
	}
	out := build(name, dark, max(profile, colorprofile.ANSI256))
	out.Glyph = t.Glyph
	return out
}

// byBackground returns the name of the default theme for a background.
func byBackground(dark bool) string {
	if dark {
		return "dark"
	}
	return "light"
}
