package director

import (
	"time"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
)

// lesson plays the open lesson with the correct answers, allowing time to read. Each question and each explanation
// starts a chapter, where the player pauses.
func (d *Director) lesson() {
	for d.err == nil {
		v, _ := d.m.Lesson()
		d.reportProgress(v.Step-1, v.Steps+1)
		if v.Finished {
			d.caption("end", v.End)
			d.read(v.End)
			d.hold(finalHold)
			return
		}
		if !d.segment() {
			d.caption("", v.Text)
			d.since[v.Text.In(d.lang)] = d.n
		}
		d.playToEnd()
		if v, _ = d.m.Lesson(); !v.GoalMet {
			d.ask(&v)
			d.m.Key("s")
			d.playToEnd()
			v, _ = d.m.Lesson()
		}
		d.caption(v.StepID, v.Explain)
		d.read(v.Explain)
		d.hold(time.Second)
		if v.Kind == lessons.KindDemo {
			d.hold(finalHold)
			return
		}
		d.m.Key("enter")
	}
}

// thinkingTime is the pause after a question has been read.
const thinkingTime = 3 * time.Second

// ask holds the screen while viewers read and consider the task or question.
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
	d.hold(thinkingTime)
}
