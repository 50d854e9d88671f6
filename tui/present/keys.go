package present

import (
	"etcdscope/tui"
)

// press is what a key of a clicker means.
type press uint8

const (
	other press = iota
	onward
	backward
	black
	nothing // some clickers begin and end a show with it
)

// clicker is what the clickers send that there are.
func clicker(key string) press {
	switch key {
	case "pgdown", "right", "space", "enter":
		return onward
	case "pgup", "left", "backspace":
		return backward
	case "b", ".":
		return black
	case "esc", "f5", "shift+f5":
		return nothing
	}
	return other
}

// key hears a key before the program does.
func (p *Presenter) key(key string) bool {
	leaves := p.leaves
	p.leaves = false
	switch {
	case p.asks:
		return false
	case key == tui.MouseKey: // a hand on the table changes no plan
		return !p.aside
	case p.lead.Blank: // whatever is pressed: the picture comes back
		p.lead.Blank = false
		p.show()
		return true
	case p.aside:
		return p.asideKey(key, leaves)
	}
	p.planKey(key, leaves)
	return true
}

// planKey is a key while the talk follows its plan.
func (p *Presenter) planKey(key string, leaves bool) {
	what := clicker(key)
	switch {
	case p.vote(key):
	case what == onward:
		p.next()
	case what == backward:
		p.back()
	case what == black:
		p.darken()
	case key == "esc" && p.plan.Leave != nil: // it leads back, and is no slip
		p.leave(true)
	case what == nothing:
	case key == "q":
		p.leave(leaves)
	case key == "L":
		p.free(key)
	case p.m.HasKey(key):
		p.note(p.m.StopPlayback()) // the key acts on the moment that is seen, not on the end of the film
		p.plays, p.lines, p.waits, p.lead.Busy, p.aside = false, nil, 0, false, true
		p.free(key)
	}
}

// asideKey is a key while the speaker tries something out. What is typed, or lies over the picture, has its own.
func (p *Presenter) asideKey(key string, leaves bool) bool {
	typed, covered := p.m.Modal()
	what := clicker(key)
	switch {
	case key == "pgdown", key == "pgup":
		p.home()
	case typed && key != "enter":
		return false
	case typed, covered, key == "space", what == other && key != "q", key == "esc":
		p.free(key)
	case key == "q":
		p.leave(leaves)
	case what == black:
		p.darken()
	case what == nothing:
	default:
		p.home()
	}
	return true
}

// home leads back to the plan, exactly to where it was left.
func (p *Presenter) home() {
	p.open()
}

// free gives a key to the program. After a command time runs, to show its consequences.
func (p *Presenter) free(key string) {
	p.show()
	given := len(p.m.Session().CommandEvents())
	p.asks = true
	p.m.Key(key)
	p.asks = false
	if p.aside && len(p.m.Session().CommandEvents()) > given {
		p.m.Run()
	}
	p.show()
}

// leave ends the talk when it is asked for twice: a slip must not leave the speaker without a picture.
func (p *Presenter) leave(sure bool) {
	if sure && p.plan.Leave != nil {
		p.plan.Leave()
		return
	}
	if sure {
		p.m.Quit()
		return
	}
	p.leaves = true
	p.show()
}

func (p *Presenter) darken() {
	p.lead.Blank = true
	p.show()
}

// vote counts an answer to the question on the screen. The capital letter takes one back.
func (p *Presenter) vote(key string) bool {
	if !p.asked || p.plays || p.over || len(key) != 1 {
		return false
	}
	by, i := 1, int(key[0])-'a'
	if i < 0 {
		by, i = -1, int(key[0])-'A'
	}
	if i < 0 || i >= len(p.votes) {
		return false
	}
	p.votes[i] = max(0, p.votes[i]+by)
	p.show()
	return true
}
