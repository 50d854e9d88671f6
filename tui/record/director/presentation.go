package director

import (
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/present"
)

// PlayPresentation records a presentation, pausing for viewers to read and to think about questions. A question starts
// a chapter, where the player pauses.
func (d *Director) PlayPresentation(p *present.Presenter) error {
	name := ""
	for more := true; more && d.err == nil; more = p.Next() {
		d.reportProgress(p.Progress())
		d.playToEnd()
		mark, words, asks, answers := p.Current()
		says := i18n.String(words)
		if says.Empty() {
			d.capture() // the banner may change once the simulation is paused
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
			d.hold(thinkingTime)
		}
	}
	return d.end()
}
