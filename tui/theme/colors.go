package theme

import (
	"math"
	"strconv"
	"strings"

	"github.com/charmbracelet/colorprofile"

	"etcdscope/tui/frame"
)

// Colors is the palette of the views. Each hue has one meaning, which a view must repeat with a shape or a word,
// because the mono theme has no colors.
type Colors struct {
	Text   frame.Style // ordinary text
	Strong frame.Style // emphasized text, such as the subject of the banner
	Dim    frame.Style // secondary text; still readable, with a contrast of at least 4.5:1
	Line   frame.Style // borders and idle links; never the only carrier of information

	Leader    Hue // gold
	Candidate Hue // orange; also warnings
	Follower  Hue // blue; also the Raft layer
	Committed Hue // green; also success
	Fault     Hue // red: faults, data loss and violated invariants
	WAL       Hue // violet
	MVCC      Hue // teal
	Watch     Hue // cyan
	Motion    Hue // white (black on a light background): current activity and the selection
	Neutral   Hue // gray: entries that are only in memory, empty slots
}

// Hue is one color in three strengths.
type Hue struct {
	Text  frame.Style // colored text on the terminal's background
	Soft  frame.Style // text on a tinted background, for stable state
	Solid frame.Style // bold text on the full color, for the current focus of attention
}

// hueSpec holds the colors of a Hue in parseColor's syntax. An empty soft leaves Hue.Soft without a background.
type hueSpec struct{ text, soft, solid string }

// colorSpec holds the colors of a palette. The hues are in the order of the fields of Colors.
type colorSpec struct {
	text, strong, dim, line string
	onSolid, onMotion       string
	hues                    [10]hueSpec
}

var (
	darkColors = colorSpec{"#C8D0EC", "#FFFFFF", "#98A0B8", "#4A5070", "#10141C", "#10141C", [10]hueSpec{
		{"#FFD75F", "#453A14", "#FFD75F"},
		{"#FFA264", "#472B18", "#FFA264"},
		{"#8AB0FF", "#212D4D", "#8AB0FF"},
		{"#A5D672", "#26402A", "#A5D672"},
		{"#FF8A9B", "#4A202A", "#FF7A8E"},
		{"#CDB2FF", "#3A2F5E", "#BB9AF7"},
		{"#73DACA", "#1A3E3C", "#73DACA"},
		{"#7DCFFF", "#173850", "#7DCFFF"},
		{"#FFFFFF", "#3B4261", "#F2F2F2"},
		{"#B4BBD4", "#262A3B", "#9AA3C0"},
	}}
	lightColors = colorSpec{"#24283B", "#000000", "#596078", "#A3A9BD", "#10141C", "#FFFFFF", [10]hueSpec{
		{"#755500", "#FFF0BF", "#FFD24D"},
		{"#964400", "#FFEDD6", "#FFAE66"},
		{"#1A4FB8", "#DDE8FF", "#9DBEFF"},
		{"#24660F", "#D9F0C9", "#A5D672"},
		{"#B00020", "#FFDFE3", "#FF9AA4"},
		{"#5A2CB0", "#E9DEFF", "#C9AEFF"},
		{"#00665A", "#CFF2EC", "#73DACA"},
		{"#005F8C", "#D5EFFF", "#7DCFFF"},
		{"#000000", "#D5D9E6", "#24283B"},
		{"#454B61", "#ECEEF4", "#C4C9D9"},
	}}

	// The 256-color palettes are chosen by hand, because rounding would turn pale hues gray and muted tints into saturated
	// blocks. In the 16-color palettes several hues share a color, because few of the 16 are usable: blue is unreadable on
	// black, and yellow, green and cyan are unreadable on white.
	indexedDarkColors = colorSpec{"252", "231", "248", "240", "16", "16", [10]hueSpec{
		{"221", "236", "221"},
		{"215", "236", "215"},
		{"111", "236", "111"},
		{"149", "236", "149"},
		{"210", "236", "210"},
		{"183", "236", "183"},
		{"80", "236", "80"},
		{"117", "236", "117"},
		{"231", "236", "231"},
		{"249", "236", "249"},
	}}
	indexedLightColors = colorSpec{"235", "16", "241", "248", "16", "231", [10]hueSpec{
		{"58", "230", "221"},
		{"94", "255", "215"},
		{"25", "189", "111"},
		{"22", "194", "149"},
		{"124", "224", "210"},
		{"55", "225", "183"},
		{"23", "195", "80"},
		{"24", "195", "117"},
		{"16", "253", "235"},
		{"239", "255", "251"},
	}}
	ansiDarkColors = colorSpec{"7", "15", "7", "8", "0", "0", [10]hueSpec{
		{"11", "", "11"},
		{"13", "", "13"},
		{"14", "", "14"},
		{"10", "", "10"},
		{"9", "", "9"},
		{"13", "", "13"},
		{"6", "", "6"},
		{"14", "", "14"},
		{"15", "", "15"},
		{"7", "", "7"},
	}}
	ansiLightColors = colorSpec{"0", "0", "0", "8", "0", "15", [10]hueSpec{
		{"5", "", "11"},
		{"5", "", "13"},
		{"4", "", "14"},
		{"4", "", "10"},
		{"1", "", "9"},
		{"5", "", "13"},
		{"4", "", "6"},
		{"4", "", "14"},
		{"0", "", "0"},
		{"0", "", "7"},
	}}
)

