package handout

import (
	"html"
	"regexp"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/cluster/locale"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
)

func sheet(t *testing.T, l *lessons.Lesson, lang i18n.Lang, answers bool) (*Sheet, error) {
	t.Helper()
	return New(l, Options{Lang: lang, Answers: answers, Name: l.ID, Sessions: session.Options{Dir: t.TempDir()}})
}

// TestSheets prints the sheets for a lesson that has every kind of step and contains Markdown and HTML metacharacters.
func TestSheets(t *testing.T) {
	var l *lessons.Lesson
	datadriven.RunTest(t, "testdata/sheets", func(t *testing.T, d *datadriven.TestData) string {
		if d.Cmd == "lesson" {
			var err error
			if l, err = lessons.Parse("signs.md", []byte(d.Input)); err != nil {
				return err.Error()
			}
			return ""
		}
		lang, _ := locale.Parse(d.Cmd)
		s, err := sheet(t, l, lang, d.HasArg("answers"))
		if err != nil {
			return err.Error()
		}
		if d.HasArg("html") { // omit the images and the style sheet
			page := s.HTML()
			_, page, _ = strings.Cut(page, "</style>")
			return regexp.MustCompile(`(?s)<svg.*?</svg>`).ReplaceAllString(page, "<svg/>")
		}
		return s.Markdown()
	})
}

// TestEveryLessonPrints checks that a student's sheet has all questions and no answers, and that the HTML has no
// external references.
func TestEveryLessonPrints(t *testing.T) {
	outside := regexp.MustCompile(`(?i)<(script|link|img|iframe|a)\b|\b(src|href)=|url\(|@import`)
	for _, c := range effort.Sample(lessons.Course(), 2) {
		for _, l := range effort.Sample(c.Lessons, 9) {
			learner, err := sheet(t, l, i18n.Chinese, false)
			if err != nil {
				t.Fatal(err)
			}
			teacher, err := sheet(t, l, i18n.English, true)
			if err != nil {
				t.Fatal(err)
			}
			asks, answers := learner.Markdown(), teacher.Markdown()
			for i := range l.Steps {
				step := &l.Steps[i]
				if asked := step.Question != nil || !step.WatchOnly(); !asked {
					continue
				}
				if strings.Contains(asks, escape(step.Explain[i18n.Chinese])) ||
					!strings.Contains(answers, escape(step.Explain[i18n.English])) {
					t.Errorf("%s, step %s: the explanation belongs on the teacher's sheet alone", l.ID, step.ID)
				}
				if q := step.Question; q != nil && !strings.Contains(asks, escape(q.Text[i18n.Chinese])) {
					t.Errorf("%s, step %s: the question is missing", l.ID, step.ID)
				}
			}
			if strings.Contains(asks, "[x]") {
				t.Errorf("%s: a box is ticked for the learner", l.ID)
			}
			for _, s := range []*Sheet{learner, teacher} {
				if found := outside.FindString(s.HTML()); found != "" {
					t.Errorf("%s: the file has %s", l.ID, found)
				}
			}
		}
	}
}

// TestUntrustedTextIsEscaped checks that any lesson text is rendered literally after Markdown conversion.
func TestUntrustedTextIsEscaped(t *testing.T) {
	tags := regexp.MustCompile(`<[^>]*>`)
	rapid.Check(t, func(t *rapid.T) {
		word := rapid.StringMatching(`[ <>&"'*_\[\]()!|#=+~:;./\\0-9a-z中-]{0,12}`)
		text := strings.Join(rapid.SliceOfN(word, 1, 4).Draw(t, "text"), " ")
		want := strings.Join(strings.Fields(frame.Safe(text)), " ")
		got := html.UnescapeString(tags.ReplaceAllString(convert(escape(text)), ""))
		if strings.TrimSpace(got) != want {
			t.Fatalf("want %q, got %q from %q", want, got, escape(text))
		}
	})
}
