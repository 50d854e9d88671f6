package director

import (
	"time"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
)

// lesson plays a lesson as a user does who knows the answers: films, questions, and the time that each takes to read.
// What people think about, and what they then learn, are chapters: a player stops there.
func (d *Director) lesson() {
	for d.err == nil {
		v, _ := d.m.Lesson()
		d.reach(v.Step-1, v.Steps+1)
		if v.Finished {
			d.caption("end", v.End)
			d.read(v.End)
			d.hold(lastPicture)
			return
		}
		if !d.shot() {
			d.caption("", v.Text)
			d.since[v.Text.In(d.lang)] = d.n
		}
		d.roll()
		if v, _ = d.m.Lesson(); !v.Met {
			d.ask(&v)
			d.m.Key("s")
			d.roll()
			v, _ = d.m.Lesson()
		}
		d.caption(v.StepID, v.Explain)
		d.read(v.Explain)
		d.hold(time.Second)
		if v.Kind == lessons.KindDemo {
			d.hold(lastPicture)
			return
		}
		d.m.Key("enter")
	}
}

// thinking is how long people think about a question that they have read.
const thinking = 3 * time.Second

// ask waits until viewers have read what there is to do, or to answer.
func (d *Director) ask(v *lessons.PlayerView) {
	says, options := v.Do, v.Choices
	var bets []i18n.String
	if v.Waiting {
		says, options = v.Question.Text, v.Question.Options
		for _, o := range options {
			bets = append(bets, o.Text)
		}
	}
	if says[i18n.English] == "" {
		says = v.Text
	}
	d.caption(v.StepID+"?", says, bets...)
	d.read(v.Text, says)
	for _, o := range options {
		d.read(o.Text)
	}
	d.hold(thinking)
}
