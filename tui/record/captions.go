package record

import (
	"bufio"
	"fmt"
	"io"
	"strings"
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// captionWidth is the line width that video players can display: 42 Latin or 21 Chinese characters.
const captionWidth = 42

// captions writes subtitles in the SubRip (.srt) format.
type captions struct {
	out   *bufio.Writer
	lang  i18n.Lang
	n     int
	text  string // current caption
	since time.Duration
}

// NewCaptions returns a Writer that writes only the captions, as SubRip subtitles in o.Lang.
func NewCaptions(w io.Writer, o Options) Writer {
	return newBatcher(&captions{out: bufio.NewWriter(w), lang: o.Lang})
}

func (c *captions) writeBatch(m *batch) error {
	if len(m.marks) == 0 {
		return nil
	}
	if words := m.marks[len(m.marks)-1].Text.In(c.lang); words != c.text { // repeating it would flicker
		c.close(m.at)
		c.text, c.since = words, m.at
	}
	return nil
}

func (c *captions) end(m *batch) error {
	c.close(m.at)
	return c.out.Flush()
}

// close writes the current caption with the end time at.
func (c *captions) close(at time.Duration) {
	lines := captionLines(c.text)
	if len(lines) == 0 {
		return
	}
	c.n++
	fmt.Fprintf(c.out, "%d\n%s --> %s\n%s\n\n", c.n, stamp(c.since), stamp(at), strings.Join(lines, "\n"))
}

func stamp(at time.Duration) string {
	ms := at.Milliseconds()
	return fmt.Sprintf("%02d:%02d:%02d,%03d", ms/3600000, ms/60000%60, ms/1000%60, ms%1000)
}

// captionLines breaks text into lines. Chinese has no spaces, so lines end after punctuation where possible.
func captionLines(text string) (lines []string) {
	text = frame.Safe(strings.Join(strings.Fields(text), " ")) // an empty line would end the caption
	for text != "" {
		phrase := text
		if end := strings.IndexAny(text, "，。；：？！"); end >= 0 {
			phrase = text[:end+len("，")]
		}
		text = text[len(phrase):]
		if last := len(lines) - 1; last >= 0 && frame.Width(lines[last]+phrase) <= captionWidth {
			lines[last] += phrase
		} else {
			lines = append(lines, balanced(phrase, captionWidth)...)
		}
	}
	return lines
}

// balanced wraps text into the minimum number of lines, keeping them about equally long.
func balanced(text string, width int) []string {
	lines := frame.Wrap(text, width)
	for width--; ; width-- {
		narrower := frame.Wrap(text, width)
		if len(narrower) != len(lines) {
			return lines
		}
		lines = narrower
	}
}
