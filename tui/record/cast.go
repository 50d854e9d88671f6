package record

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"etcdscope/tui/frame"
)

// cast writes asciicast version 2: a JSON header line, followed by one JSON line per event. See
// https://docs.asciinema.org/manual/asciicast/v2/.
type cast struct {
	out  *bufio.Writer
	o    Options
	last frame.Frame // current contents of the terminal
	data []byte
}

// NewCast returns a Writer for an asciinema recording. Chapters become markers.
func NewCast(w io.Writer, o Options) Writer { return newBatcher(newCast(w, o)) }

func newCast(w io.Writer, o Options) *cast { return &cast{out: bufio.NewWriter(w), o: o} }

// castHeader is the first line of the file. It omits the timestamp so that the output is reproducible.
type castHeader struct {
	Version int       `json:"version"`
	Width   int       `json:"width"`
	Height  int       `json:"height"`
	Title   string    `json:"title,omitempty"`
	Theme   castTheme `json:"theme"`
}

type castTheme struct {
	FG      string `json:"fg"`
	BG      string `json:"bg"`
	Palette string `json:"palette"`
}

// writeBatch writes the changes since the previous frame. A chapter starts with a full redraw so that it can be
// extracted, and the frame precedes the marker because players pause there.
func (c *cast) writeBatch(m *batch) error {
	c.data = c.data[:0]
	last := &c.last
	if w, _ := last.Size(); w == 0 {
		c.header(&m.frame)
		c.data = append(c.data, "\x1b[?25l\x1b[2J"...) // hide the cursor and clear the screen
	}
	chapters := chaptersOf(m.marks)
	if len(chapters) > 0 {
		last = nil
	}
	if c.data = m.frame.AppendDiff(c.data, last); len(c.data) > 0 {
		c.event(m.at, "o", string(c.data))
		c.last.CopyFrom(&m.frame)
	}
	for _, name := range chapters {
		c.event(m.at, "m", name)
	}
	return nil
}

// end shows the cursor again, below the frame if the terminal is tall enough.
func (c *cast) end(m *batch) error {
	_, h := m.frame.Size()
	c.event(m.at, "o", fmt.Sprintf("\x1b[%dH\x1b[?25h", h+1))
	return c.out.Flush()
}

func (c *cast) header(f *frame.Frame) {
	palette := make([]string, 16)
	for i := range palette {
		palette[i] = resolve(frame.Index(uint8(i)), 0).String()
	}
	h := castHeader{Version: 2, Title: c.o.Title}
	h.Width, h.Height = f.Size()
	h.Theme = castTheme{c.o.Scheme.fg.String(), c.o.Scheme.bg.String(), strings.Join(palette, ":")}
	fmt.Fprintf(c.out, "%s\n", marshalJSON(h))
}

// event writes one event line.
func (c *cast) event(at time.Duration, kind, data string) {
	fmt.Fprintf(c.out, "[%d.%06d,%q,%s]\n", at/time.Second, at%time.Second/time.Microsecond, kind, marshalJSON(data))
}

// marshalJSON encodes v as JSON with <, > and & escaped, so that it can be embedded in HTML.
func marshalJSON(v any) []byte {
	out, err := json.Marshal(v)
	if err != nil {
		panic(err) // v contains only strings and numbers
	}
	return out
}

// chaptersOf returns the chapter names of those captions in marks that start a chapter.
func chaptersOf(marks []Caption) []string {
	var names []string
	for _, m := range marks {
		if m.Name != "" {
			names = append(names, m.Name)
		}
	}
	return names
}
