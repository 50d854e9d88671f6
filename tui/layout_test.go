package tui

import (
	"testing"
	"unicode/utf8"
)

func TestNonLatinLayouts(t *testing.T) {
	for _, layout := range layouts {
		if utf8.RuneCountInString(layout[0]) != len(layout[1]) {
			t.Errorf("%q and %q differ in length", layout[0], layout[1])
		}
	}
	for _, key := range []string{"ч", "χ"} {
		s := sandbox(t, 100, 30).press("1", key)
		if s.m.session.View().Members[0].Up {
			t.Errorf("%s, which is in the place of x, did not crash n1", key)
		}
	}
	s := sandbox(t, 100, 30).press("ש")
	s.want("switch to a Latin keyboard layout")
	if s.press("Ж", "ч"); s.m.prompt.Value() != "ч" {
		t.Errorf("the prompt has %q, want the letter as typed", s.m.prompt.Value())
	}
}
