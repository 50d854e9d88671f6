package glossary

import (
	"fmt"
	"strings"

	"etcdscope/lessons/i18n"
)

// Explain says what a word means, or without one what all of them do, to a reader who types.
func Explain(l i18n.Lang, word string) (string, error) {
	if strings.TrimSpace(word) == "" {
		return List(l), nil
	}
	c, err := Lookup(word)
	if err != nil {
		return "", err
	}
	return Define(l, c), nil
}

// Define explains a concept in a few lines.
func Define(l i18n.Lang, c *Concept) string {
	e := c.In(l)
	lines := []string{e.Word + " = " + e.Means, e.Typed}
	var see []string
	for _, other := range c.Related() {
		see = append(see, other.In(l).Word)
	}
	return strings.Join(append(lines, seeAlso[l]+strings.Join(see, comma[l])), "\n")
}

// What stands before the related words and before those that are not used, and between the words of a list.
var (
	seeAlso = i18n.Text("glossary-more.see-also")
	comma   = i18n.Text("word.list-comma")
)

// List lists all words with their meanings.
func List(l i18n.Lang) string {
	var b strings.Builder
	for _, c := range Concepts() {
		fmt.Fprintf(&b, "%s = %s\n", c.In(l).Word, c.In(l).Means)
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// Reference renders docs/glossary.md.
func Reference() string {
	var b strings.Builder
	b.WriteString(intro)
	for _, part := range parts {
		fmt.Fprintf(&b, "\n## %s\n\n%s\n|---|---|---|---|\n", part.title, i18n.Text("page.glossary")[i18n.English])
		for i := range part.concepts {
			en, zh := part.concepts[i].In(i18n.English), part.concepts[i].In(i18n.Chinese)
			fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", en.Word, en.Means, zh.Word, zh.Means)
		}
	}
	return b.String()
}

const intro = `# Glossary

This page is generated from its tables; go test ./lessons/i18n -rewrite renews it. The key g and the command glossary
show the same, with an example and the words to go on to.
`
