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
	Dark bool   // whether it is made for a dark background
	Styles
	Colors Colors
	Glyph  Glyphs
}

// Names returns the names of all themes.
func Names() []string { return []string{"dark", "light", "ansi16", "mono", "contrast"} }

// Named returns a theme with Unicode glyphs, made for a dark background unless it is light. The error for an
// unknown name says which name is nearest.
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

// For returns the theme as a terminal with these colours and this background can show it, glyphs kept: reduced
// to ansi16 or mono where colours lack, and with the nearest of 256 colours where those are all there are. The
// background chooses the form of ansi16 and contrast; dark and light stay what the user asked for.
func (t Theme) For(profile colorprofile.Profile, darkBackground bool) Theme {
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

// byBackground returns the name of the usual theme for a background.
func byBackground(dark bool) string {
	if dark {
		return "dark"
	}
	return "light"
}
