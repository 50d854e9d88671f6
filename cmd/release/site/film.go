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

// The size of a film: the letters can be read in the column of a page. That of a demo is a picture without sentences,
// with so few cells that its names can be read on a phone.
const (
	filmW, filmH = 80, 24
	demoW, demoH = 60, 22
)

// size is how many cells the film of a subject has.
func (s *subject) size() (w, h int) {
	if s.Kind == "demo" {
		return demoW, demoH
	}
	return filmW, filmH
}

// Pixels is the size of its picture, which the page keeps free while it comes.
func (s *subject) Pixels() image.Point {
	w, h := s.size()
	return image.Pt(w*8, h*16)
}

// parts are the files that are made of one showing: the film, and the picture that stands for it in the page and beside
// links.
var parts = []struct {
	end  string
	make func(io.Writer, record.Options) record.Writer
}{
	{".json", record.NewJSON}, {".svg", record.NewSVG}, {".png", record.NewPreview},
}

// film shows a subject once, and returns its parts.
func (s *subject) film(l i18n.Lang) ([][]byte, error) {
	files, writers := make([]bytes.Buffer, len(parts)), record.MultiWriter{}
	for i, part := range parts {
		o := record.Options{Scheme: record.Dark, Title: s.Title.In(l), Lang: l, At: s.mark}
		writers = append(writers, part.make(&files[i], o))
	}
	err := s.show(l, writers)
	var made [][]byte
	for i := range files {
		made = append(made, files[i].Bytes())
	}
	return made, err
}

// show lets the program play a subject by itself.
func (s *subject) show(lang i18n.Lang, to record.Writer) (err error) {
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
	m.SetExternalText(s.Kind == "demo") // its captions have all the words, and a phone needs the room for the cluster
	m.Resize(s.size())
	d := director.New(m, lang, to)
	if speaker != nil {
		return d.PlayPresentation(speaker)
	}
	return d.Play()
}

// open is the cluster of a talk.
func open(t *talk.Talk) (*session.Session, error) {
	c, err := t.Config(config.Config{})
	if err != nil {
		return nil, err
	}
	return session.New(c, session.Options{})
}
