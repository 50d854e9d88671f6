package site

import (
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
)

// section is a top-level part of the site, with an index page.
type section struct {
	File               string
	Name, Title, About i18n.String
	Chapters           []*chapter
}

// subjects returns the subjects of all chapters.
func (s *section) subjects() (all []*subject) {
	for _, c := range s.Chapters {
		all = append(all, c.Subjects...)
	}
	return all
}

// chapter is a group of related subjects.
type chapter struct {
	Title    i18n.String
	Subjects []*subject
}

// subject is a demo, lesson or presentation that has a page and a recording.
type subject struct {
	Kind, ID string // as on the command line, such as "demo" and "two-leaders"
	Title    i18n.String
	Summary  i18n.String // a demo's answer or a lesson's goal
	Lesson   *lessons.Lesson
	Talk     *talk.Talk // set instead of Lesson for a presentation
	Chapter  *chapter
	Number   int    // position of a lesson in the course, from 1; 0 for other kinds
	mark     string // mark at which the poster image is taken
}

// file returns the path of the subject's files, without an extension.
func (s *subject) file() string { return s.Kind + "/" + s.ID }

// sections returns the contents of the site: the course, the demos and the presentations, in that order.
func sections() []*section {
	return []*section{
		{
			"lessons.html", i18n.Text("web.course"), i18n.Text("web.lessons"), i18n.Text("web.lessons-are"),
			lessonChapters("lesson", lessons.Course()),
		},
		{
			"demos.html", i18n.Text("web.demos"), i18n.Text("web.questions"), i18n.Text("web.questions-are"),
			lessonChapters("demo", lessons.Demos()),
		},
		{
			"scenes.html", i18n.Text("web.teach"), i18n.Text("web.scenes"), i18n.Text("web.scenes-are"),
			[]*chapter{presentations()},
		},
	}
}

// lessonChapters converts chapters of demos or lessons into subjects.
func lessonChapters(kind string, all []lessons.Chapter) (chapters []*chapter) {
	number := 0
	for _, from := range all {
		c := &chapter{Title: from.Title}
		for _, l := range from.Lessons {
			s := &subject{Kind: kind, ID: l.ID, Title: l.Title, Summary: l.Goal, Lesson: l, Chapter: c, mark: l.Steps[0].ID}
			if l.Kind == lessons.KindDemo {
				s.Summary = l.Conclusion()
			} else {
				number++
				s.mark, s.Number = s.mark+"?", number
			}
			c.Subjects = append(c.Subjects, s)
		}
		chapters = append(chapters, c)
	}
	return chapters
}

// presentations returns a chapter of the built-in presentations. The last caption of each serves as its summary.
func presentations() *chapter {
	title := i18n.Text("menu.scenes")
	c := &chapter{Title: i18n.String{i18n.English: title[i18n.English], i18n.Chinese: title[i18n.Chinese]}}
	for _, t := range talk.Scenes() {
		last := t.Scenes[len(t.Scenes)-1]
		c.Subjects = append(c.Subjects, &subject{
			Kind: "scene", ID: t.Name(), Title: i18n.String(t.Title), Summary: last.Caption,
			Talk: t, Chapter: c, mark: last.Name,
		})
	}
	return c
}
