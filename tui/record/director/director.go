// Package director shows a lesson, a demo, a talk or a run by itself, as a teacher at the keyboard would who waits
// until all have read. It has no clock: it counts the pictures, thirty a second, and hands them to a record.Writer.
//
// It never decides what happens: that is in the lesson or in the run.
//
// Start reading at Director.Play.
package director

import (
	"time"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/record"
)

// Rate is how many pictures a second has.
const Rate = 30

// Director plays what a program has open.
type Director struct {
	m      *tui.App
	lang   i18n.Lang
	to     record.Writer
	n      int            // pictures so far
	shown  *frame.Frame   // the last one
	said   i18n.String    // the last caption
	stands time.Duration  // until when it stays
	since  map[string]int // when a text was first on the screen
	err    error          // of the writer: the first one ends everything

	Far func(done, of int) // is called with the progress; may be nil
}

// New returns a Director that plays what the model has open. The model belongs to the caller, who has given it a size.
func New(m *tui.App, lang i18n.Lang, to record.Writer) *Director {
	return &Director{m: m, lang: lang, to: to, shown: frame.New(0, 0), since: map[string]int{}}
}

// Play shows the lesson, or the run from its beginning to where it stands.
func (d *Director) Play() error { return d.Since(0) }

// Since shows the lesson, or the run from an event on.
func (d *Director) Since(event uint64) error {
	noKeys := func(*frame.Frame, frame.Rect) frame.Rect { return frame.Rect{} } // viewers of a film have no keys
	d.m.SetDriver(&tui.Driver{KeyBar: noKeys})
	if _, ok := d.m.Lesson(); ok {
		d.lesson()
	} else {
		d.run(event)
	}
	return d.end()
}

func (d *Director) end() error {
	if d.err == nil {
		d.err = d.to.End(d.now())
	}
	return d.err
}

// reach says how far it is.
func (d *Director) reach(done, of int) {
	if d.Far != nil {
		d.Far(done, of)
	}
}

// now is how long everything has taken so far.
func (d *Director) now() time.Duration { return time.Duration(d.n) * time.Second / Rate }

// picture shows what the program shows now, for a thirtieth of a second.
func (d *Director) picture() {
	if f := d.m.Frame(); d.err == nil && !f.Equal(d.shown) {
		d.shown.CopyFrom(f)
		d.err = d.to.Show(d.now(), d.shown)
	}
	d.n++
}

// roll shows a film to its end.
func (d *Director) roll() {
	d.picture()
	for d.err == nil && d.m.Advance(time.Second/Rate) {
		d.picture()
		d.follow()
	}
}

// hold lets the picture stand.
func (d *Director) hold(wall time.Duration) {
	for end := d.now() + wall; d.err == nil && d.now() < end; {
		d.picture()
	}
}

// read lets the picture stand until viewers have read a text, and thought for a moment. A text that was on the screen
// before needs less.
func (d *Director) read(texts ...i18n.String) {
	var need time.Duration
	for _, t := range texts {
		text := t.In(d.lang)
		if text == "" {
			continue
		}
		first, seen := d.since[text]
		if !seen {
			first, d.since[text] = d.n, d.n
		}
		need += max(0, i18n.ReadingTime(text)-time.Duration(d.n-first)*time.Second/Rate)
	}
	d.hold(need)
}

// caption says in both languages what is told from now on. A name begins a chapter. To a
// question there may be answers to bet on.
func (d *Director) caption(name string, t i18n.String, answers ...i18n.String) {
	if d.err == nil && (name != "" || t != d.said) {
		d.said, d.stands = t, d.now()+i18n.ReadingTime(t[i18n.English])
		m := record.Caption{Name: name, Text: t}
		for _, a := range answers {
			m.Answers = append(m.Answers, locale.Build(func(l i18n.Lang) string { return a.In(l) }))
		}
		d.err = d.to.Mark(d.now(), m)
	}
}

// follow makes the sentence of the stage the caption, once the one before has had its time.
func (d *Director) follow() {
	if !d.shot() && d.now() >= d.stands {
		d.caption("", d.sentence())
		d.stands = min(d.stands, d.now()+leastCaption)
	}
}

// shot makes the sentence of a story the caption, and says whether one is told.
func (d *Director) shot() bool {
	n, t := d.m.Shot()
	if n > 0 && t != d.said && d.err == nil {
		d.said = t
		d.err = d.to.Mark(d.now(), record.Caption{Shot: n, Text: t})
	}
	return n > 0
}

// sentence is what the stage says.
func (d *Director) sentence() i18n.String {
	return locale.Build(d.m.Sentence)
}

// leastCaption is how long a sentence stands that the film itself says: the picture says it, too.
const leastCaption = time.Second

// run shows what has happened since an event.
func (d *Director) run(from uint64) {
	end := d.m.Session().Now()
	if d.err = d.m.Replay(from); d.err != nil {
		return
	}
	begins := d.m.Session().Now()
	for d.err == nil && d.m.Session().Now() < end && d.m.Advance(time.Second/Rate) {
		d.picture()
		d.follow()
		d.reach(int(d.m.Session().Now()-begins), int(end-begins)+1)
	}
	d.hold(lastPicture)
}

// lastPicture is how long the end is seen.
const lastPicture = 2 * time.Second
