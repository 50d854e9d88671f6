package i18n

import (
	"strings"
	"testing"

	"etcdscope/cluster/event"
)

func TestEveryNoteHasText(t *testing.T) {
	for code := event.NoNote + 1; code < event.NumNoteCodes; code++ {
		for _, l := range []Lang{English, Chinese} {
			text := Note(l, event.Note{Code: code, Member: 2, N: 1, Text: "db"})
			if text == "" || strings.ContainsAny(text, "{}") {
				t.Errorf("%v in language %d: %q", code, l, text)
			}
		}
	}
}
