package site

import (
	"bytes"
	"embed"
	"html/template"
	"slices"
	"strings"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/tui/record"
)

//go:embed pages/*.html
var pageFiles embed.FS

var templates = template.Must(template.ParseFS(pageFiles, "pages/*.html"))

// page is what the templates know.
type page struct {
	Options
	Lang    i18n.Lang
	Path    string // below the home of its language
	Title   string
	About   string // in a sentence
	Shelves []*shelf
	Shelf   *shelf   // of a list
	Subject *subject // of another page
}

// list is the page of a shelf, and subject that of what stands there.
func (p page) list(s *shelf) *page {
	p.Shelf, p.Path, p.Title, p.About = s, s.File, s.Title[p.Lang], s.About[p.Lang]
	return &p
}

func (p page) subject(s *subject) *page {
	p.Subject, p.Path, p.Title, p.About = s, s.file()+".html", p.Text(s.Title), strings.ReplaceAll(p.Text(s.Says), "`", "")
	return &p
}

func (p page) download() *page {
	p.Path, p.Title, p.About = "download.html", i18n.Text("web.downloads")[p.Lang], i18n.Text("web.downloads-are")[p.Lang]
	return &p
}

var languages = i18n.Langs()

// Languages are those in which the page can be had.
func (p *page) Languages() []i18n.Lang { return languages }

// Other is the language that the page is not in.
func (p *page) Other() i18n.Lang { return p.Lang.Next() }

// Home is the way to the questions in the same language, and Root to the beginning of the whole site.
func (p *page) Home() string { return strings.Repeat("../", strings.Count(p.Path, "/")) }

// Root is the way to the files that all pages share.
func (p *page) Root() string {
	return p.Home() + strings.Repeat("../", strings.Count(home(p.Lang), "/"))
}

// In is the way to the same page in a language.
func (p *page) In(l i18n.Lang) string { return p.link(home(l) + p.Path) }

// link is the way to a file of the site. Where the address is known it is whole, as search engines want it.
func (p *page) link(file string) string {
	if p.Address != "" {
		return p.Address + strings.TrimSuffix(file, "index.html")
	}
	return p.Root() + file
}

// home is the folder of a language.
func home(l i18n.Lang) string {
	if l == i18n.English {
		return ""
	}
	return l.Tag() + "/"
}

// HowToStart is the part of Start in the language of the page: they follow each other, and all begin with the name.
func (p *page) HowToStart() string {
	const name = "etcdscope"
	parts := strings.Split("\n"+p.Start, "\n"+name)[1:]
	if int(p.Lang) < len(parts) {
		parts = parts[p.Lang:]
	}
	return name + strings.TrimRight(parts[0], "\n")
}

// Picture is what is seen beside a link to the page.
func (p *page) Picture() string {
	s := p.Subject
	if s == nil {
		s = p.Shelves[0].Chapters[0].Subjects[0]
	}
	return p.link(home(p.Lang) + s.file() + ".png")
}

// Say is an entry of the book.
func (p *page) Say(key string, args ...any) string { return i18n.Text(key).With(p.Lang, args...) }

// Text is a text in the language of the page, and Rich has its code marked.
func (p *page) Text(t i18n.String) string { return t.In(p.Lang) }

// Rich is a text with its code marked.
func (p *page) Rich(t i18n.String) template.HTML { return p.Code(p.Text(t)) }

// Code marks as code what stands between backquotes.
func (p *page) Code(text string) template.HTML {
	var b strings.Builder
	for i, part := range strings.Split(text, "`") {
		if part = template.HTMLEscapeString(part); i%2 == 1 {
			part = "<code>" + part + "</code>"
		}
		b.WriteString(part)
	}
	return template.HTML(b.String())
}

// Player is what plays the film of the page.
func (p *page) Player() (template.HTML, error) {
	player, err := record.NewPlayer(p.Title, p.Lang)
	return player.Elements, err
}

// Shows is what the picture of a demo shows: the last shot of its story.
func (p *page) Shows() template.HTML {
	if p.Subject.Kind != "demo" {
		return ""
	}
	story := p.Subject.Lesson.Narration()
	return p.Rich(story[len(story)-1])
}

// Note stands above the picture of a demo: what has to be known before the first look at it.
func (p *page) Note() string {
	switch {
	case p.Subject.Kind != "demo":
		return ""
	case len(p.Subject.Lesson.View.Focus) > 0:
		return p.seat()
	}
	return p.Say("web.circle-is") + p.seat()
}

// seat says what the write in the picture means, if it is a booking.
func (p *page) seat() string {
	for _, t := range p.Subject.Lesson.Narration() {
		for _, name := range lessons.Guests(p.Subject.Lesson.Clients) {
			if value := strings.ToLower(name); strings.Contains(t[i18n.English], "seat="+value) {
				return p.Say("web.seat", "value", value, "who", name)
			}
		}
	}
	return ""
}

// Legend says how to read the picture of a demo. A pane has its own words.
func (p *page) Legend() string {
	switch focus := p.Subject.Lesson.View.Focus; {
	case len(focus) == 0:
		return p.Say("web.circles")
	case slices.Contains(focus, "logs"):
		return p.Say("web.in-logs")
	}
	return ""
}

// Words are those of the field in a question, its answer and its story, with what they mean. One counts only if the
// translation has it, too: a client that learns something is no learner, and Chinese calls a ticket as it does a vote.
func (p *page) Words() (all []*glossary.Entry) {
	translation := *p
	translation.Lang = p.Other()
	confirmed := translation.subject(p.Subject).mentioned()
	for _, c := range p.mentioned() {
		if slices.Contains(confirmed, c) {
			all = append(all, c.In(p.Lang))
		}
	}
	return all
}

func (p *page) mentioned() []*glossary.Concept {
	said := p.Title + " " + p.About + " " + p.Legend()
	for _, t := range p.Subject.Lesson.Narration() {
		said += " " + p.Text(t)
	}
	return glossary.Mentioned(p.Lang, said)
}

// Leads is the lesson that a demo is the beginning of.
func (p *page) Leads() *subject {
	for _, shelf := range p.Shelves {
		for _, c := range shelf.Chapters {
			for _, s := range c.Subjects {
				if s.Kind == "lesson" && s.ID == p.Subject.Lesson.NextLesson {
					return s
				}
			}
		}
	}
	return nil
}

// fill fills in a template.
func fill(name string, with any) ([]byte, error) {
	var b bytes.Buffer
	err := templates.ExecuteTemplate(&b, name+".html", with)
	return b.Bytes(), err
}
