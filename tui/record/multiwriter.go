package record

import (
	"errors"
	"time"

	"etcdscope/tui/frame"
)

// MultiWriter is a Writer that duplicates every call to all of its elements.
type MultiWriter []Writer

// Show implements Writer.
func (a MultiWriter) Show(at time.Duration, f *frame.Frame) error {
	return a.each(func(w Writer) error { return w.Show(at, f) })
}

// Mark implements Writer.
func (a MultiWriter) Mark(at time.Duration, m Caption) error {
	return a.each(func(w Writer) error { return w.Mark(at, m) })
}

// End implements Writer.
func (a MultiWriter) End(at time.Duration) error {
	return a.each(func(w Writer) error { return w.End(at) })
}

// each calls do for every Writer, even after a failure, and joins the errors.
func (a MultiWriter) each(do func(Writer) error) error {
	var errs []error
	for _, w := range a {
		errs = append(errs, do(w))
	}
	return errors.Join(errs...)
}
