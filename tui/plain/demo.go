package plain

import (
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// DemoText returns a demo as text that can be pasted as the answer to its question.
func DemoText(l i18n.Lang, d *lessons.Lesson) string {
	var story []string
	for _, t := range d.Narration() {
		story = append(story, t.In(l))
	}
	return frame.SafeLines(i18n.Demo(l, d.Title.In(l), story, d.Conclusion().In(l), "`etcdscope demo "+d.ID+"`"))
}
