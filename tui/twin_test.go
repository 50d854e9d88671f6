package tui

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// losing takes two runs through a power loss. The one without fsync loses an acknowledged write.
var losing = []string{
	"run 300ms", "twin rule fsync off", "put a 1", "run 360ms", "poweroff all", "run 100ms", "restart all", "run 500ms",
}

// TestTwinsTellWhatIsLost checks that the run that has lost a write is named, in front and explained.
func TestTwinsTellWhatIsLost(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}} {
		for _, lang := range i18n.Langs() {
			s := paused(t, config.Config{Seed: 3}, size[0], size[1])
			s.m.look.lang = lang
			for _, line := range losing {
				s.write(line)
			}
			s.m.notices.clear()
			c := &s.m.twin.comparison
			if !c.LostInSecondRun || !s.m.rightFocused {
				t.Fatalf("the right run has not lost the write:\n%s", s.text())
			}
			s.reads(i18n.LostWriteInTwin(lang, &c.Lost, true), i18n.Divergence(lang, c))
			if size[0] == 120 && lang == i18n.English {
				golden(t, "twin", s.text())
			}
			if e := s.press("w").m.explanation(); !e.right {
				t.Fatalf("w explains the left run:\n%s", s.text())
			}
			s.want(i18n.Text("screen.why").In(lang))
		}
	}
}
