package talk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// TestRead checks the parsed form of scripts, or their errors.
func TestRead(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(_ *testing.T, d *datadriven.TestData) string {
			read, err := Read("a.txt", d.Input)
			if err != nil {
				return i18n.Error(i18n.English, err) + "\n"
			}
			return describe(read)
		})
	})
}

func describe(t *Talk) string {
	var b strings.Builder
	c, err := t.Config(config.Config{Seed: 7, Nodes: 5})
	fmt.Fprintf(&b, "%s: %d members, seed %d, off %v, %v; lines from %d\n",
		both(t.Title), c.Nodes, c.Seed, c.Off, err, t.BodyLine)
	for i := range t.Scenes {
		s := &t.Scenes[i]
		fmt.Fprintf(&b, "%d %q %s, shows %s\n", s.LineNumber, s.Name, both(s.Caption), s.Show)
		for _, n := range s.Notes {
			fmt.Fprintf(&b, "  note %s\n", both(n))
		}
		if q := s.Question; q != nil {
			fmt.Fprintf(&b, "  %d asks %s", q.LineNumber, both(q.Text))
			for _, a := range q.Answers {
				b.WriteString(" " + both(a))
			}
			b.WriteString("\n")
		}
		for l := range s.ExpandedLines() {
			who := "session"
			if l.Directive != nil {
				who = "audience"
			}
			fmt.Fprintf(&b, "  %d %s: %s\n", l.LineNumber, who, l.Text)
		}
	}
	return b.String()
}

func both(w i18n.String) string { return fmt.Sprintf("%s|%s", w[i18n.English], w[i18n.Chinese]) }
