package tui

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// losing leads two runs, one of them without fsync, through a power cut: only the other keeps what it answered.
var losing = []string{
	"run 300ms", "twin rule fsync off", "put a 1", "run 360ms", "poweroff all", "run 100ms", "restart all", "run 500ms",
}

// TestTwinsTellWhatIsLost keeps the pictures of two runs of which one has lost a write, and why it has.
func TestTwinsTellWhatIsLost(t *testing.T) {
	sizes := []struct {
		name string
		w, h int
	}{{"normal", 80, 24}, {"wide", 120, 40}, {"verywide", 200, 60}}
	for _, size := range sizes {
		for _, lang := range i18n.Langs() {
			s := paused(t, config.Config{Seed: 3}, size.w, size.h)
			seePanes(s.m, false)
			s.m.lang = lang
			for _, line := range losing {
				s.write(line)
			}
			s.m.notice = notice{}
			golden(t, "twin_"+lang.Tag()+"_"+size.name, s.text())
			if size.name != "verywide" {
				golden(t, "twin_why_"+lang.Tag()+"_"+size.name, s.press("w").text())
			}
		}
	}
}
