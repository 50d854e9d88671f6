// Package onboarding is the first minute, which a newcomer sees before anything else: a leader falls, the network is
// cut, two writes meet. It leads the program through a cluster with a known seed, one scene after the other and one key
// at a time. It gives the cluster the commands that the keys stand for, and decides nothing that happens in it.
//
// Start reading at scenes.go.
package onboarding

import (
	"strings"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/settings"
	"etcdscope/tui/stage"
)

// minute leads a program through the scenes.
type minute struct {
	m      *tui.Model
	files  session.Options
	lead   tui.Guide
	at     int           // the scene
	since  time.Duration // for how long it has been on
	done   time.Duration // since when what it waits for is there
	pace   float64       // microseconds of virtual time a second
	blink  time.Duration // for how long the offer stands out
	bet    raft.ID
	past   []moment // every picture's place, for the way back
	rewind bool
	ended  bool // it was played to its end before
}

// moment is where a picture was.
type moment struct {
	pos uint64
	at  int
}

// cluster has all rules of etcd, and as there a timer runs for ten to twenty heartbeats: long enough to see two leaders
// before the old one steps down. Its seed lets n5, n4 and n3 lead in turn, whenever the keys are pressed.
var cluster = config.Config{Seed: 1384, Nodes: 5, Timing: config.Timing{ElectionMin: 50, ElectionMax: 100}}

// begins is when n5 has led for a moment.
const begins = 700 * clock.Millisecond

// Lead leads a program through the first minute.
func Lead(m *tui.Model, files session.Options) error { return (&minute{m: m, files: files}).begin() }

func (d *minute) begin() error {
	s, err := session.New(cluster, d.files)
	if err != nil {
		return err
	}
	_, lang := d.m.Look()
	d.m.Open(s, i18n.Text("minute.scene").In(lang))
	d.lead = tui.Guide{Scene: d.draw, Foot: d.drawFoot, Choices: d.choices, Key: d.key, Pass: d.pass, Busy: true}
	d.m.GuidedBy(&d.lead)
	_, err = s.RunTo(begins, 0)
	return err
}

// free leaves for free play with the same cluster.
func (d *minute) free() {
	d.m.Remember(func(s *settings.Settings) { s.Seen = true })
	d.m.GuidedBy(nil)
	d.m.Run()
}

// must ends the minute where it cannot go on.
func (d *minute) must(err error) {
	if err != nil {
		d.free()
		d.m.Report(err)
	}
}

// scene is the present one.
func (d *minute) scene() *scene { return &scenes[d.at] }

// says is what the scene says now, and what its key does.
func (d *minute) says(l i18n.Lang) (words i18n.Narration, key string) {
	sc, v := d.scene(), d.m.Session().View()
	step := sc.says
	if sc.then != 0 && (sc.turns == nil && sc.over(v) || sc.turns != nil && sc.turns(d, v)) {
		step = sc.then
	}
	return i18n.Minute(l, step, i18n.Cast{Who: sc.who, Other: sc.other, Bet: d.bet})
}

// moves says whether the picture changes by itself now: not while everything waits for a key.
func (d *minute) moves() bool {
	sc := d.scene()
	return d.rewind || d.blink > 0 || sc.key == "" || d.since < bandTime || !sc.over(d.m.Session().View())
}

// pass lets the scene go on by a moment of the learner's time, unless something lies over it.
func (d *minute) pass(wall time.Duration) {
	if _, covered := d.m.Asks(); covered {
		return
	}
	d.since += wall
	d.blink = max(0, d.blink-wall)
	if d.rewind {
		d.must(d.back())
	} else {
		d.must(d.play(wall))
	}
	d.lead.Busy = d.moves()
}

func (d *minute) play(wall time.Duration) error {
	sc, s := d.scene(), d.m.Session()
	if err := d.run(wall); err != nil {
		return err
	}
	if n := len(d.past); n == 0 || d.past[n-1].pos != s.Pos() {
		d.past = append(d.past, moment{s.Pos(), d.at})
	}
	if !sc.over(s.View()) {
		return nil
	}
	d.done += wall
	_, lang := d.m.Look()
	words, _ := d.says(lang)
	if sc.key == "" && d.since >= i18n.ReadingTime(words.Text) && d.done >= sc.hold {
		return d.next()
	}
	return nil
}

// run lets virtual time pass, event by event, so that it stops on the one that the scene waits for.
func (d *minute) run(wall time.Duration) error {
	sc, s := d.scene(), d.m.Session()
	if d.pace == 0 {
		d.pace = sc.pace * 1000
		if sc.lasts > 0 {
			d.pace = float64(explain.FirstTimeout(s.View())) / sc.lasts
		}
	}
	target := s.Now() + clock.Time(d.pace*wall.Seconds())
	for comes := true; comes && (sc.goesOn || !sc.over(s.View())); {
		var err error
		if comes, err = s.RunToEvent(s.Pos()+1, target, 0); err != nil {
			return err
		}
	}
	return nil
}

// next goes to the next scene and gives the command with which it begins.
func (d *minute) next() error {
	if d.at == 0 {
		d.m.Remember(func(s *settings.Settings) { s.Seen = true })
	}
	d.at++
	d.since, d.done, d.pace = 0, 0, 0
	_, err := d.m.Session().Exec(d.scene().begin)
	return err
}

