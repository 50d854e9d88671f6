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
	Talks   []*talk.Talk
	Open    func(t *talk.Talk) (*session.Session, error) // creates the initial session for a script
	Names   func(t *talk.Talk) i18n.Names                // returns the client names; nil for c1, c2, …
	OnNotes func(p speaker.Page)                         // receives the speaker's notes; may be nil
	Leave   func()                                       // ends the presentation; nil to quit the application
}

// Presenter drives a tui.App through a Plan.
type Presenter struct {
	plan   Plan
	m      *tui.App
	driver tui.Driver
	slides []slide
	position

	lines       []talk.Line   // lines that remain to be played
	pause       time.Duration // remaining pause before the next line
	playing     bool          // whether the transition to the next slide is playing
	freePlay    bool          // whether the speaker has left the script
	forwarding  bool          // whether a key is being forwarded to the application
	quitPending bool          // whether the previous key asked to quit
	err         error         // first error in running the script
}

// slide is the start of a scene, where the presentation waits.
type slide struct {
	talk  *talk.Talk
	scene int
}

func (s slide) get() *talk.Scene { return &s.talk.Scenes[s.scene] }

// isSetup reports whether s is a title slide, whose setup commands run without being shown.
func (s slide) isSetup() bool { return s.scene < s.talk.Start() }

// caption returns the slide's caption. A slide before the first mark uses the script's title.
func (s slide) caption() i18n.String {
	if now := s.get(); s.scene > 0 || now.Name != "" || now.Question != nil {
		return now.Caption
	}
	if title := s.talk.Title; title[i18n.English] != s.talk.File { // the script has an explicit title
		return title
	}
	return i18n.String{}
}

// position is the current position in a presentation.
type position struct {
	at    int   // index of the slide
	asked bool  // whether its question is displayed
	votes []int // number of votes for each answer
	over  bool  // whether playing the slide's lines reached the end of the script or failed
}

// Start makes m show the first slide of plan. It returns an error only if no session can be opened; a script line that
// fails is reported on screen.
func Start(m *tui.App, plan Plan) (*Presenter, error) {
	p := &Presenter{plan: plan, m: m, slides: slidesOf(plan.Talks)}
	p.driver.Key, p.driver.Advance, p.driver.KeyBar, p.driver.Escape = p.key, p.advance, p.drawFooter, p.home
	if plan.Names != nil {
		p.driver.Decorate = func(s *screen.Input) { s.Names = plan.Names(p.slides[p.at].talk) }
	}
	p.jumpTo(0)
	if m.Session() == nil {
		return p, p.err
	}
	return p, nil
}

// slidesOf returns the slides of all scripts. A script without a title starts at its first mark.
func slidesOf(talks []*talk.Talk) (all []slide) {
	for _, t := range talks {
		for i := range t.Scenes {
			if s := (slide{t, i}); !s.isSetup() || !s.caption().Empty() {
				all = append(all, s)
			}
		}
	}
	return all
}

// scene returns the current scene.
func (p *Presenter) scene() *talk.Scene { return p.slides[p.at].get() }

// jumpTo shows slide i immediately.
func (p *Presenter) jumpTo(i int) {
	p.playing, p.lines = false, nil
	p.setSlide(i)
	p.open()
}

// setSlide makes slide i current. If it has a question and no caption, the question is displayed at once.
func (p *Presenter) setSlide(i int) {
	p.position = position{at: i}
	s := p.scene()
	if s.Question != nil {
		p.asked, p.votes = p.slides[i].caption().Empty(), make([]int, len(s.Question.Answers))
	}
}

// open replays the script up to the current position in a new session. If the session cannot be opened, the current one
// is kept so that the speaker can retry.
func (p *Presenter) open() {
	defer p.show()
	now := p.slides[p.at]
	s, err := p.plan.Open(now.talk)
	if p.err = err; err != nil {
		return
	}
	p.freePlay, p.playing = false, false
	_, lang := p.m.Appearance()
	p.m.Open(s, now.talk.Title.In(lang))
	end := now.scene
	if p.over || now.isSetup() {
		end++
	}
	for i := range end {
		for line := range now.talk.Scenes[i].ExpandedLines() {
			if !p.do(line, p.m.Execute) && i == now.scene {
				break // the presentation stopped at this line
			}
		}
	}
	p.pause, p.driver.Busy = 0, false
	p.showSceneView()
}

// showSceneView switches to the view that the current scene starts with.
func (p *Presenter) showSceneView() {
	if s := p.scene(); s.Show != "" && !p.over {
		p.note(p.m.Execute("show " + s.Show))
	}
}

func (p *Presenter) note(err error) {
	if p.err == nil {
		p.err = err
	}
}

// next handles the clicker's forward key. It shows the question, starts the transition to the next slide, or skips that
// transition.
func (p *Presenter) next() {
	s := p.scene()
	switch {
	case p.playing:
		p.finish()
	case s.Question != nil && !p.asked:
		p.asked = true
	case !p.over && len(s.Lines) > 0 && !p.slides[p.at].isSetup():
		p.playing, p.lines, p.driver.Speed = true, slices.Collect(s.ExpandedLines()), 0
		p.show()
		p.step()
	case p.at+1 == len(p.slides):
	case !p.over && p.slides[p.at+1].talk == p.slides[p.at].talk:
		p.arrive()
	default:
		p.jumpTo(p.at + 1)
	}
	p.show()
}

// back returns to the start of the current scene, or to the previous slide if it is already there.
func (p *Presenter) back() {
	if i := p.at; p.playing || p.over {
		p.jumpTo(i)
	} else {
		p.jumpTo(max(0, i-1))
	}
}
