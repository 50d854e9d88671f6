package command

import (
	"errors"
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/errdefs"
)

// TestReference checks that docs/predicates.md is up to date. The -rewrite flag regenerates it.
func TestReference(t *testing.T) {
	const path = "../../docs/predicates.md"
	want := PredicateReference()
	if flag.Lookup("rewrite").Value.String() == "true" {
		if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != want {
		t.Errorf("%s is out of date; run go test ./cluster/command -rewrite", path)
	}
}

// TestComplete prints the completions of each line. A | marks the end of the line to make trailing spaces visible.
func TestComplete(t *testing.T) {
	view := fiveMembers(t).view
	datadriven.RunTest(t, "testdata/complete", func(t *testing.T, d *datadriven.TestData) string {
		var b strings.Builder
		for _, line := range strings.Split(d.Input, "\n") {
			line = strings.TrimSuffix(line, "|")
			list := Complete(line, view)
			if d.Cmd == "without" {
				list = Complete(line, nil)
			}
			b.WriteString(line + "|  " + strings.Join(list, " ") + "\n")
		}
		return b.String()
	})
}

// TestCompletedLines checks that accepting a completion does not cause a parse error earlier in the line.
func TestCompletedLines(t *testing.T) {
	view := fiveMembers(t).view
	for _, line := range []string{
		"crash ", "timer ", "release ", "drop n1->n2 ", "hold n1->", "dup ",
		"unwatch ", "help ", "partition n1 / ",
	} {
		offered := Complete(line, view)
		if len(offered) == 0 {
			t.Errorf("%q: no completions", line)
		}
		for _, word := range offered {
			whole := line[:strings.LastIndexByte(line, ' ')+1] + word
			_, err := Parse(whole, 5, 1)
			var wrong *errdefs.CommandError
			if errors.As(err, &wrong) && wrong.Column <= len(line) && !strings.HasSuffix(word, "->") && word != "/" {
				t.Errorf("%q was offered: %v", whole, err)
			}
		}
	}
}
