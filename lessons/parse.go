package lessons

import (
	"bytes"
	"fmt"
	"sort"
	"strings"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"etcdscope/cluster/suggest"
	"etcdscope/lessons/i18n"
)

// Size limits for lessons, which are untrusted input.
const (
	MaxBytes    = 256 << 10 // bytes per file
	MaxSections = 64        // headings
	MaxCommands = 10_000    // lines of scenes, solutions and mistakes
	MaxEvents   = 1_000_000 // events in a run of the whole lesson
	MaxValue    = 4 << 10   // bytes per command line, and therefore per value
	maxFront    = 16 << 10  // bytes of front matter
)

// reader holds the state of parsing one file.
type reader struct {
	lesson   *Lesson
	src      []byte
	starts   []int // offset of each line
	section  string
	step     *Step // the step being read, or nil
	sections int
	commands int
	goalAt   int
	endAt    int
	workAt   int
	reviewAt int
	lost     bool        // whether an unknown heading may hide required parts
	langs    []i18n.Lang // languages of the title, which every text must have
	meta     []string    // front matter keys seen
	problems Problems
}

// unknownSection names the section under an unknown heading. The heading is reported as a problem, and the section's
// contents are ignored.
const unknownSection = "?"

// Parse parses a lesson. A non-nil error has type Problems and lists every problem with its file and line.
func Parse(file string, src []byte) (*Lesson, error) {
	r := &reader{lesson: &Lesson{File: file}}
	if at, msg := checkText(src); msg != (i18n.String{}) {
		r.problem(at, msg)
		return nil, r.problems.Err()
	}
	src = bytes.TrimPrefix(src, []byte("\ufeff")) // byte order mark, common on Windows
	r.src = bytes.ReplaceAll(src, []byte("\r\n"), []byte("\n"))
	r.starts = lineStarts(r.src)
	if r.unnested() {
		if body, ok := r.front(); ok {
			r.body(body)
			r.complete()
		}
	}
	if err := r.problems.Err(); err != nil {
		return nil, err
	}
	return r.lesson, nil
}

// checkText returns a line number and message if src is too large, is not UTF-8 or contains control characters.
func checkText(src []byte) (int, i18n.String) {
	if len(src) > MaxBytes {
		return 0, i18n.FormatAll(i18n.Text("fix.bytes"), "n", len(src), "of", MaxBytes)
	}
	line := 1
	for i := 0; i < len(src); {
		c, size := utf8.DecodeRune(src[i:])
		switch {
		case c == utf8.RuneError && size == 1:
			return line, i18n.Text("fix.utf8")
		case c == '\n':
			line++
		case c < ' ' && c != '\t' && c != '\r', c == 0x7f, c >= 0x80 && c < 0xa0:
			return line, i18n.FormatAll(i18n.Text("fix.control"), "sign", fmt.Sprintf("%U", c))
		}
		i += size
	}
	return 0, i18n.String{}
}

func lineStarts(src []byte) []int {
	starts := []int{0}
	for i, c := range src {
		if c == '\n' {
			starts = append(starts, i+1)
		}
	}
	return starts
}

// line returns the 1-based number of the line that contains offset.
func (r *reader) line(offset int) int {
	return sort.Search(len(r.starts), func(i int) bool { return r.starts[i] > offset })
}

// lineText returns line n without its newline.
func (r *reader) lineText(n int) string {
	if n < 1 || n > len(r.starts) {
		return ""
	}
	end := len(r.src)
	if n < len(r.starts) {
		end = r.starts[n] - 1
	}
	return string(r.src[r.starts[n-1]:end])
}

func (r *reader) problem(line int, words i18n.String, args ...any) {
	r.problems = append(r.problems, Problem{r.lesson.File, line, i18n.FormatAll(words, args...)})
}

// body parses everything after the front matter, which ends at offset from.
func (r *reader) body(from int) {
	// Blank out the front matter, so that goldmark's offsets match the file.
	masked := bytes.Clone(r.src)
	for i := range masked[:from] {
		if masked[i] != '\n' {
			masked[i] = ' '
		}
	}
	blocks := parser.NewParser(parser.WithBlockParsers(parser.DefaultBlockParsers()...))
	doc := blocks.Parse(text.NewReader(masked))
	for n := doc.FirstChild(); n != nil; n = n.NextSibling() {
		at := r.line(max(n.Pos(), 0))
		switch n := n.(type) {
		case *ast.Heading:
			r.heading(n, at)
		case *ast.Paragraph:
			r.paragraph(r.segment(n))
		case *ast.FencedCodeBlock:
			r.fence(n, at)
		default:
			r.problem(at, i18n.Text("fix.block"), "what", blockName(n))
		}
	}
}

