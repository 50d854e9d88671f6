package theme

import (
	"cmp"
	"reflect"
	"strings"
	"testing"

	"github.com/charmbracelet/colorprofile"

	"etcdscope/tui/frame"
)

// named is one style with its name in the sheet.
type named struct {
	name  string
	style frame.Style
}

// all returns every style of a theme, including those of its palette.
func all(th *Theme) (out []named) {
	var walk func(name string, v reflect.Value)
	walk = func(name string, v reflect.Value) {
		if s, ok := v.Interface().(frame.Style); ok {
			out = append(out, named{name, s})
			return
		}
		for i := range v.NumField() {
			walk(strings.TrimPrefix(name+"."+v.Type().Field(i).Name, "."), v.Field(i))
		}
	}
	walk("", reflect.ValueOf(th.Styles))
	walk("Colors", reflect.ValueOf(th.Colors))
	return out
}

// forms returns every theme in every form that a terminal can get.
func forms(t *testing.T) []Theme {
	profiles := []colorprofile.Profile{colorprofile.ANSI, colorprofile.ANSI256, colorprofile.TrueColor}
	var out []Theme
	for _, name := range Names() {
		th, err := Named(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, profile := range profiles {
			out = append(out, th.ForTerminal(profile, true), th.ForTerminal(profile, false))
		}
	}
	return out
}

// decoration are the styles of lines that carry no text.
var decoration = map[string]bool{
	"Border": true, "Colors.Line": true,
}

// contrastWanted is what the high contrast theme promises: less where 24 bits were rounded to 256 colours.
func contrastWanted(c frame.Color) float64 {
	if _, rounded := c.Index(); rounded {
		return 6
	}
	return 7
}

func TestContrast(t *testing.T) {
	for _, th := range forms(t) {
		for _, s := range all(&th) {
			want := 4.5
			switch {
			case th.Name == "contrast" && s.style.BG == 0:
				want = contrastWanted(s.style.FG)
			case decoration[s.name]:
				want = 2
			}
			for _, palette := range []*[16]uint32{&xterm16, &vga16} {
				checkContrast(t, &th, s, palette, want)
			}
		}
	}
}

// checkContrast checks one style against its own background and, if it is text, that of a selected row.
func checkContrast(t *testing.T, th *Theme, s named, palette *[16]uint32, want float64) {
	t.Helper()
	fg, bg := uint32(0x000000), uint32(0xFFFFFF)
	if th.Dark {
		fg, bg = bg, fg
	}
	front, back := resolve(s.style.FG, fg, palette), resolve(s.style.BG, bg, palette)
	if got := ratio(front, back); got < want {
		t.Errorf("%s dark=%v: %s is %06X on %06X: %.2f:1", th.Name, th.Dark, s.name, front, back, got)
	}
	over := resolve(th.Selected.BG, bg, palette)
	if got := ratio(front, over); !decoration[s.name] && s.style.BG == 0 && got < 4.5 {
		t.Errorf("%s dark=%v: %s selected is %06X on %06X: %.2f:1", th.Name, th.Dark, s.name, front, over, got)
	}
}

func TestRedIsForErrorsOnly(t *testing.T) {
	for _, th := range forms(t) {
		for _, s := range all(&th) {
			color := cmp.Or(s.style.BG, s.style.FG)
			if color == 0 || strings.HasSuffix(s.name, ".Soft") { // a tint is too pale to have a hue in 256 colors
				continue
			}
			degrees, saturation := hue(resolve(color, 0, &xterm16))
			red := degrees > -25 && degrees < 15 && saturation > 0.3
			if red != (s.name == "Error" || strings.HasPrefix(s.name, "Colors.Fault")) {
				t.Errorf("%s dark=%v: %s has hue %.0f (%.2f)", th.Name, th.Dark, s.name, degrees, saturation)
			}
		}
	}
}

func TestColorBlindEyesTellRolesApart(t *testing.T) {
	for _, name := range []string{"dark", "light"} {
		th, err := Named(name)
		if err != nil {
			t.Fatal(err)
		}
		c := &th.Colors
		if got := closest(t, []frame.Style{c.Leader.Solid, c.Candidate.Solid, c.Follower.Solid, c.Fault.Solid}); got < 6 {
			t.Errorf("%s: the roles are only %.1f apart", name, got)
		}
	}
}

// closest returns the least difference between any two of the styles' backgrounds.
func closest(t *testing.T, styles []frame.Style) float64 {
	least := 1000.0
	for i, a := range styles {
		for _, b := range styles[:i] {
			x, okX := a.BG.RGB()
			y, okY := b.BG.RGB()
			if !okX || !okY {
				t.Fatalf("styles %+v and %+v are not 24-bit colours", a, b)
			}
			least = min(least, apart(x, y))
		}
	}
	return least
}

// TestTintsStayCalmIn256Colors checks that a tinted background stays close to the terminal's when it is rounded.
func TestTintsStayCalmIn256Colors(t *testing.T) {
	th := Choose(func(string) string { return "" }, colorprofile.ANSI256, true)
	for i, h := range th.Colors.Hues() {
		if rgb := resolve(h.Soft.BG, 0, &xterm16); max(rgb>>16, rgb>>8&0xFF, rgb&0xFF) > 0x50 {
			t.Errorf("the tint of hue %d is %06X", i, rgb)
		}
	}
}

func TestMonoHasNoColor(t *testing.T) {
	th, err := Named("mono")
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range all(&th) {
		if s.style.FG != 0 || s.style.BG != 0 {
			t.Errorf("%s has a colour: %+v", s.name, s.style)
		}
	}
	for _, s := range []frame.Style{th.Selected, th.Error, th.Banner} {
		if s.Attrs&frame.Reverse == 0 {
			t.Errorf("%+v must stand out without colour", s)
		}
	}
}

func TestStylesOfSixteenColorsUseOnlyThose(t *testing.T) {
	for _, dark := range []bool{true, false} {
		th := Choose(func(string) string { return "" }, colorprofile.ANSI, dark)
		for _, s := range all(&th) {
			for _, c := range []frame.Color{s.style.FG, s.style.BG} {
				if n, ok := c.Index(); c != 0 && (!ok || n > 15) {
					t.Errorf("dark=%v: %s uses colour %x", dark, s.name, c)
				}
			}
		}
	}
}
