package lessons

import (
	"strings"
	"testing"
	"testing/fstest"

	"etcdscope/cluster/budget/budgettest"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// exampleWith returns the example lesson with more commands in its first step.
func exampleWith(tb testing.TB, commands string) []byte {
	const anchor = "\ncrash n3\n"
	if !strings.Contains(example, anchor) {
		tb.Fatalf("the example has no line %q", anchor)
	}
	return []byte(strings.Replace(example, anchor, "\n"+commands+anchor[1:], 1))
}

func verifySource(src []byte) Report {
	return Verify(fstest.MapFS{"bomb.md": {Data: src}}, []string{"bomb.md"})
}

// TestLessonBomb checks that a lesson of 12 kB, which asks for 4 GB, is refused with one message before it runs.
func TestLessonBomb(t *testing.T) {
	report := verifySource(exampleWith(t, strings.Repeat("put k v --val-size 10485760\n", 400)))
	if text := report.In(i18n.English); strings.Count(text, "needs more than 32 MiB of memory") != 1 {
		t.Error(text)
	}
}

// FuzzLessonMemory checks that no lesson exceeds the memory budget while it is parsed, played and verified.
func FuzzLessonMemory(f *testing.F) {
	scripts := budgettest.Scripts()
	for i, script := range scripts[:effort.Pick(1, 5, len(scripts))] {
		f.Add(exampleWith(f, script))
		if effort.Pick(false, false, true) {
			f.Add(exampleWith(f, budgettest.Mutate(script, effort.Seed()+uint64(i))))
		}
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		budgettest.Within(t, func() { verifySource(src) })
	})
}
