package plain

import (
	"slices"
	"strings"
	"testing"
	"unicode"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// checkSpeakable reports characters other than letters, digits and ordinary punctuation. English output must also be
// ASCII, for dumb terminals.
func checkSpeakable(t *testing.T, lang i18n.Lang, text string) {
	t.Helper()
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, `{"header":`) { // the user asked etcdctl for JSON
			continue
		}
		for _, r := range line {
			known := strings.ContainsRune(" \n.,:;?!'\"()[]<>|/=-+_#@%&*，。：；？！、（）“”", r)
			if !known && !unicode.IsDigit(r) && !unicode.IsLetter(r) || lang == i18n.English && r > unicode.MaxASCII {
				t.Errorf("%q is not speakable in %q", r, line)
				break
			}
		}
	}
}

// TestAllOutputIsSpeakable checks the output of all built-ins, commands and lessons.
func TestAllOutputIsSpeakable(t *testing.T) {
	for _, lang := range i18n.Langs() {
		o := Options{Lang: lang, Config: config.Config{Seed: 7, Nodes: 5}}
		lines := []string{"play", "help", "help all", "lesson list"}
		for _, w := range builtins() {
			lines = append(lines, "help "+w.name)
		}
		for _, spec := range command.Specs() {
			lines = append(lines, "help "+spec.Name)
		}
		for _, detail := range effort.Sample([]string{"story", "protocol", "bytes"}, 3) {
			lines = append(lines, "detail "+detail, "run 400ms")
			for i, spec := range command.Specs() {
				if i%5 == 4 { // why replays the run once per fault, so the faults must not pile up
					lines = append(lines, "reset", "detail "+detail, "run 400ms")
				}
				if !slices.Contains([]string{"save", "load", "export", "snapshot"}, strings.Fields(spec.Name)[0]) {
					lines = append(lines, spec.Example, "run 50ms", "why", "why", "why not", "why @99")
				}
			}
			for _, w := range builtins() {
				if w.play {
					lines = append(lines, w.name)
				}
			}
			lines = append(lines, "reset")
		}
		checkSpeakable(t, lang, converse(t, o, lines...))
		for _, chapter := range effort.Sample(lessons.Course(), 4) {
			for _, l := range effort.Sample(chapter.Lessons, 9) {
				lines := append([]string{"hint", "hint", "hint"}, typed(l)...)
				checkSpeakable(t, lang, converse(t, Options{Lang: lang, Lesson: l}, lines...))
			}
		}
	}
}
