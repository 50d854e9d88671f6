package record

import (
	"fmt"
	"io"

	"etcdscope/tui/frame"
)

// MarkNotFoundError is returned by a single-frame Writer if the mark named in Options.MarkName did not occur. Known
// lists the marks that did.
type MarkNotFoundError struct {
	Name  string
	Known []string
}

func (e MarkNotFoundError) Error() string { return fmt.Sprintf("there is no mark %q", e.Name) }

// stillEncoder keeps a single frame: the one at the requested mark, or else the last.
type stillEncoder struct {
	out   io.Writer
	o     Options
	draw  func(f *frame.Frame, o Options) ([]byte, error)
	kept  frame.Frame
	found bool
	names []string // names of the marks seen so far
}

// newStillWriter returns a Writer that encodes a single frame with draw.
func newStillWriter(w io.Writer, o Options, draw func(f *frame.Frame, o Options) ([]byte, error)) Writer {
	return newBatcher(&stillEncoder{out: w, o: o, draw: draw})
}

// NewSVG returns a Writer for a single frame as an SVG image.
func NewSVG(w io.Writer, o Options) Writer {
	return newStillWriter(w, o, func(f *frame.Frame, o Options) ([]byte, error) { return SVG(f, o.Scheme, o.Title), nil })
}

// NewText returns a Writer for a single frame as plain text.
func NewText(w io.Writer, o Options) Writer {
	return newStillWriter(w, o, func(f *frame.Frame, _ Options) ([]byte, error) { return []byte(f.Trimmed()), nil })
}

// writeBatch keeps the frame at the requested mark. The mark's caption becomes the title, because it describes the
// frame better than the recording's title does.
func (s *stillEncoder) writeBatch(m *batch) error {
	s.names = append(s.names, chaptersOf(m.marks)...)
	for _, mark := range m.marks {
		if !s.found && mark.Name != "" && mark.Name == s.o.MarkName {
			s.found = true
			s.kept.CopyFrom(&m.frame)
			if words := mark.Text.In(s.o.Lang); words != "" {
				s.o.Title = words
			}
		}
	}
	return nil
}

func (s *stillEncoder) end(m *batch) error {
	f := &s.kept
	if !s.found {
		if s.o.MarkName != "" {
			return MarkNotFoundError{s.o.MarkName, s.names}
		}
		f = &m.frame
	}
	data, err := s.draw(f, s.o)
	if err != nil {
		return err
	}
	_, err = s.out.Write(data)
	return err
}
