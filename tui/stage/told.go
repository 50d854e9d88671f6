package stage

import (
	"cmp"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// told is what the words of a picture were made for.
type told struct {
	moment explain.Situation
	lang   i18n.Lang
	reads  bool
	byLink bool
	demo   bool
	html   bool              // a page writes the words, and makes a button of a key
	unled  explain.Situation // the write that gets nowhere meanwhile
}

// words are those of the moment, as plain as this reader needs them.
func (t *told) words(names i18n.Names) i18n.Narration {
	w, safe := words(t.lang, names, &t.moment), t.moment
	safe.Value, safe.Instead = shown(safe.Value), shown(safe.Instead)
	if t.byLink || t.demo {
		names.PlainHead(t.lang, &safe, &w)
	}
	if t.byLink {
		w.Text = cmp.Or(names.Plainly(t.lang, &safe), w.Text)
	}
	if t.byLink && !t.html && w.Hint != "" {
		w.Hint = i18n.ButtonToPress(t.lang, safe.Kind)
	}
	if t.unled.Kind != explain.Nothing {
		w.Text += names.LeaderlessWrite(t.lang, &t.unled)
	}
	if !t.reads { // else the text beside says which keys to press
		w.Text += w.Hint
	}
	return w
}
