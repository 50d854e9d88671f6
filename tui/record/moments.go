package record

import (
	"time"

	"etcdscope/tui/frame"
)

// batch collects the Writer calls that have the same timestamp.
type moment struct {
	at    time.Duration
	frame frame.Frame // frame displayed from this time on
	marks []Caption   // captions that start at this time
	shown bool        // whether Show was called at this time
}

// batchEncoder encodes a recording one batch at a time.
type teller interface {
	moment(m *moment) error
	// end receives the last batch again, with its timestamp set to the end of the recording.
	end(m *moment) error
}

// batcher is a Writer that groups calls by timestamp for a batchEncoder.
type moments struct {
	to  teller
	now moment
}

func inMoments(to teller) Writer { return &moments{to: to} }

func (w *moments) Show(at time.Duration, f *frame.Frame) error {
	err := w.reach(at)
	w.now.frame.CopyFrom(f)
	w.now.shown = true
	return err
}

func (w *moments) Mark(at time.Duration, m Caption) error {
	err := w.reach(at)
	w.now.marks = append(w.now.marks, m)
	return err
}

func (w *moments) End(at time.Duration) error {
	if err := w.tell(); err != nil {
		return err
	}
	w.now.at = at
	return w.to.end(&w.now)
}

// advance flushes the current batch if at is later than its timestamp.
func (w *moments) reach(at time.Duration) error {
	if at <= w.now.at {
		return nil
	}
	err := w.tell()
	w.now.at = at
	return err
}

func (w *moments) tell() error {
	if !w.now.shown && len(w.now.marks) == 0 {
		return nil
	}
	err := w.to.moment(&w.now)
	w.now.marks, w.now.shown = nil, false
	return err
}
