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
	"etcdscope/tui/web/story"
)

//go:embed pages/*.html
var pageFiles embed.FS

var templates = template.Must(template.ParseFS(pageFiles, "pages/*.html"))

// page is the data passed to the templates.
type page struct {
	Options
	Lang     i18n.Lang
	Path     string // relative to the language's directory
	Title    string
	About    string // one-sentence description
	Sections []*section
	Section  *section // set on index pages
	Subject  *subject // set on subject pages
}

// list returns the index page of a section.
func (p page) list(s *section) *page {
	p.Section, p.Path, p.Title, p.About = s, s.File, s.Title[p.Lang], s.About[p.Lang]
	return &p
}

func (p page) subject(s *subject) *page {
	p.Subject, p.Path, p.Title = s, s.file()+".html", p.Text(s.Title)
	p.About = strings.ReplaceAll(p.Text(s.Summary), "`", "")
	return &p
}

func (p page) front() *page {
	p.Path, p.Title, p.About = "index.html", p.Say("front.title"), p.Say("front.about")
	return &p
}

func (p page) download() *page {
	p.Path, p.Title, p.About = "download.html", i18n.Text("web.downloads")[p.Lang], i18n.Text("web.downloads-are")[p.Lang]
	return &p
}

var languages = i18n.Langs()

// Languages returns the languages in which the page is available.
func (p *page) Languages() []i18n.Lang { return languages }

// Other returns the language of the page's translation.
func (p *page) Other() i18n.Lang { return p.Lang.Next() }

// Home returns the relative URL of the directory of the page's language.
func (p *page) Home() string { return strings.Repeat("../", strings.Count(p.Path, "/")) }

// Root returns the relative URL of the site root.
func (p *page) Root() string {
	return p.Home() + strings.Repeat("../", strings.Count(home(p.Lang), "/"))
}

// In returns the URL of this page in language l.
func (p *page) In(l i18n.Lang) string { return p.link(home(l) + p.Path) }

// link returns the URL of a file. It is absolute, as search engines prefer, if the site's address is known.
func (p *page) link(file string) string {
	if p.Address != "" {
		return p.Address + strings.TrimSuffix(file, "index.html")
	}
	return p.Root() + file
}

// home returns the directory of a language.
func home(l i18n.Lang) string {
	if l == i18n.English {
		return ""
	}
	return l.Tag() + "/"
}

// HowToStart returns the part of Options.Start in the page's language. Each part begins with the program's name.
func (p *page) HowToStart() string {
	const name = "etcdscope"
	parts := strings.Split("\n"+p.Start, "\n"+name)[1:]
	if int(p.Lang) < len(parts) {
		parts = parts[p.Lang:]
	}
	return name + strings.TrimRight(parts[0], "\n")
}

// Preview returns the URL of the page's link preview image.
func (p *page) Preview() string {
	s := p.Subject
	if s == nil {
		s = p.Demos()[0]
	}
	return p.link(home(p.Lang) + s.file() + ".png")
}

// Say returns a catalog message in the page's language.
func (p *page) Say(key string, args ...any) string { return i18n.Text(key).With(p.Lang, args...) }

// Text returns t in the page's language.
func (p *page) Text(t i18n.String) string { return t.In(p.Lang) }

// Rich returns t in the page's language as HTML, with code spans marked up.
func (p *page) Rich(t i18n.String) template.HTML { return p.Code(p.Text(t)) }

// Code escapes text as HTML and converts spans in backquotes to code elements.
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

// Player returns the HTML of the recording player.
func (p *page) Player() (template.HTML, error) {
	player, err := record.NewPlayer(p.Title, p.Lang)
	return player.Elements, err
}

// Caption returns the caption of a demo's image, which is the text of its last segment.
func (p *page) Caption() template.HTML {
	if p.Subject.Kind != "demo" {
		return ""
	}
	captions := p.Subject.Lesson.Narration()
	return p.Rich(captions[len(captions)-1])
}

// Note returns the introduction displayed above a demo's image.
func (p *page) Note() string {
	switch {
	case p.Subject.Kind != "demo":
		return ""
	case len(p.Subject.Lesson.View.Focus) > 0:
		return p.seat()
	}
	return p.Say("web.circle-is") + p.seat()
}

// seat explains the seat booking example, if the demo uses it.
func (p *page) seat() string {
	for _, t := range p.Subject.Lesson.Narration() {
		for _, name := range lessons.ClientNames(p.Subject.Lesson.Clients) {
			if value := strings.ToLower(name); strings.Contains(t[i18n.English], "seat="+value) {
				return p.Say("web.seat", "value", value, "who", name)
			}
		}
	}
	return ""
}

// Legend returns the legend for a demo's image, or "" if there is none.
func (p *page) Legend() string {
	switch focus := p.Subject.Lesson.View.Focus; {
	case len(focus) == 0:
		return p.Say("web.circles")
	case slices.Contains(focus, "logs"):
		return p.Say("web.in-logs")
	}
	return ""
}

// Terms returns the glossary entries for the terms that a demo mentions. To exclude words used in their everyday sense,
// a term counts only if the translation mentions it too.
func (p *page) Terms() (all []*glossary.Entry) {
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
	text := p.Title + " " + p.About + " " + p.Legend()
	for _, t := range p.Subject.Lesson.Narration() {
		text += " " + p.Text(t)
	}
	return glossary.Mentioned(p.Lang, text)
}

// NextLesson returns the lesson that follows a lesson or follows up on a demo, or nil.
func (p *page) NextLesson() *subject {
	for _, s := range p.Course() {
		if s.ID == p.Subject.Lesson.NextLesson || p.Subject.Number > 0 && s.Number == p.Subject.Number+1 {
			return s
		}
	}
	return nil
}

// Course returns all lessons, in order.
func (p *page) Course() []*subject { return p.Sections[0].subjects() }

// Demos returns all demos.
func (p *page) Demos() []*subject { return p.Sections[1].subjects() }

// Story returns the scenes of the front page's recording.
func (*page) Story() []story.Scene { return story.Scenes() }

// IsFront reports whether p is the front page.
func (p *page) IsFront() bool { return p.Path == "index.html" }

// render executes the named template.
func render(name string, with any) ([]byte, error) {
	var b bytes.Buffer
	err := templates.ExecuteTemplate(&b, name+".html", with)
	return b.Bytes(), err
}
