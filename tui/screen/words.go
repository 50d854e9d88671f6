package screen

import (
	"cmp"
	"strings"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// keyMark surrounds the name of a key in a sentence. The banner draws it as a key cap.
const keyMark = "`"

// wording is the cache key for the banner's text, which is reformatted only when the key changes.
type wording struct {
	situation   explain.Situation
	waiting     explain.Situation // a write that is waiting for a leader, if it is not the main situation
	lang        i18n.Lang
	simple      bool
	hints       bool
	advice      string // replaces the usual hint if otherAdvice is set
	otherAdvice bool
	buttons     bool // whether hints name buttons instead of keys
}

func (b *banner) update(in *Input, reader *explain.Reader) {
	w := wording{
		situation: in.Situation, lang: in.Lang, simple: in.Simple, hints: !in.NoHints,
		buttons: in.Simple && !in.ExternalText,
	}
	if w.hints && in.Cue == nil && in.Situation.Value.IsZero() {
		if waiting, ok := reader.LeaderlessWrite(&in.Instant); ok {
			w.waiting = waiting
		}
	}
	if w.hints && in.Cue == nil && in.Advise != nil {
		advice, usual := in.Advise(&in.Situation)
		w.advice, w.otherAdvice = advice, !usual
	}
	if w != b.wording {
		b.wording, b.words = w, w.format(in.Names)
	}
}

func (w *wording) format(names i18n.Names) i18n.Narration {
	situation := sanitized(w.situation)
	words := names.Situation(w.lang, &situation)
	if w.simple {
		names.SimplifyHeadline(w.lang, &situation, &words)
		words.Text = cmp.Or(names.SimpleText(w.lang, &situation), words.Text)
	}
	if w.buttons && words.Hint != "" {
		words.Hint = i18n.ButtonHint(w.lang, situation.Kind)
	}
	if w.otherAdvice {
		words.Hint = w.advice
	}
	if w.waiting.Kind != explain.Nothing {
		waiting := sanitized(w.waiting)
		words.Text += names.LeaderlessWrite(w.lang, &waiting)
	}
	if w.hints {
		words.Text += words.Hint
	}
	// Omit the reason if the text already has a second sentence, or if the reason may be wrong because a rule is disabled
	// or the configuration is joint.
	second := w.waiting.Kind != explain.Nothing || w.hints && words.Hint != "" ||
		strings.Contains(words.Text, words.Reason)
	if second || w.simple || situation.Uncertain || situation.Joint && situation.Kind != explain.JointConsensus {
		words.Reason = ""
	}
	return words
}

// BannerText returns the banner's headline and sentence as of the last frame, with the input's cue applied.
func (s *Screen) BannerText(in *Input) i18n.Narration { return s.banner.withCue(in.Cue) }

func (b *banner) withCue(cue *Cue) i18n.Narration {
	switch {
	case cue == nil || cue.Narration == i18n.Narration{}:
		return b.words
	case cue.KeepText:
		return i18n.Narration{Headline: cue.Narration.Headline, Text: b.words.Text, Reason: b.words.Reason}
	case cue.Narration.Name == "" && cue.Narration.Headline == "":
		words := b.words
		words.Text, words.Reason = cue.Narration.Text, ""
		return words
	}
	return cue.Narration
}

// Sentence returns the sentence for the situation of the last frame in any language, without cue or hints.
func (s *Screen) Sentence(l i18n.Lang, names i18n.Names) string {
	situation := sanitized(s.banner.subject)
	return names.Situation(l, &situation).Text
}

// maxQuoted is the maximum number of characters of a key or value that a sentence quotes.
const maxQuoted = 24

// sanitized returns s with user-supplied keys and values shortened and escaped. Escaping comes before the sentence's
// own truncation, so that escape sequences cannot make the sentence too long.
func sanitized(s explain.Situation) explain.Situation {
	command := clean(s.Value.Key)
	for _, v := range []*explain.Value{&s.Value, &s.Replacement} {
		v.Key, v.Value = clean(i18n.ElideMiddle(v.Key, maxQuoted)), clean(v.Value)
	}
	if s.Kind == explain.UserCommand { // Key holds a command line, so keep its beginning
		s.Value.Key = command
	}
	return s
}

// clean truncates user text to maxQuoted characters, and escapes terminal control characters and keyMark.
func clean(s string) string {
	n := 0
	for i := range s {
		if n++; n > maxQuoted {
			s = s[:i]
			break
		}
	}
	return strings.ReplaceAll(frame.Safe(s), keyMark, "'")
}
