package site

import (
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
)

// shelf is a page that lists others.
type shelf struct {
	File               string
	Name, Title, About i18n.String
	Chapters           []*chapter
}

// chapter has subjects that belong together.
type chapter struct {
	Title    i18n.String
	Subjects []*subject
}

// subject is what a page is about, and its film.
type subject struct {
	Kind, ID string // as in the commands: demo two-leaders
	Title    i18n.String
	Says     i18n.String // the answer, or what one learns
	Lesson   *lessons.Lesson
	Talk     *talk.Talk // of a scene, which has no Lesson
	Chapter  *chapter
	mark     string // the moment of the film that stands for all of it
}

// file is where the page lies and what belongs to it, without an ending.
func (s *subject) file() string { return s.Kind + "/" + s.ID }

// shelves are all subjects.
func shelves() []*shelf {
	return []*shelf{
		{
			"index.html", i18n.Text("menu.questions"), i18n.Text("web.questions"), i18n.Text("web.questions-are"),
			taught("demo", lessons.Demos()),
		},
		{
			"lessons.html", i18n.Text("menu.lessons"), i18n.Text("web.lessons"), i18n.Text("web.lessons-are"),
			taught("lesson", lessons.Course()),
		},
		{
			"scenes.html", i18n.Text("menu.scenes"), i18n.Text("web.scenes"), i18n.Text("web.scenes-are"),
			[]*chapter{scenes()},
		},
	}
}

// taught lists demos, which answer, or lessons, which ask.
func taught(kind string, all []lessons.Chapter) (chapters []*chapter) {
	for _, from := range all {
		c := &chapter{Title: from.Title}
		for _, l := range from.Lessons {
			s := &subject{Kind: kind, ID: l.ID, Title: l.Title, Says: l.Goal, Lesson: l, Chapter: c, mark: l.Steps[0].ID}
			if l.Kind == lessons.KindDemo {
				s.Says = l.Conclusion()
			} else {
				s.mark += "?"
			}
			c.Subjects = append(c.Subjects, s)
		}
		chapters = append(chapters, c)
	}
	return chapters
}

// scenes lists the talks. What the last caption says is what a talk shows.
func scenes() *chapter {
	title := i18n.Text("menu.scenes")
	c := &chapter{Title: i18n.String{i18n.English: title[i18n.English], i18n.Chinese: title[i18n.Chinese]}}
	for _, t := range talk.Scenes() {
		last := t.Scenes[len(t.Scenes)-1]
		c.Subjects = append(c.Subjects, &subject{
			Kind: "scene", ID: t.Name(), Title: i18n.String(t.Title), Says: last.Caption, Talk: t, Chapter: c, mark: last.Name,
		})
	}
	return c
}
