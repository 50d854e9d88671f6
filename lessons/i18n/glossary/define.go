package glossary

import (
	"fmt"
	"strings"

	"etcdscope/lessons/i18n"
)

// Explain returns the plain-text definition of word, or a list of all definitions if word is empty. The error is that
// of Lookup.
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

// Define returns three lines of plain text: the definition of c, an example and the related terms.
func Define(l i18n.Lang, c *Concept) string {
	var related []string
	for _, other := range c.Related() {
		related = append(related, other.In(l).Word)
	}
	e := c.In(l)
	seeAlso := i18n.Text("glossary-more.see-also")[l] + i18n.List(l, related)
	return e.Word + " = " + e.Definition + "\n" + e.TypedExample + "\n" + seeAlso
}

// List returns all terms with their definitions, one per line.
func List(l i18n.Lang) string {
	lines := make([]string, len(concepts))
	for i, c := range concepts {
		lines[i] = c.In(l).Word + " = " + c.In(l).Definition
	}
	return strings.Join(lines, "\n")
}

// Reference returns the contents of docs/glossary.md.
func Reference() string {
	var b strings.Builder
	b.WriteString(referenceIntro)
	for _, s := range sections {
		fmt.Fprintf(&b, "\n## %s\n\n%s\n|---|---|---|---|\n", s.title, i18n.Text("page.glossary")[i18n.English])
		for _, c := range s.concepts {
			en, zh := c.In(i18n.English), c.In(i18n.Chinese)
			fmt.Fprintf(&b, "| %s | %s | %s | %s |\n", en.Word, en.Definition, zh.Word, zh.Definition)
		}
	}
	return b.String()
}

const referenceIntro = `# Glossary

This page is generated from lessons/i18n/catalog/glossary.txt. To update it, run: go test ./lessons/i18n -rewrite

In the program, the key g and the command glossary show the same definitions with examples, and search by synonym.
`
