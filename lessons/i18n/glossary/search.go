package glossary

import (
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n"
)

// nameKinds select the names of an entry, from the best match to the worst.
var nameKinds = []func(*Entry) []string{
	func(e *Entry) []string { return e.forms[:1] },
	func(e *Entry) []string { return e.forms[1:] },
	func(e *Entry) []string { return e.aliases },
}

// namesOfKind returns the names that kind selects, in all languages.
func (c *Concept) namesOfKind(kind func(*Entry) []string) (all []string) {
	for l := range c.entries {
		all = append(all, kind(&c.entries[l])...)
	}
	return all
}

// Names returns every name of c in all languages, starting with the headwords.
func (c *Concept) Names() (all []string) {
	for _, kind := range nameKinds {
		all = append(all, c.namesOfKind(kind)...)
	}
	return all
}

// Lookup returns the concept that has word as its headword, synonym or alias in any language. It ignores case and
// accepts English plurals. If there is none, it returns a *errdefs.CommandError that suggests a similar word.
func Lookup(word string) (*Concept, error) {
	word = normalize(word)
	var known []string
	for _, kind := range nameKinds {
		for _, c := range concepts {
			names := c.namesOfKind(kind)
			if slices.ContainsFunc(names, func(name string) bool { return sameOrPlural(normalize(name), word) }) {
				return c, nil
			}
			known = append(known, names...)
		}
	}
	err := errdefs.UnknownName(errdefs.GlossaryTerm, word, known)
	err.Alternatives, err.Hint = nil, "docs/glossary.md"
	return nil, err
}

// Nearest returns the concept that a misspelled query most likely means, or nil.
func Nearest(query string) *Concept {
	_, err := Lookup(query)
	unknown, ok := errors.AsType[*errdefs.CommandError](err)
	if !ok || unknown.Suggestion == "" {
		return nil
	}
	c, _ := Lookup(unknown.Suggestion)
	return c
}

// Search returns the concepts with a name that starts with query, followed by those with a name that contains it.
func Search(query string) []*Concept {
	var starting, containing []*Concept
	for _, c := range concepts {
		switch {
		case c.match(query, strings.HasPrefix) != "":
			starting = append(starting, c)
		case c.match(query, strings.Contains) != "":
			containing = append(containing, c)
		}
	}
	return append(starting, containing...)
}

// MatchedName returns the name by which Search finds c for query, or "" if the headword in l already contains query.
func (c *Concept) MatchedName(l i18n.Lang, query string) string {
	if strings.Contains(normalize(c.In(l).Word), normalize(query)) {
		return ""
	}
	if name := c.match(query, strings.HasPrefix); name != "" {
		return name
	}
	return c.match(query, strings.Contains)
}

// match returns the first name of c that matches query, or "".
func (c *Concept) match(query string, matches func(name, query string) bool) string {
	for _, name := range c.Names() {
		if matches(normalize(name), normalize(query)) {
			return name
		}
	}
	return ""
}

func normalize(word string) string { return strings.ToLower(strings.TrimSpace(word)) }

// sameOrPlural reports whether word is name or its regular English plural.
func sameOrPlural(name, word string) bool {
	return word == name || word == name+"s" || word == name+"es"
}
