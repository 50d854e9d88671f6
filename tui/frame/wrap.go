package frame

import "strings"

// In Chinese text, a line must not begin with a closing rune or end with an opening one.
const (
	closing = "，。、；：！？）」』】》〉〕％…—·,.;:!?)]}”’%"
	opening = "（「『【《〈〔([{“‘"
)

// breakChars are the characters after which an overlong word, such as a metric name, flag or path, is preferably
// broken, provided that one occurs in the second half of the line.
const breakChars = "_-/.,:=&(|"

// Wrap breaks text into lines of at most width cells. English breaks between words. Chinese breaks between characters,
// except before closing or after opening punctuation. A word longer than a line is split, at punctuation if possible. A
// newline always ends a line, and a paragraph keeps its indentation.
//
// The lines are escaped as by [SafeLines]; to show the newlines in untrusted text, pass it through [Safe] first. Wrap
// returns nil if width is less than 1. At width 1, a wide rune overflows a line of its own.
func Wrap(text string, width int) []string {
	if width < 1 {
		return nil
	}
	var lines []string
	for paragraph := range strings.SplitSeq(SafeLines(text), "\n") {
		p := wrapper{text: paragraph, width: width}
		lines = p.wrap(lines)
	}
	return lines
}

// wrapper wraps one paragraph. start, end and next are byte offsets into text.
type wrapper struct {
	text  string
	width int

	start int // start of the current line
	used  int // cells used since start, including trailing spaces, which may overflow
	end   int // end of the current line if it is broken at the last break opportunity
	next  int // start of the next line in that case; equal to start if there is no opportunity
}

func (p *wrapper) wrap(lines []string) []string {
	i := p.skipIndent()
	prev, prevWidth := ' ', 1
	for i < len(p.text) {
		r, size, width := next(p.text[i:])
		if r == ' ' {
			p.space(i, prev)
		} else {
			if prev != ' ' && breaks(prev, prevWidth, r, width) {
				p.end, p.next = i, i
			}
			for p.used+width > p.width && i > p.start {
				lines = append(lines, p.line(i))
			}
		}
		p.used += width
		i += size
		prev, prevWidth = r, width
	}
	return append(lines, strings.TrimRight(p.text[p.start:], " "))
}

// skipIndent adds the paragraph's leading spaces to the first line and returns the offset of the first word. The indent
// is limited to half the width, and is dropped if no rune would fit after it.
func (p *wrapper) skipIndent() int {
	i := len(p.text) - len(strings.TrimLeft(p.text, " "))
	p.used = min(i, p.width/2)
	if i < len(p.text) {
		if _, _, width := next(p.text[i:]); p.used+width > p.width {
			p.used = 0
		}
	}
	p.start = i - p.used
	p.next = p.start
	return i
}

// space records a break opportunity at the space at offset i. A break drops the whole run of spaces.
func (p *wrapper) space(i int, prev rune) {
	if prev != ' ' {
		p.end = i
	}
	p.next = i + 1
}

// line ends the current line because the rune at offset i does not fit, and returns it.
func (p *wrapper) line(i int) string {
	if p.next == p.start {
		cut := i
		if seam := strings.LastIndexAny(p.text[p.start:i], breakChars); seam > (i-p.start)/2 {
			cut = p.start + seam + 1
		}
		p.end, p.next = cut, cut
	}
	full := p.text[p.start:p.end]
	p.start = p.next
	p.used = Width(p.text[p.start:i])
	return full
}

// breaks reports whether a line may be broken between two runes with no space between them.
func breaks(left rune, leftWidth int, right rune, rightWidth int) bool {
	return (leftWidth == 2 || rightWidth == 2) &&
		!strings.ContainsRune(opening, left) && !strings.ContainsRune(closing, right)
}
