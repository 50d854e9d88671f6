// Package director plays a lesson, demo, presentation or session unattended and sends the frames to a record.Writer. It
// pauses long enough for viewers to read each text. Time is counted in frames, so the result does not depend on the
// wall clock.
package director

import (
	"time"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/record"
)

// FrameRate is the number of frames per second.
const FrameRate = 30

// Director drives a tui.App and records its frames.
type Director struct {
	m            *tui.App
	lang         i18n.Lang
	to           record.Writer
	n            int            // number of frames so far
	shown        *frame.Frame   // latest frame
	lastCaption  i18n.String    // latest caption
	captionUntil time.Duration  // time until which the caption must stay
	since        map[string]int // frame number at which each text first appeared
	err          error          // first error, which ends the recording

	Progress func(done, of int) // called to report progress; may be nil
}

// New returns a Director that records m to the Writer to. The caller must have set the size of m and remains
// responsible for closing it.
func New(m *tui.App, lang i18n.Lang, to record.Writer) *Director {
	return &Director{m: m, lang: lang, to: to, shown: frame.New(0, 0), since: map[string]int{}}
}

// Play records the open lesson or, if there is none, the session from its start to its current position.
func (d *Director) Play() error { return d.PlayFrom(0) }

// PlayFrom is like Play but starts a session at the given event. Lessons ignore event.
func (d *Director) PlayFrom(event uint64) error {
	noKeys := func(*frame.Frame, frame.Rect) frame.Rect { return frame.Rect{} } // recordings have no key bar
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

func (d *Director) reportProgress(done, of int) {
	if d.Progress != nil {
		d.Progress(done, of)
	}
}

// now returns the duration recorded so far.
func (d *Director) now() time.Duration { return time.Duration(d.n) * time.Second / FrameRate }

// capture records the current screen for one frame.
func (d *Director) capture() {
	if f := d.m.Frame(); d.err == nil && !f.Equal(d.shown) {
		d.shown.CopyFrom(f)
		d.err = d.to.Show(d.now(), d.shown)
	}
	d.n++
}

// playToEnd records the current animation until it ends.
func (d *Director) playToEnd() {
	d.capture()
	for d.err == nil && d.m.Advance(time.Second/FrameRate) {
		d.capture()
		d.updateCaption()
	}
}

// hold records the current screen for the given duration.
func (d *Director) hold(wall time.Duration) {
	for end := d.now() + wall; d.err == nil && d.now() < end; {
		d.capture()
	}
}

// read holds the screen for the reading time of texts, less the time for which each has already been visible.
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
		need += max(0, i18n.ReadingTime(text)-time.Duration(d.n-first)*time.Second/FrameRate)
	}
	d.hold(need)
}

// caption sets the caption to t. A non-empty name starts a chapter. If t is a question, answers lists its options.
func (d *Director) caption(name string, t i18n.String, answers ...i18n.String) {
	if d.err == nil && (name != "" || t != d.lastCaption) {
		d.lastCaption, d.captionUntil = t, d.now()+i18n.ReadingTime(t[i18n.English])
		m := record.Caption{Name: name, Text: t}
		for _, a := range answers {
			m.Answers = append(m.Answers, locale.Build(func(l i18n.Lang) string { return a.In(l) }))
		}
		d.err = d.to.Mark(d.now(), m)
	}
}

// updateCaption makes the banner's sentence the caption, once the previous caption has been shown long enough.
func (d *Director) updateCaption() {
	if !d.segment() && d.now() >= d.captionUntil {
		d.caption("", d.sentence())
		d.captionUntil = min(d.captionUntil, d.now()+minCaptionTime)
	}
}

// segment makes the narration of the current demo segment the caption, and reports whether a segment is playing.
func (d *Director) segment() bool {
	n, t := d.m.DemoSegment()
	if n > 0 && t != d.lastCaption && d.err == nil {
		d.lastCaption = t
		d.err = d.to.Mark(d.now(), record.Caption{Segment: n, Text: t})
	}
	return n > 0
}

// sentence returns the banner's sentence in all languages.
func (d *Director) sentence() i18n.String {
	return locale.Build(d.m.BannerText)
}

// minCaptionTime is how long a caption taken from the banner stays. It can be short, because the frame shows the same
// text.
const minCaptionTime = time.Second

// run replays the session from the given event to its current position.
func (d *Director) run(from uint64) {
	end := d.m.Session().Now()
	if d.err = d.m.Replay(from); d.err != nil {
		return
	}
	begins := d.m.Session().Now()
	for d.err == nil && d.m.Session().Now() < end && d.m.Advance(time.Second/FrameRate) {
		d.capture()
		d.updateCaption()
		d.reportProgress(int(d.m.Session().Now()-begins), int(end-begins)+1)
	}
	d.hold(finalHold)
}

// finalHold is how long the last frame is held.
const finalHold = 2 * time.Second
