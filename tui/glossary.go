package tui

import (
	"strings"

	"etcdscope/lessons/i18n/glossary"
	"etcdscope/tui/dialog"
	"etcdscope/tui/pane"
	"etcdscope/tui/stage"
)

// openGlossary explains the words on the screen.
func (m *Model) openGlossary() {
	m.draw() // the last frame may be older than the moment
	m.open(dialog.WordsOf(m.lang, m.screenText()))
}

// screenText is all that can be read now, what matters most in front: what the lesson says, then the headline and its
// sentence or the pane in focus, and at last the screen from top to bottom. Large letters are no text, so those words
// are taken from their source.
func (m *Model) screenText() string {
	var b strings.Builder
	if m.lesson != nil {
		v := m.lesson.View()
		b.WriteString(v.Text.In(m.lang) + "\n")
		if v.Question != nil {
			b.WriteString(v.Question.Text.In(m.lang) + "\n")
		}
		b.WriteString(v.Do.In(m.lang) + "\n")
	}
	if m.onStage() {
		words := m.stage.Says(&m.seen)
		b.WriteString(words.Headline + "\n" + words.Text + "\n")
	} else {
		r := m.screen.FocusRect()
		for y := range r.H {
			b.WriteString(m.f.PlainIn(r.Row(y)) + "\n")
		}
	}
	b.WriteString(m.f.Trimmed())
	return b.String()
}

// define answers the command glossary.
func (m *Model) define(word string) {
	if word == "" {
		m.openGlossary()
		return
	}
	c, err := glossary.Lookup(word)
	if err != nil {
		m.report(err)
		return
	}
	m.open(&dialog.Meaning{Concept: c})
}

// clickWord explains the word that was clicked, or the words of the headline, unless the click chooses something there.
func (m *Model) clickWord(x, y int, region string) bool {
	if acts(region) {
		return false
	}
	c := m.paper().WordAt(x, y)
	switch {
	case c != nil:
		m.open(&dialog.Meaning{Concept: c})
	case region == stage.RegionSaid: // large letters are no text
		m.openGlossary()
	default:
		return false
	}
	return true
}

// acts says whether a click on a region chooses something or goes somewhere, whatever words stand there.
func acts(region string) bool {
	switch region {
	case pane.RegionMember, pane.RegionMessage, pane.RegionEvent, pane.RegionBranch:
		return true
	}
	return dialog.Chooses(region)
}
