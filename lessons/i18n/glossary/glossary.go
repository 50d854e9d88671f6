// Package glossary defines the terms of Raft and etcd for newcomers, in every supported language.
//
// The entries are in the catalog, in glossary.txt. This package finds them by headword, by synonym, or in a text on the
// screen.
package glossary

import (
	"slices"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
)

// Entry is the text of a concept in one language.
type Entry struct {
	Word         string // headword
	Definition   string
	Example      string // a sentence that uses the headword
	TypedExample string // Example for plain mode, with commands instead of keys

	forms   []string // the headword, then other forms and synonyms that appear on screen
	aliases []string // more words by which a search finds the concept
}

// Concept is a term of the glossary.
type Concept struct {
	entries [locale.NumLangs]Entry
	related []string // English headwords
}

// section is a group of concepts with a heading in docs/glossary.md.
type section struct {
	title    string
	concepts []*Concept
}

var sections = []section{
	{"Raft", load("glossary-raft.")},
	{"Faults and time", load("glossary-faults.")},
	{"Storage", load("glossary-storage.")},
	{"Clients", load("glossary-clients.")},
	{"etcdscope", load("glossary-tool.")},
}

var concepts = func() (all []*Concept) {
	for _, s := range sections {
		all = append(all, s.concepts...)
	}
	return all
}()

// load returns the concepts whose catalog keys start with prefix.
func load(prefix string) (all []*Concept) {
	for _, name := range i18n.Keys(prefix + "*.definition") {
		key := prefix + name
		c := &Concept{related: splitList(i18n.Text(key + ".see")[i18n.English])}
		for l := range c.entries {
			word := i18n.Text(key)[l]
			c.entries[l] = Entry{
				Word: word, Definition: i18n.Text(key + ".definition")[l],
				Example: i18n.Text(key + ".example")[l], TypedExample: i18n.Typed(key + ".example")[l],
				forms:   append([]string{word}, splitList(i18n.Text(key + ".forms")[l])...),
				aliases: splitList(i18n.Text(key + ".aliases")[l]),
			}
		}
		all = append(all, c)
	}
	return all
}

// splitList splits a list that is separated by English or Chinese commas.
func splitList(list string) []string {
	return strings.FieldsFunc(strings.ReplaceAll(list, ", ", ","), func(r rune) bool { return r == ',' || r == '、' })
}

// Concepts returns all concepts, in the order in which a newcomer needs them. The caller may modify the slice.
func Concepts() []*Concept { return slices.Clone(concepts) }

// In returns the entry in the given language.
func (c *Concept) In(l i18n.Lang) *Entry { return &c.entries[l] }

// Related returns the concepts to read next.
func (c *Concept) Related() (all []*Concept) {
	for _, word := range c.related {
		all = append(all, byHeadword(word))
	}
	return all
}

// byHeadword returns the concept with the given English headword, or nil.
func byHeadword(word string) *Concept {
	if i := slices.IndexFunc(concepts, func(c *Concept) bool { return c.In(i18n.English).Word == word }); i >= 0 {
		return concepts[i]
	}
	return nil
}
