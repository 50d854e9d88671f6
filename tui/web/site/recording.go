package site

import (
	"bytes"
	"errors"
	"image"
	"io"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/tui"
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
	err := s.play(l, writers)
	var made [][]byte
	for i := range files {
		made = append(made, files[i].Bytes())
	}
	return made, err
}

// play plays the subject in a headless TUI.
func (s *subject) play(lang i18n.Lang, to record.Writer) (err error) {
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
	m.SetExternalText(s.Kind == "demo") // the captions carry the text, which leaves more space on phones
	m.Resize(s.size())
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