// darkerText replaces the text colors of the light palette in the high-contrast theme.
var darkerText = [10]string{
	"#5C4A00", "#6B3A00", "#0000AF", "#005000", "#980018", "#4A0080", "#004A48", "#004A78", "#000000", "#303030",
}

// Hues returns the hues in the order of the fields.
func (c *Colors) Hues() [10]*Hue {
	return [...]*Hue{
		&c.Leader, &c.Candidate, &c.Follower, &c.Committed, &c.Fault, &c.WAL, &c.MVCC, &c.Watch, &c.Motion, &c.Neutral,
	}
}

// colorsOf returns the palette of the named theme for a background and a terminal's color profile.
func colorsOf(name string, dark bool, profile colorprofile.Profile) Colors {
	spec := lightColors
	switch {
	case name == "mono":
		return monoColors()
	case name == "ansi16" && dark:
		spec = ansiDarkColors
	case name == "ansi16":
		spec = ansiLightColors
	case profile == colorprofile.ANSI256 && dark:
		spec = indexedDarkColors
	case profile == colorprofile.ANSI256:
		spec = indexedLightColors
	case dark:
		spec = darkColors
	}
	if name == "contrast" {
		spec.line, spec.dim, spec.text = spec.text, spec.text, spec.strong
	}
	if name == "contrast" && !dark {
		for i, text := range darkerText {
			spec.hues[i].text = text
		}
	}
	return spec.compile(profile)
}

func (s *colorSpec) compile(profile colorprofile.Profile) Colors {
	color := func(spec string) frame.Color { return parseColor(spec, profile) }
	c := Colors{
		Text: frame.Style{FG: color(s.text)}, Strong: frame.Style{FG: color(s.strong), Attrs: frame.Bold},
		Dim: frame.Style{FG: color(s.dim)}, Line: frame.Style{FG: color(s.line)},
	}
	for i, hue := range c.Hues() {
		h := s.hues[i]
		*hue = Hue{
			Text:  frame.Style{FG: color(h.text)},
			Soft:  frame.Style{FG: color(h.text), BG: color(h.soft)},
			Solid: frame.Style{FG: color(s.onSolid), BG: color(h.solid), Attrs: frame.Bold},
		}
	}
	c.Motion.Solid.FG = color(s.onMotion)
	return c
}

func monoColors() Colors {
	c := Colors{Strong: frame.Style{Attrs: frame.Bold}, Line: frame.Style{Attrs: frame.Faint}}
	for _, hue := range c.Hues() {
		hue.Solid.Attrs = frame.Bold | frame.Reverse
	}
	return c
}

// parseColor converts "#RRGGBB" or the number of an ANSI color for a color profile. Anything else is the terminal's
// default color.
func parseColor(spec string, profile colorprofile.Profile) frame.Color {
	if n, err := strconv.ParseUint(spec, 10, 8); err == nil {
		return frame.Index(uint8(n))
	}
	rgb, err := strconv.ParseUint(strings.TrimPrefix(spec, "#"), 16, 24)
	switch {
	case err != nil:
		return 0
	case profile == colorprofile.TrueColor:
		return frame.RGB(uint32(rgb))
	}
	return frame.Index(nearest256(uint32(rgb)))
}

// nearest256 returns the closest of xterm's 240 fixed colors. Rounding each channel by itself would turn the dark tints
// into saturated colors, because the color cube has no level between 0 and 95; the closest color is often a gray.
func nearest256(rgb uint32) (best uint8) {
	levels, least := [6]int{0, 95, 135, 175, 215, 255}, math.MaxInt
	for n := 16; n < 256; n++ {
		gray := 8 + 10*(n-232)
		candidate := [3]int{gray, gray, gray}
		if i := n - 16; n < 232 {
			candidate = [3]int{levels[i/36], levels[i/6%6], levels[i%6]}
		}
		distance := 0
		for i, level := range candidate {
			d := level - int(rgb>>(16-8*i)&0xFF)
			distance += d * d
		}
		if distance < least {
			best, least = uint8(n), distance
		}
	}
	return best
}
