package present

import (
	"slices"
	"time"

	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/tui"
	"etcdscope/tui/present/speaker"
	"etcdscope/tui/screen"
)

// Plan describes a presentation.
type Plan struct {
	Talks []*talk.Talk
	Open  func(t *talk.Talk) (*session.Session, error) // creates the initial session for a script
	Names func(t *talk.Talk) i18n.Names                // returns the client names; nil for c1, c2, …
	Tell  func(p speaker.Page)                         // receives the speaker's notes; may be nil
	Leave func()                                       // ends the presentation; nil to quit the application
}

// Presenter drives a tui.App through a Plan.
type Presenter struct {
	plan  Plan
	m     *tui.App
	lead  tui.Driver
	stops []stop
	place

	lines  []talk.Line   // lines that remain to be played
	waits  time.Duration // remaining pause before the next line
	plays  bool          // whether the transition to the next slide is playing
	aside  bool          // whether the speaker has left the script
	asks   bool          // whether a key is being forwarded to the application
	leaves bool          // whether the previous key asked to quit
	fault  error         // first error in running the script
}

// slide is the start of a scene, where the presentation waits.
type stop struct {
	talk  *talk.Talk
	scene int
}

func (s stop) get() *talk.Scene { return &s.talk.Scenes[s.scene] }

// isSetup reports whether s is a title slide, whose setup commands run without being shown.
func (s stop) prepares() bool { return s.scene < s.talk.Start() }

// caption returns the slide's caption. A slide before the first mark uses the script's title.
func (s stop) caption() i18n.String {
	if now := s.get(); s.scene > 0 || now.Name != "" || now.Question != nil {
		return now.Caption
	}
	if title := s.talk.Title; title[i18n.English] != s.talk.File { // the script has an explicit title
		return title
	}
	return i18n.String{}
}

// position is the current position in a presentation.
type place struct {
	at    int   // index of the slide
	asked bool  // whether its question is displayed
	votes []int // number of votes for each answer
	over  bool  // whether its lines have been played and ended the file or failed
}

// Start makes m show the first slide of plan. It returns an error only if no session can be opened; a script line that
// fails is reported on screen.
func Lead(m *tui.App, plan Plan) (*Presenter, error) {
	p := &Presenter{plan: plan, m: m, stops: stopsOf(plan.Talks)}
	p.lead.Key, p.lead.Advance, p.lead.KeyBar, p.lead.Escape = p.key, p.pass, p.drawFoot, p.home
	if plan.Names != nil {
		p.lead.Decorate = func(s *screen.Input) { s.Names = plan.Names(p.stops[p.at].talk) }
	}
	p.stand(0)
	if m.Session() == nil {
		return p, p.fault
	}
	return p, nil
}

// slidesOf returns the slides of all scripts. A script without a title starts at its first mark.
func stopsOf(talks []*talk.Talk) (all []stop) {
	for _, t := range talks {
		for i := range t.Scenes {
			if s := (stop{t, i}); !s.prepares() || !s.caption().Empty() {
				all = append(all, s)
			}
		}
	}
	return all
}

// scene returns the current scene.
func (p *Presenter) scene() *talk.Scene { return p.stops[p.at].get() }

// jumpTo shows slide i immediately.
func (p *Presenter) stand(i int) {
	p.plays, p.lines = false, nil
	p.reach(i)
	p.open()
}

// setSlide makes slide i current. If it has a question and no caption, the question is displayed at once.
func (p *Presenter) reach(i int) {
	p.place = place{at: i}
	s := p.scene()
	if s.Question != nil {
		p.asked, p.votes = p.stops[i].caption().Empty(), make([]int, len(s.Question.Answers))
	}
}

// open replays the script up to the current position in a new session. If the session cannot be opened, the current one
// is kept so that the speaker can retry.
func (p *Presenter) open() {
	defer p.show()
	now := p.stops[p.at]
	s, err := p.plan.Open(now.talk)
	if p.fault = err; err != nil {
		return
	}
	p.aside, p.plays = false, false
	_, lang := p.m.Appearance()
	p.m.Open(s, now.talk.Title.In(lang))
	end := now.scene
	if p.over || now.prepares() {
		end++
	}
	for i := range end {
		for line := range now.talk.Scenes[i].Play() {
			if !p.do(line, p.m.Do) && i == now.scene {
				break // the presentation stopped at this line
			}
		}
	}
	p.waits, p.lead.Busy = 0, false
	p.turn()
}

// showSceneView switches to the view that the current scene starts with.
func (p *Presenter) turn() {
	if s := p.scene(); s.Show != "" && !p.over {
		p.note(p.m.Do("show " + s.Show))
	}
}

func (p *Presenter) note(err error) {
	if p.fault == nil {
		p.fault = err
	}
}

// next handles the clicker's forward key. It shows the question, starts the transition to the next slide, or skips that
// transition.
func (p *Presenter) next() {
	s := p.scene()
	switch {
	case p.plays:
		p.finish()
	case s.Question != nil && !p.asked:
		p.asked = true
	case !p.over && len(s.Lines) > 0 && !p.stops[p.at].prepares():
		p.plays, p.lines, p.lead.Speed = true, slices.Collect(s.Play()), 0
		p.show()
		p.step()
	case p.at+1 == len(p.stops):
	case !p.over && p.stops[p.at+1].talk == p.stops[p.at].talk:
		p.arrive()
	default:
		p.stand(p.at + 1)
	}
	p.show()
}

// back returns to the start of the current scene, or to the previous slide if it is already there.
func (p *Presenter) back() {
	if i := p.at; p.plays || p.over {
		p.stand(i)
	} else {
		p.stand(max(0, i-1))
	}
}
