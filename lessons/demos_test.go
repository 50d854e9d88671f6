package lessons

import (
	"io/fs"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
)

// TestDemos verifies every demo by playing it.
func TestDemos(t *testing.T) {
	files, err := fs.Glob(DemoFS(), "*.md")
	if err != nil {
		t.Fatal(err)
	}
	report := Verify(DemoFS(), effort.Sample(files, 5))
	if !report.OK() {
		t.Errorf("\n%s", report.In(i18n.English))
	}
	if n := len(DemoNames()); n != len(files) {
		t.Errorf("demos/order names %d of %d files", n, len(files))
	}
	for _, name := range DemoNames() {
		if l, ok := Demo(name); !ok || l.ID != name || l.Kind != KindDemo || l.Title[i18n.English] == "" ||
			l.Title[i18n.Chinese] == "" {
			t.Errorf("demos/%s.md is not a bilingual demo with this ID", name)
		} else if _, ok := Find(l.NextLesson); !ok {
			t.Errorf("demos/%s.md leads to a lesson %q that does not exist", name, l.NextLesson)
		}
	}
}

func TestDemosPage(t *testing.T) { golden(t, "../docs/demos.md", DemosPage()) }
