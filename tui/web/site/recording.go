package site

import (
	"bytes"
	"errors"
	"image"
	"io"
	"time"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/present"
	"etcdscope/tui/record"
	"etcdscope/tui/record/director"
	"etcdscope/tui/theme"
)

// Recording sizes in cells, chosen to be legible in the page's text column. Demos are recorded without narration, and
// are small enough to read on a phone.
const (
	lessonW, lessonH = 80, 24
	demoW, demoH     = 60, 22
)

// size returns the size of the subject's recording in cells.
func (s *subject) size() (w, h int) {
	if s.Kind == "demo" {
		return demoW, demoH
	}
	return lessonW, lessonH
}

// Pixels returns the size of the subject's image, so that the page can reserve space for it.
func (s *subject) Pixels() image.Point {
	w, h := s.size()
	return image.Pt(w*8, h*16)
}

// outputs lists the files made from one playback: the recording, the poster image and the link preview.
var outputs = []struct {
	end  string
	make func(io.Writer, record.Options) record.Writer
}{
	{".json", record.NewJSON}, {".svg", record.NewSVG}, {".png", record.NewPreview},
}

// record plays the subject once and returns the contents of each of its outputs.
func (s *subject) record(l i18n.Lang) ([][]byte, error) {
	files, writers := make([]bytes.Buffer, len(outputs)), record.MultiWriter{}
	for i, part := range outputs {
		o := record.Options{Scheme: record.Dark, Title: s.Title.In(l), Lang: l, MarkName: s.mark}
		writers = append(writers, part.make(&files[i], o))
	}
	err := s.play(l, writers, s.Kind == "demo") // the captions carry a demo's text, which leaves more space on phones
	var made [][]byte
	for i := range files {
		made = append(made, files[i].Bytes())
	}
	return made, err
}

// thumbnail returns the poster image of a lesson without its text, as SVG.
func (s *subject) thumbnail(l i18n.Lang) ([]byte, error) {
	first := &firstChapter{name: s.mark}
	if err := s.play(l, first, true); err != nil && !errors.Is(err, errReached) {
		return nil, err
	}
	return record.SVG(&first.frame, record.Dark, s.Title.In(l)), nil
}

var errReached = errors.New("the chapter was reached")

// firstChapter is a record.Writer that keeps the latest frame, and ends the playback at the named chapter.
type firstChapter struct {
	name    string
	reached bool
	at      time.Duration // time of the chapter, once reached
	frame   frame.Frame
}

func (c *firstChapter) Show(at time.Duration, f *frame.Frame) error {
	if c.reached && at > c.at {
		return errReached
	}
	c.frame.CopyFrom(f)
	return nil
}

func (c *firstChapter) Mark(at time.Duration, m record.Caption) error {
	if !c.reached && m.Name == c.name {
		c.reached, c.at = true, at
	}
	return nil
}

func (*firstChapter) End(time.Duration) error { return nil }

// play plays the subject in a headless TUI. If pictureOnly is set, the frames are small and contain no narration.
func (s *subject) play(lang i18n.Lang, to record.Writer, pictureOnly bool) (err error) {
	dark, err := theme.Named("dark")
	if err != nil {
		return err
	}
	o := tui.Options{Theme: &dark, Lang: lang, Lesson: s.Lesson, SimpleWording: true}
	var speaker *present.Presenter
	if s.Talk != nil {
		o.Start = func(m *tui.App) (err error) {
			speaker, err = present.Start(m, present.Plan{Talks: []*talk.Talk{s.Talk}, Open: open})
			return err
		}
	}
	m, err := tui.New(o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, m.Close()) }()
	w, h := s.size()
	if pictureOnly {
		w, h = demoW, demoH
	}
	m.SetExternalText(pictureOnly)
	m.Resize(w, h)
	d := director.New(m, lang, to)
	if speaker != nil {
		return d.PlayPresentation(speaker)
	}
	return d.Play()
}

// open returns a session in the initial state of a presentation.
func open(t *talk.Talk) (*session.Session, error) {
	c, err := t.Config(config.Config{})
	if err != nil {
		return nil, err
	}
	return session.New(c, session.Options{})
}
