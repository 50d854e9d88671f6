package record_test

import (
	"testing"
	"time"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/record"
	"etcdscope/tui/record/director"
	"etcdscope/tui/theme"
)

// frameLog is a Writer that keeps all frames in memory.
type frameLog struct {
	frames []*frame.Frame
	at     []time.Duration
	end    time.Duration
}

func (t *frameLog) Show(at time.Duration, f *frame.Frame) error {
	own := frame.New(0, 0)
	own.CopyFrom(f)
	t.frames, t.at = append(t.frames, own), append(t.at, at)
	return nil
}

func (t *frameLog) Mark(time.Duration, record.Caption) error { return nil }

func (t *frameLog) End(at time.Duration) error {
	t.end = at
	return nil
}

// size is an io.Writer that counts bytes.
type size int

func (s *size) Write(p []byte) (int, error) {
	*s += size(len(p))
	return len(p), nil
}

// BenchmarkGIF encodes the prerendered frames of a 20-second demo at 120 by 40 cells.
func BenchmarkGIF(b *testing.B) {
	demo, _ := lessons.Demo("two-leaders")
	dark, err := theme.Named("dark")
	if err != nil {
		b.Fatal(err)
	}
	o := tui.Options{Lesson: demo, Theme: &dark, Lang: i18n.English}
	o.Sessions.Dir = b.TempDir()
	m, err := tui.New(o)
	if err != nil {
		b.Fatal(err)
	}
	m.Resize(120, 40)
	var recording frameLog
	if err := director.New(m, i18n.English, &recording).Play(); err != nil {
		b.Fatal(err)
	}
	if err := m.Close(); err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	for b.Loop() {
		var file size
		w := record.NewGIF(&file, record.Options{Scheme: record.Dark})
		for i, f := range recording.frames {
			if err := w.Show(recording.at[i], f); err != nil {
				b.Fatal(err)
			}
		}
		if err := w.End(recording.end); err != nil {
			b.Fatal(err)
		}
		b.ReportMetric(float64(file), "bytes")
	}
}
