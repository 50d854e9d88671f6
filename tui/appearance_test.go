package tui

import (
	"strings"
	"testing"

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