// rewindFrames is how many pictures the way back has: four seconds.
const rewindFrames = 120

// back plays the minute backwards; at its beginning it can be played again, with another bet.
func (d *minute) back() error {
	n := len(d.past)
	if n == 0 {
		*d = minute{m: d.m, files: d.files, ended: true}
		return d.begin()
	}
	to := max(0, n-n/rewindFrames-1)
	q := d.past[to]
	d.at, d.past = q.at, d.past[:to]
	return d.m.Session().Seek(q.pos)
}

// leaves says whether a key leads to the menu.
func (d *minute) leaves() bool { return !d.rewind && (d.scene().last || d.at == 0 && d.ended) }

// key does what is offered. Any other key makes the offer stand out, and harms nothing.
func (d *minute) key(key string) bool {
	var err error
	sc := d.scene()
	_, covered := d.m.Asks()
	switch {
	case covered, key == "L", key == "q":
		return false
	case key == "esc":
		d.free()
	case d.rewind:
	case d.leaves() && key == "enter":
		d.m.GuidedBy(nil)
		err = d.m.Menu()
	case sc.last && strings.EqualFold(key, sc.key):
		d.rewind = true
	case sc.key == "":
		if key == "enter" || key == "space" || key == "n" { // the viewer has read it
			d.since += time.Minute
		}
	case sc.bets && (len(key) == 1 && key >= "1" && key <= "4" || key == "enter"):
		if key == "enter" {
			key = "2"
		}
		d.bet = raft.ID(key[0] - '0')
		err = d.next()
	case strings.EqualFold(key, sc.key), key == "enter":
		// Who is faster than the scene must not change what comes: the later ones wait for certain entries.
		if err = d.run(time.Minute); err == nil {
			_, err = d.m.Session().Exec(sc.do)
		}
		if err == nil {
			err = d.next()
		}
	default:
		d.blink = 900 * time.Millisecond
	}
	d.must(err)
	d.lead.Busy = d.moves()
	return true
}

// lastBet is the last scene in which the bet is marked.
const lastBet = 4

// bandTime is for how long a decisive moment is a band.
const bandTime = 1600 * time.Millisecond

// draw lays the scene over the picture.
func (d *minute) draw(s *stage.Input) {
	sc := d.scene()
	words, _ := d.says(s.Lang)
	band := sc.band && (d.since < bandTime || sc.bets)
	s.Cue = &stage.Cue{
		Words: words, Moment: sc.about(s.View), Band: band, Plain: !band,
		Blink: d.blink > 0 && d.blink/(150*time.Millisecond)%2 == 0,
	}
	if d.at <= lastBet {
		s.Cue.Bet = d.bet
	}
	if sc.set != nil {
		sc.set(s.Cue)
	}
	s.Now, s.Paused, s.Selected = d.m.Session().Now(), false, raft.None
}

// offers are the keys that the scene waits for, and what they do.
func (d *minute) offers(l i18n.Lang) (keys []string, what string) {
	_, what = d.says(l)
	switch sc := d.scene(); {
	case d.rewind, sc.key == "":
		return nil, what
	case sc.bets:
		return []string{"1", "2", "3", "4"}, what
	default:
		return []string{sc.key}, what
	}
}

// choices are the same for who has no keys.
func (d *minute) choices() (all []screentext.Choice) {
	_, lang := d.m.Look()
	l := lang
	keys, what := d.offers(l)
	for _, key := range keys {
		if d.scene().bets {
			what = i18n.Member(raft.ID(key[0] - '0'))
		}
		all = append(all, screentext.Choice{Key: key, Text: what, Main: true})
	}
	if d.leaves() {
		all = append(all, screentext.Choice{Key: "enter", Text: i18n.Text("minute.next").In(l), Main: true})
	}
	return append(all, screentext.Keys(i18n.Text("minute.keys").In(l))...)
}

// drawFoot draws the key that is offered, and the way out. What lies over the picture has other keys.
func (d *minute) drawFoot(f *frame.Frame, r frame.Rect) (rest frame.Rect) {
	if _, covered := d.m.Asks(); covered || d.m.HasButtons() {
		return r
	}
	th, lang := d.m.Look()
	l, x := lang, r.X+2
	write := func(st frame.Style, text, key string) {
		end := f.Text(x, r.Y, st, text)
		screentext.Presses(f, frame.Rect{X: x, Y: r.Y, W: end - x, H: 1}, key)
		x = end + 1
	}
	offer := func(what string, keys ...string) {
		for _, k := range keys {
			write(th.Key.With(frame.Reverse), " "+k+" ", k)
		}
		write(th.Strong, what, strings.Join(keys, ""))
		x += 2
	}
	if keys, what := d.offers(l); len(keys) > 0 {
		offer(what, keys...)
	}
	if d.leaves() {
		offer(i18n.Text("minute.next").In(l), "enter")
	}
	out := i18n.Text("minute.keys").In(l)
	if th.Glyph.ASCII {
		out = i18n.ASCII(out)
	}
	w := frame.Width(out)
	screentext.DrawKeys(f, frame.Rect{X: r.Right() - 2 - w, Y: r.Y, W: w, H: 1}, th.Faint, out)
	return rest
}
