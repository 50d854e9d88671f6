package director

import (
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/present"
)

// Talk shows a talk as a speaker does who lets all read, and think about the questions. A question is a chapter: a
// player stops there.
func (d *Director) Talk(p *present.Presenter) error {
	name := ""
	for more := true; more && d.err == nil; more = p.Next() {
		d.reach(p.Far())
		d.roll()
		mark, words, asks, answers := p.Stop()
		says := i18n.String(words)
		if says.Empty() {
			d.picture() // the stage may say something new, now that time stands
			says = d.sentence()
		}
		if asks {
			mark = name + "?"
		}
		name = mark
		d.caption(mark, says, answers...)
		d.read(says)
		d.hold(time.Second)
		if asks {
			d.hold(thinking)
		}
	}
	return d.end()
}
