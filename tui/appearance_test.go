package tui

import (
	"strings"
	"testing"

	"github.com/charmbracelet/colorprofile"

	"etcdscope/lessons/i18n"
)

// TestUseASCII checks that no symbols remain on a terminal that draws them too wide.
func TestUseASCII(t *testing.T) {
	for _, lang := range langs {
		s := open(t, Options{Lesson: courseLesson(t, "example"), Lang: lang.name}, 80, 24)
		s.m.UseASCII()
		if strings.ContainsAny(s.text(), "★○◐▓→·…─│█⣿") {
			t.Errorf("the screen is\n%s", s.text())
		}
		if lang.name == i18n.Chinese {
			s.press("space").want("画得太宽", "她会听到什么")
		}
	}
}

// TestChosenThemeFollowsTheProfile checks that a theme from --theme is rounded by the program, not by the renderer,
// which would turn its tints into saturated colors.
func TestChosenThemeFollowsTheProfile(t *testing.T) {
	s := sandbox(t, 80, 24)
	s.m.SetProfile(colorprofile.ANSI256)
	th, _ := s.m.Appearance()
	if _, indexed := th.Colors.WAL.Soft.BG.Index(); !indexed || th.Name != "dark" {
		t.Errorf("the theme is %s, with the tint %x", th.Name, th.Colors.WAL.Soft.BG)
	}
}
