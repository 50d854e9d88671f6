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

// Plan is what is shown.
type Plan struct {
	Talks []*talk.Talk
	Open  func(t *talk.Talk) (*session.Session, error) // the cluster of a talk, at its beginning
	Names func(t *talk.Talk) i18n.Names                // what its clients are called; nil: c1, c2, …
	Tell  func(p speaker.Page)                         // hears what only the speaker sees; may be nil
	Leave func()                                       // ends the talk; nil: the program ends with it
}

// Presenter leads a program through a plan.
type Presenter struct {
	plan  Plan
	m     *tui.App
	lead  tui.Driver
	stops []stop
	place

	lines  []talk.Line   // that are still to be played
	waits  time.Duration // for how long the picture stands between two of them
	plays  bool          // the way to the next stop is shown
	aside  bool          // the speaker tries something out
	asks   bool          // a key is with the program
	leaves bool          // the key before wanted to end the talk
	fault  error         // of the plan, which worked when it was read
}

// stop is a scene at whose beginning the talk stands.
type stop struct {
	talk  *talk.Talk
	scene int
}

func (s stop) get() *talk.Scene { return &s.talk.Scenes[s.scene] }

// prepares says whether the stop only stands under the title: what prepares the talk has happened, unseen.
func (s stop) prepares() bool { return s.scene < s.talk.Start() }

// caption is what the stop says: what stands before the first mark stands under the title.
func (s stop) caption() i18n.String {
	if now := s.get(); s.scene > 0 || now.Name != "" || now.Question != nil {
		return now.Caption
	}
	if title := s.talk.Title; title[i18n.English] != s.talk.File { // its author wrote one
		return title
	}
	return i18n.String{}
}

// place is where the talk stands.
type place struct {
	at    int   // the stop
	asked bool  // its question is on the screen
	votes []int // for each answer
	over  bool  // what follows the stop was shown: no other stop follows in its file, or a line did not hold
}

// Lead leads a program through a plan, from its first stop on. A line that does not hold is no error: the picture shows
// why.
func Lead(m *tui.App, plan Plan) (*Presenter, error) {
	p := &Presenter{plan: plan, m: m, stops: stopsOf(plan.Talks)}
	p.lead.Key, p.lead.Advance, p.lead.KeyBar, p.lead.Escape = p.key, p.pass, p.drawFoot, p.home
	if plan.Names != nil {
		p.lead.Decorate = func(s *screen.Input) { s.Names = plan.Names(p.stops[p.at].talk) }
	}
	p.stand(0)
	if m.Session() == nil { // nothing could be opened
		return p, p.fault
	}
	return p, nil
}

// stopsOf lists the stops of all talks. A talk without a title begins at its first mark.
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

// scene is the present one.
func (p *Presenter) scene() *talk.Scene { return p.stops[p.at].get() }

// stand goes to a stop, whose picture is there at once.
func (p *Presenter) stand(i int) {
	p.plays, p.lines = false, nil
	p.reach(i)
	p.open()
}

// reach makes a stop the present one. A question without a caption is on the screen at once.
func (p *Presenter) reach(i int) {
	p.place = place{at: i}
	s := p.scene()
	if s.Question != nil {
		p.asked, p.votes = p.stops[i].caption().Empty(), make([]int, len(s.Question.Answers))
	}
}

// open carries out the plan up to the present place. Where that fails, everything stays as it is, to be tried again.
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
				break // there the talk has stopped
			}
		}
	}
	p.waits, p.lead.Busy = 0, false
	p.turn()
}

// turn shows what the present scene begins with.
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

// next is one press of the clicker: the question, the way to the next stop, or the stop itself.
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

// back goes to the beginning of what is shown, or to the stop before.
func (p *Presenter) back() {
	if i := p.at; p.plays || p.over {
		p.stand(i)
	} else {
		p.stand(max(0, i-1))
	}
}
