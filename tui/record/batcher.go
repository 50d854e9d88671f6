package record

import (
	"time"

	"etcdscope/tui/frame"
)

// batch collects the Writer calls that have the same timestamp.
type batch struct {
	at    time.Duration
	frame frame.Frame // frame displayed from this time on
	marks []Caption   // captions that start at this time
	shown bool        // whether Show was called at this time
}

// batchEncoder encodes a recording one batch at a time.
type batchEncoder interface {
	writeBatch(m *batch) error
	// end receives the last batch again, with its timestamp set to the end of the recording.
	end(m *batch) error
}

// batcher is a Writer that groups calls by timestamp for a batchEncoder.
type batcher struct {
	to  batchEncoder
	now batch
}

func newBatcher(to batchEncoder) Writer { return &batcher{to: to} }

func (w *batcher) Show(at time.Duration, f *frame.Frame) error {
	err := w.advance(at)
	w.now.frame.CopyFrom(f)
	w.now.shown = true
	return err
}

func (w *batcher) Mark(at time.Duration, m Caption) error {
	err := w.advance(at)
	w.now.marks = append(w.now.marks, m)
	return err
}

func (w *batcher) End(at time.Duration) error {
	if err := w.flush(); err != nil {
		return err
	}
	w.now.at = at
	return w.to.end(&w.now)
}

// advance flushes the current batch if at is later than its timestamp.
func (w *batcher) advance(at time.Duration) error {
	if at <= w.now.at {
		return nil
	}
	err := w.flush()
	w.now.at = at
	return err
}

func (w *batcher) flush() error {
	if !w.now.shown && len(w.now.marks) == 0 {
		return nil
	}
	err := w.to.writeBatch(&w.now)
	w.now.marks, w.now.shown = nil, false
	return err
}
