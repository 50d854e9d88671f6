package fullwidth

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/cluster/command"
	"etcdscope/lessons/i18n"
)

// TestTyped normalizes the lines in testdata/fullwidth.
func TestTyped(t *testing.T) {
	datadriven.RunTest(t, "testdata/fullwidth", func(_ *testing.T, d *datadriven.TestData) string {
		var b strings.Builder
		for _, line := range strings.Split(d.Input, "\n") {
			if d.Cmd == "predicate" {
				b.WriteString(NormalizePredicate(line) + "\n")
				continue
			}
			typed := NormalizeLine(line, 5, 2)
			b.WriteString(typed)
			if _, err := command.Parse(typed, 5, 2); err != nil {
				b.WriteString("\n  " + i18n.Error(i18n.English, err))
			}
			b.WriteByte('\n')
		}
		return b.String()
	})
}

// TestValidLineIsUnchanged checks that Line does not change a valid command and terminates on any input.
func TestValidLineIsUnchanged(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		value := rapid.StringOfN(rapid.RuneFrom([]rune("ab，。！１ｗ你好")), 1, 9, -1).Draw(t, "value")
		line := "put " + value + " " + value
		if got := NormalizeLine(line, 5, 2); got != line {
			t.Fatalf("%q became %q", line, got)
		}
		NormalizeLine(rapid.String().Draw(t, "any"), 5, 2)
	})
}
