package inspector

import (
	"fmt"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// Size limits for a sheet, because values and transactions can be megabytes long. Omitted data is shown as a count.
const (
	maxValueCells = 400
	maxItems      = 64
	maxDumpBytes  = 2048
)

// nameWidth is the width of the column of field names.
const nameWidth = 17

// span is styled text that starts at column x of a line.
type span struct {
	x     int
	style frame.Style
	text  string
}

type line []span

func (l line) String() string {
	text := ""
	for _, s := range l {
		text += strings.Repeat(" ", max(0, s.x-frame.Width(text))) + frame.Safe(s.text)
	}
	return text
}

// sheet is the content of the inspector, wrapped to a width.
type sheet struct {
	in    *view.Input // nil once the sheet is built
	c     *theme.Colors
	width int

	title string
	hue   theme.Hue
	lines []line
}

func (s *sheet) heading(text string) {
	if len(s.lines) > 0 {
		s.lines = append(s.lines, nil)
	}
	s.text(s.hue.Text.With(frame.Bold), text)
}

func (s *sheet) text(style frame.Style, text string) { s.indented(0, style, text) }

func (s *sheet) indented(x int, style frame.Style, text string) {
	if text == "" {
		return
	}
	for _, part := range frame.Wrap(text, max(1, s.width-x)) {
		s.lines = append(s.lines, line{{x, style, part}})
	}
}

// field adds a name, its value and an optional note.
func (s *sheet) field(name string, value any, note string) { s.styled(name, s.c.Strong, value, note) }

func (s *sheet) styled(name string, style frame.Style, value any, note string) {
	text, first, x := fmt.Sprint(value), len(s.lines), min(nameWidth, s.width/2)
	if text == "" {
		text = "-"
	}
	if frame.Width(name) >= x {
		s.lines = append(s.lines, nil)
	}
	s.indented(x, style, text)
	if first == len(s.lines) {
		s.lines = append(s.lines, nil)
	}
	s.lines[first] = append(line{{0, s.c.Text, name}}, s.lines[first]...)
	after := x + max(frame.Width(text)+2, 7)
	if last := &s.lines[len(s.lines)-1]; note != "" && after+frame.Width(note) <= s.width {
		*last = append(*last, span{after, s.c.Dim, note})
		return
	}
	s.indented(x, s.c.Dim, note)
}

// quoted returns a key or value in quotes, followed by its size if it is long.
func quoted[S ~string | ~[]byte](value S) string {
	text := view.ShortenValue(value, maxValueCells)
	if len(value) > 64 {
		return fmt.Sprintf(`"%s" (%d B)`, text, len(value))
	}
	return `"` + text + `"`
}

// limited returns the first maxItems items, and a function that adds the number of omitted items to the sheet.
func limited[T any](s *sheet, items []T) (shown []T, countRest func()) {
	return items[:min(len(items), maxItems)], func() {
		if len(items) > maxItems {
			s.text(s.c.Dim, fmt.Sprint("+", len(items)-maxItems))
		}
	}
}

func (s *sheet) conditions(list []i18n.Condition) {
	for _, c := range list {
		mark, first := span{0, s.c.Committed.Text, "✓"}, len(s.lines)
		if !c.Holds {
			mark = span{0, s.c.Fault.Text, "✗"}
		}
		if s.indented(2, s.c.Text, c.Text); first < len(s.lines) {
			s.lines[first] = append(line{mark}, s.lines[first]...)
		}
	}
}

// dump adds a hex dump of data. offset is the position of data in its file. The bytes in data[public:] may hold secrets
// and are masked, except for zero bytes, which show where a write was torn.
func (s *sheet) dump(data []byte, public int, offset int64, style func(i int) frame.Style) {
	const addressWidth = 8
	perLine := 8
	if s.width >= addressWidth+3*16 {
		perLine = 16
	}
	for start := 0; start < min(len(data), maxDumpBytes); start += perLine {
		l := line{{0, s.c.Dim, fmt.Sprintf("%06x", offset+int64(start))}}
		for i := start; i < min(len(data), start+perLine); i++ {
			l = append(l, span{addressWidth + 3*(i-start), style(i), fmt.Sprintf("%02x", data[i])})
			if i >= public && data[i] != 0 {
				l[len(l)-1].text = "**"
			}
		}
		s.lines = append(s.lines, l)
	}
	if len(data) > maxDumpBytes {
		s.text(s.c.Dim, fmt.Sprintf("+%d B", len(data)-maxDumpBytes))
	}
}

func (s *sheet) members(ids []raft.ID) string { return i18n.Members(s.in.Lang, ids) }

// memberName returns the name of a member, or "" for raft.None.
func memberName(id raft.ID) string {
	if id == raft.None {
		return ""
	}
	return i18n.Member(id)
}
