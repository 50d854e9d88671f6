package theme

import (
	"fmt"
	"reflect"
	"testing"

	"etcdscope/tui/frame"
)

// families returns the glyphs that stand side by side and must be told apart without colour.
func families(g *Glyphs) map[string][]rune {
	return map[string][]rune{
		"verdict":  {g.Yes, g.No, g.Warn},
		"progress": {g.Done, g.Todo},
		"corners":  {g.Border.TopLeft, g.BorderFocus.TopLeft, g.BorderDialog.TopLeft},
	}
}

func sets() map[string]Glyphs { return map[string]Glyphs{"unicode": Unicode(), "ascii": ASCII()} }

func TestNoTwoGlyphsOfAFamilyCoincide(t *testing.T) {
	for set, g := range sets() {
		for family, glyphs := range families(&g) {
			seen := map[rune]int{}
			for i, r := range glyphs {
				if j, ok := seen[r]; ok {
					t.Errorf("%s %s: glyphs %d and %d are both %q", set, family, j, i, r)
				}
				seen[r] = i
			}
		}
	}
}

// runes returns every rune of a glyph set with the name of its field.
func runes(v reflect.Value, name string, out map[string]rune) {
	switch v.Kind() {
	case reflect.Int32:
		out[name] = rune(v.Int())
	case reflect.String:
		for i, r := range []rune(v.String()) {
			out[fmt.Sprintf("%s[%d]", name, i)] = r
		}
	case reflect.Slice:
		for i := range v.Len() {
			runes(v.Index(i), fmt.Sprintf("%s[%d]", name, i), out)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			runes(v.Field(i), name+"."+v.Type().Field(i).Name, out)
		}
	}
}

func TestEveryGlyphIsOneVisibleCell(t *testing.T) {
	for set, g := range sets() {
		glyphs := map[string]rune{}
		runes(reflect.ValueOf(g), set, glyphs)
		for name, r := range glyphs {
			if frame.Safe(string(r)) != string(r) || frame.Width(string(r)) != 1 {
				t.Errorf("%s: %q (%U) is not one visible cell", name, r, r)
			}
			if r > '~' && set == "ascii" {
				t.Errorf("%s: %q is not ASCII", name, r)
			}
		}
	}
}

// TestASCIIFallbacks checks that every symbol is one cell wide and has one replacement in printable ASCII.
func TestASCIIFallbacks(t *testing.T) {
	seen := map[rune]bool{}
	for ascii, symbols := range drawing {
		for _, r := range symbols {
			if seen[r] || frame.Width(string(r)) != 1 || ascii <= ' ' || ascii > '~' {
				t.Errorf("%q -> %q: listed twice, too wide, or not replaced by ASCII", r, ascii)
			}
			seen[r] = true
		}
	}
	glyphs := map[string]rune{}
	runes(reflect.ValueOf(Unicode()), "unicode", glyphs)
	for name, r := range glyphs {
		if !seen[r] {
			t.Errorf("%s: %q has no replacement", name, r)
		}
	}
}
