package tui

import (
	"path/filepath"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/settings"
)

// TestLanguageIsRemembered checks that the choice of a language is saved.
func TestLanguageIsRemembered(t *testing.T) {
	path := filepath.Join(t.TempDir(), "none", "settings")
	if got := settings.LoadSettings(path); got != (settings.Settings{}) {
		t.Fatalf("no file gives %+v", got)
	}
	s := open(t, Options{SettingsPath: path}, 80, 24).press("L")
	if got := settings.LoadSettings(path).Lang; got == nil || *got != i18n.Chinese {
		t.Fatalf("after L the file says %q", got)
	}
	s.press("8").want("Language")
	if got := settings.LoadSettings(path).Lang; got == nil || *got != i18n.English {
		t.Fatalf("after the choice of the menu the file says %q", got)
	}
}

// TestChineseOnlyWhereItShows checks that L says why a terminal cannot show Chinese.
func TestChineseOnlyWhereItShows(t *testing.T) {
	console := func(name string) string { return map[string]string{"TERM": "linux"}[name] }
	s := open(t, Options{Env: console}, 80, 24).press("L")
	s.want("This terminal cannot show Chinese", "Begin")
}
