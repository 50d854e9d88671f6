package panes

import (
	"regexp"
	"strings"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/i18ntest"
)

// TestPanesSpeakPlainly holds the sentences about members and disks to the voice: they are short, and Chinese has its
// own signs.
func TestPanesSpeakPlainly(t *testing.T) {
	var list []i18n.String
	for _, key := range []string{
		"disk.safe", "disk.trace", "disk.risk", "disk.rule", "disk.lie", "disk.down", "disk.cache", "disk.torn", "disk.kill",
		"member.lost",
	} {
		list = append(list, i18n.Text(key))
	}
	for _, pattern := range []string{"member-does.*", "waits.*", "disk-fault.*"} {
		for _, p := range i18n.Texts(pattern) {
			list = append(list, p)
		}
	}
	place, end := regexp.MustCompile(`\{\w+(\|[^}]*)?\}`), regexp.MustCompile(`[.?] `)
	for _, p := range list {
		zh := place.ReplaceAllString(strings.ReplaceAll(p[i18n.Chinese], "{file}", "文件"), "1")
		for _, one := range end.Split(place.ReplaceAllString(p.In(i18n.English), "n1")+" ", -1) {
			if one != "" {
				i18ntest.CheckSentence(t, one+".", zh)
			}
		}
	}
}
