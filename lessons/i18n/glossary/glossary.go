// Package glossary explains the words of the field to readers who meet them for the first time, English and Chinese
// side by side.
//
// The words are in the book, in glossary.txt; this package finds one: by its name, by what others call it, or in a text
// on the screen.
package glossary

import (
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
)

// Entry is what the glossary says of a word in one language.
type Entry struct {
	Word    string // as sentences write it
	Means   string // definition
	Example string // a sentence with it
	Typed   string // Example for readers who type words
	Also    string // other forms of it that stand on the screen, parted by commas
	Sought  string // words that a reader may look for, and whose answer has another name
}

// Concept is a word of the field that a newcomer cannot know.
type Concept struct {
	entries [locale.NumLangs]Entry
	See     string // the English words of those to go on to, parted by commas
}

// parts are the parts of the glossary, what is needed first in front.
var parts = [...]struct {
	title    string
	concepts []Concept
}{
	{"On the stage", read("glossary-stage.")},
	{"Logs and elections", read("glossary-log.")},
	{"Disks, keys and clients", read("glossary-store.")},
	{"etcdscope", read("glossary-tool.")},
}

var concepts = slices.Concat(parts[0].concepts, parts[1].concepts, parts[2].concepts, parts[3].concepts)

// read finds the concepts of one part in the book.
func read(part string) (all []Concept) {
	for _, name := range i18n.Keys(part + "*.means") {
		var both [locale.NumLangs]Entry
		for l := range both {
			text := func(field string) string { return i18n.Text(part + name + field)[l] }
			both[l] = Entry{
				Word: text(""), Means: text(".means"), Also: text(".also"), Sought: text(".sought"),
				Example: text(".example"), Typed: i18n.Typed(part + name + ".example")[l],
			}
		}
		all = append(all, Concept{both, i18n.Text(part + name + ".see")[i18n.English]})
	}
	return all
}

// Concepts lists the whole glossary, what is needed first in front.
func Concepts() []*Concept {
	all := make([]*Concept, len(concepts))
	for i := range concepts {
		all[i] = &concepts[i]
	}
	return all
}

// In returns the entry in the given language.
func (c *Concept) In(l i18n.Lang) *Entry { return &c.entries[l] }

// Related are the concepts to go on to.
func (c *Concept) Related() (all []*Concept) {
	for _, word := range listed(c.See) {
		all = append(all, concept(word))
	}
	return all
}

// concept is the one with an English word, or nil.
func concept(word string) *Concept {
	if i := slices.IndexFunc(concepts, func(c Concept) bool { return c.In(i18n.English).Word == word }); i >= 0 {
		return &concepts[i]
	}
	return nil
}

// listed are the parts of a list as a table writes it.
func listed(list string) []string {
	return strings.FieldsFunc(strings.ReplaceAll(list, ", ", ","), func(r rune) bool { return r == ',' || r == '、' })
}

// names are all the words by which a reader may ask for the concept, its own in front.
func (c *Concept) names() []string {
	return slices.Concat(c.collect((*Entry).forms), c.collect((*Entry).aliases))
}

// collect concatenates the names of the entries in all languages.
func (c *Concept) collect(names func(*Entry) []string) (all []string) {
	for l := range c.entries {
		all = append(all, names(&c.entries[l])...)
	}
	return all
}

func (e *Entry) headword() []string { return []string{e.Word} }

func (e *Entry) aliases() []string { return listed(e.Sought) }

// FoundBy is the name that begins with what was typed, or holds it, where the concept's own word does not; else "".
func (c *Concept) FoundBy(l i18n.Lang, typed string) string {
	typed = strings.ToLower(strings.TrimSpace(typed))
	if holds(c.In(l).Word, typed) {
		return ""
	}
	names := c.names()
	i := slices.IndexFunc(names, func(n string) bool { return strings.HasPrefix(strings.ToLower(n), typed) })
	if i < 0 {
		i = slices.IndexFunc(names, func(n string) bool { return holds(n, typed) })
	}
	if i < 0 {
		return ""
	}
	return names[i]
}

func holds(name, typed string) bool { return strings.Contains(strings.ToLower(name), typed) }

// forms are the words that stand for the concept in sentences.
func (e *Entry) forms() []string { return append([]string{e.Word}, listed(e.Also)...) }

// Lookup finds the concept that a word names in either language, even if it is one that the program never uses. The
// error names the word that was probably meant.
func Lookup(word string) (*Concept, error) {
	word = strings.ToLower(strings.TrimSpace(word))
	var known []string
	for _, rank := range []func(*Entry) []string{(*Entry).headword, (*Entry).forms, (*Entry).aliases} {
		for i := range concepts {
			names := concepts[i].collect(rank)
			if slices.ContainsFunc(names, func(name string) bool { return same(strings.ToLower(name), word) }) {
				return &concepts[i], nil
			}
			known = append(known, names...)
		}
	}
	r := errdefs.NoSuch(errdefs.GlossaryTerm, word, known)
	r.Known, r.Hint = nil, "docs/glossary.md"
	return nil, r
}

// same says whether a typed word is a name, or its plural.
func same(name, word string) bool { return word == name || word == name+"s" || word == name+"es" }

// Nearest is the concept that the user probably meant when a search finds none, or nil.
func Nearest(typed string) *Concept {
	_, err := Lookup(typed)
	var wrong *errdefs.CommandError
	if !errors.As(err, &wrong) || wrong.Suggestion == "" {
		return nil
	}
	c, _ := Lookup(wrong.Suggestion)
	return c
}

// Search lists the concepts that have a name with this beginning, then those that hold it elsewhere.
func Search(typed string) []*Concept {
	typed = strings.ToLower(strings.TrimSpace(typed))
	var begins, holds []*Concept
	for i := range concepts {
		c := &concepts[i]
		names := strings.ToLower(strings.Join(c.names(), "\n"))
		switch {
		case strings.HasPrefix(names, typed), strings.Contains(names, "\n"+typed):
			begins = append(begins, c)
		case strings.Contains(names, typed):
			holds = append(holds, c)
		}
	}
	return append(begins, holds...)
}

// Mentioned lists the concepts that a text speaks of, in the order in which it first does.
func Mentioned(l i18n.Lang, text string) (found []*Concept) {
	s := newScan(text)
	first := map[*Concept]int{}
	for i := range concepts {
		c := &concepts[i]
		for _, form := range c.In(l).forms() {
			for _, at := range s.find(form) {
				if before, ok := first[c]; !ok || at.from < before {
					first[c] = at.from
				}
			}
		}
		if _, ok := first[c]; ok {
			found = append(found, c)
		}
	}
	slices.SortStableFunc(found, func(a, b *Concept) int { return first[a] - first[b] })
	return found
}

// MentionedAt is the concept that the byte at a place of a text belongs to, or nil. Of several the longest word counts.
func MentionedAt(l i18n.Lang, text string, at int) (found *Concept) {
	s, longest := newScan(text), 0
	for i := range concepts {
		for _, form := range concepts[i].In(l).forms() {
			for _, p := range s.find(form) {
				if p.from <= at && at < p.to && p.to-p.from > longest {
					found, longest = &concepts[i], p.to-p.from
				}
			}
		}
	}
	return found
}
