package stage

import (
	"strings"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// words are what is said of a moment. What a client wrote is made safe before it is shortened, so that it is as long
// on the screen as the sentence has room for.
func words(l i18n.Lang, n i18n.Names, m *explain.Situation) i18n.Narration {
	safe := *m
	safe.Value, safe.Instead = shown(m.Value), shown(m.Instead)
	if m.Kind == explain.UserCommand { // a command, which begins with what it does
		safe.Value.Key = clean(m.Value.Key)
	}
	return n.Situation(l, &safe)
}

// write is what a client writes, in a few characters.
func write(l i18n.Lang, v explain.Value) string {
	v.More = 0 // there is no room for so many words
	return i18n.Value(l, shown(v))
}

func shown(v explain.Value) explain.Value {
	v.Key, v.Value = cleanKey(v.Key), clean(v.Value)
	return v
}

// looked is how many characters of a client's text are looked at: more than any picture shows.
const looked = 16

// clean is the beginning of a client's text as it may stand in a sentence: no sign that a terminal obeys, no mark of a
// key.
func clean(s string) string {
	n := 0
	for i := range s {
		if n++; n > looked {
			s = s[:i]
			break
		}
	}
	return strings.ReplaceAll(frame.Safe(s), keyMark, "'")
}

// cleanKey is a key as it may stand in a sentence: with its end, for many keys begin alike.
func cleanKey(key string) string { return clean(i18n.ElideMiddle(key, looked)) }
