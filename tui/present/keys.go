package present

import (
	"etcdscope/tui"
)

// clickerAction is the meaning of a key sent by a presentation clicker.
type clickerAction uint8

const (
	actionNone clickerAction = iota
	actionNext
	actionBack
	actionBlackout
	actionIgnore // some clickers send these keys to start and end a slide show
)

// clicker maps the keys that common clickers send to actions.
func clicker(key string) clickerAction {
	switch key {
	case "pgdown", "right", "space", "enter":
		return actionNext
	case "pgup", "left", "backspace":
		return actionBack
	case "b", ".":
		return actionBlackout
	case "esc", "f5", "shift+f5":
		return actionIgnore
	}
	return actionNone
}

// key handles a key before the application does, and reports whether it consumed it.
func (p *Presenter) key(key string) bool {
	leaves := p.quitPending
	p.quitPending = false
	switch {
	case p.forwarding:
		return false
	case key == tui.MouseKey: // ignore accidental clicks outside free play
		return !p.freePlay
	case p.driver.Blank: // any key ends the blackout
		p.driver.Blank = false
		p.show()
		return true
	case p.freePlay:
		return p.freePlayKey(key, leaves)
	}
	p.planKey(key, leaves)
	return true
}

// planKey handles a key while the presentation follows its script.
func (p *Presenter) planKey(key string, leaves bool) {
	what := clicker(key)
	switch {
	case p.vote(key):
	case what == actionNext:
		p.next()
	case what == actionBack:
		p.back()
	case what == actionBlackout:
		p.darken()
	case key == "esc" && p.plan.Leave != nil: // returning to the menu needs no confirmation
		p.leave(true)
	case what == actionIgnore:
	case key == "q":
		p.leave(leaves)
	case key == "L":
		p.forwardKey(key)
	case p.m.HasKey(key):
		p.note(p.m.StopPlayback()) // apply the key to the displayed state, not to the end of the playback
		p.playing, p.lines, p.pause, p.driver.Busy, p.freePlay = false, nil, 0, false, true
		p.forwardKey(key)
	}
}

// freePlayKey handles a key during free play. The prompt and dialogs keep their own keys.
func (p *Presenter) freePlayKey(key string, leaves bool) bool {
	typed, covered := p.m.ModalState()
	what := clicker(key)
	switch {
	case key == "pgdown", key == "pgup":
		p.home()
	case typed && key != "enter":
		return false
	case typed, covered, key == "space", what == actionNone && key != "q", key == "esc":
		p.forwardKey(key)
	case key == "q":
		p.leave(leaves)
	case what == actionBlackout:
		p.darken()
	case what == actionIgnore:
	default:
		p.home()
	}
	return true
}

// home returns from free play to the current position in the script.
func (p *Presenter) home() {
	p.open()
}

// forwardKey passes a key to the application. If the key issued a command, time starts running to show its effect.
func (p *Presenter) forwardKey(key string) {
	p.show()
	given := len(p.m.Session().CommandEvents())
	p.forwarding = true
	p.m.Key(key)
	p.forwarding = false
	if p.freePlay && len(p.m.Session().CommandEvents()) > given {
		p.m.Run()
	}
	p.show()
}

// leave ends the presentation if sure is set. Otherwise it asks for a second press, to guard against accidents.
func (p *Presenter) leave(sure bool) {
	if sure && p.plan.Leave != nil {
		p.plan.Leave()
		return
	}
	if sure {
		p.m.Quit()
		return
	}
	p.quitPending = true
	p.show()
}

func (p *Presenter) darken() {
	p.driver.Blank = true
	p.show()
}

// vote counts a vote for an answer to the displayed question; the capital letter removes one. It reports whether key
// was a vote.
func (p *Presenter) vote(key string) bool {
	if !p.asked || p.playing || p.over || len(key) != 1 {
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