func blockName(n ast.Node) i18n.String {
	switch n.Kind() {
	case ast.KindHTMLBlock:
		return i18n.Text("fix.html")
	case ast.KindCodeBlock:
		return i18n.Text("fix.indented")
	case ast.KindThematicBreak:
		return i18n.Text("fix.line")
	}
	name := strings.ToLower(n.Kind().String())
	return i18n.Literal(name)
}

// segment returns the source lines of a block, including indentation.
func (r *reader) segment(n ast.Node) []Line {
	lines := make([]Line, n.Lines().Len())
	for i := range lines {
		s := n.Lines().At(i)
		at := r.line(s.Start)
		lines[i] = Line{r.lineText(at), at}
	}
	return lines
}

// heading starts a new section.
func (r *reader) heading(h *ast.Heading, at int) {
	r.sections++
	if r.sections == MaxSections+1 {
		r.problem(at, i18n.Text("fix.sections"), "of", MaxSections)
	}
	written := strings.TrimSpace(r.lineText(at))
	title := strings.TrimSpace(strings.Trim(written, "#"))
	r.step = nil
	word, rest, _ := strings.Cut(title, " ")
	rest = strings.TrimSpace(rest)
	switch {
	case !strings.HasPrefix(written, "#"):
		r.section = unknownSection
		r.problem(at, i18n.Text("fix.underlined"))
	case written == "# goal":
		r.enter("goal", &r.goalAt, at)
	case written == "# end":
		r.enter("end", &r.endAt, at)
	case written == "# work":
		r.enter("work", &r.workAt, at)
	case written == "## review":
		r.enter("review", &r.reviewAt, at)
	case h.Level == 2 && word == "step":
		r.beginStep(rest, at)
	default:
		r.section = unknownSection
		r.lost = true
		r.problem(at, i18n.Text("fix.heading"), "word", written, "near", nearestHeading(h.Level, word, rest))
	}
}

func nearestHeading(level int, word, rest string) string {
	switch near := suggest.Word(word, []string{"goal", "end", "work", "step", "review"}); {
	case near == "goal", near == "" && level == 1:
		return "# goal"
	case near == "end", near == "work":
		return "# " + near
	case near == "review":
		return "## review"
	case rest == "":
		return "## step NAME"
	default:
		return "## step " + rest
	}
}

// enter starts the goal, end, work or review section, each of which may appear once.
func (r *reader) enter(section string, first *int, at int) {
	if *first > 0 {
		r.problem(at, i18n.Text("fix.section"), "what", section, "line", *first)
		r.section = unknownSection
		return
	}
	*first, r.section = at, section
}

func (r *reader) beginStep(id string, at int) {
	r.section = "step"
	if !isName(id) {
		r.problem(at, i18n.Text("fix.step-name"), "word", id)
	}
	for i := range r.lesson.Steps {
		if r.lesson.Steps[i].ID == id {
			r.problem(at, i18n.Text("fix.step-twice"), "step", id, "line", r.lesson.Steps[i].LineNumber)
		}
	}
	r.lesson.Steps = append(r.lesson.Steps, Step{ID: id, LineNumber: at, Goal: Goal{Budget: -1}})
	r.step = &r.lesson.Steps[len(r.lesson.Steps)-1]
}

func isName(s string) bool {
	for _, c := range s {
		if !(c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-') {
			return false
		}
	}
	return s != "" && len(s) <= 40
}

// paragraph parses the en: and zh: lines of the current section.
func (r *reader) paragraph(lines []Line) {
	switch r.section {
	case "goal":
		r.once(&r.lesson.Goal, i18n.Text("part.goal"), lines)
	case "end":
		r.once(&r.lesson.End, i18n.Text("part.end"), lines)
	case "work":
		r.once(&r.lesson.InPractice, i18n.Text("part.work"), lines)
	case "step":
		r.once(&r.step.Text, i18n.Text("part.step-text"), lines)
	case "review":
		r.cards(lines)
	default:
		if r.sections == 0 {
			r.problem(lines[0].LineNumber, i18n.Text("fix.too-early"))
		}
	}
}

// once parses lines into the text t, which a lesson may set only once. It reports a problem if t is already set.
func (r *reader) once(t *i18n.String, what i18n.String, lines []Line) {
	if !t.Empty() {
		r.problem(lines[0].LineNumber, i18n.Text("fix.two-texts"), "what", what)
		return
	}
	*t = r.pair(lines)
}
