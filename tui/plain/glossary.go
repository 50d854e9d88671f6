package plain

import (
	"errors"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n/glossary"
)

// glossary prints the definition of a term, or of all terms. It does not need a cluster.
func (t *repl) glossary(word string) bool {
	text, err := glossary.Explain(t.lang(), word)
	var unknown *errdefs.CommandError
	if errors.As(err, &unknown) {
		unknown.Hint = "glossary"
	}
	if err != nil {
		t.printError(err)
		return true
	}
	for line := range strings.Lines(text) {
		t.printSpeakable(line)
	}
	return true
}
