package tui

import (
	"slices"
	"sync/atomic"
	"time"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/tui/frame"
	"etcdscope/tui/mailbox"
)

// Front is what shows the program: a terminal, or a page. The owner alone calls it, also in the middle of work: what a
// front wants of the Model it gives to Owner.Do.
type Front interface {
	Show(f *frame.Frame) // the newest picture, which does not change any more; must not wait
	Copy(text string)    // into the clipboard

	// Rest is called after every slice of work. Where there is only one thread it waits until the others have had it.
	Rest()
}

// Owner has a program to itself: nobody else calls the Model, or touches its sessions. A front says what its user does
// and shows the newest picture; neither ever waits for the other. All work is done in slices of slice at most, between
// which the owner looks at its mail. Where a slice ends reaches no session: long work goes on in the next one.
//
// The zero value is ready. Turn belongs into session.Options.Stop and Progress into session.Options.Progress of all
// that is shown.
type Owner struct {
	mail  mailbox.Box[*Model]
	quits atomic.Bool

	// The rest belongs to the goroutine that runs.
	m       *Model // nil: it does not run
	front   Front
	began   time.Time // when the present slice did
	lastKey string
	asked   bool         // the user waits for a picture
	seen    *frame.Frame // the newest one
	seenAt  time.Time
	job     job
}

// slice is how long anybody else waits for a turn. A single event may take a millisecond, and the mail is looked at
// between two of them.
const slice = 6 * time.Millisecond

// Key is a key in Bubble Tea's spelling, such as "a", "enter", "space" or "ctrl+c".
func (o *Owner) Key(key string) { o.hear(key, func(m *Model) { m.Key(key) }) }

// Paste is a text that was pasted.
func (o *Owner) Paste(text string) { o.hear("", func(m *Model) { m.paste(text) }) }

// Click is a click on a cell.
func (o *Owner) Click(x, y int) { o.hear("", func(m *Model) { m.Click(x, y) }) }

// Choose takes what Model.ScreenText offers at a place, unless that has changed.
func (o *Owner) Choose(i int, text string) { o.hear("", func(m *Model) { m.Choose(i, text) }) }

// Wordless says whether the front writes the words itself, beside the picture.
func (o *Owner) Wordless(on bool) { o.hear("", func(m *Model) { m.Wordless(on) }) }

// Wheel is a notch of the wheel.
func (o *Owner) Wheel(up bool) { o.hear("", func(m *Model) { m.wheel(up) }) }

// Resize says how many cells there are for the picture. While there are none, nobody looks, and time stands still.
func (o *Owner) Resize(w, h int) {
	o.mail.Resize(w, h)
	o.hear("", func(m *Model) { m.Resize(w, h) })
}

// hear keeps what the user does, who waits for an answer.
func (o *Owner) hear(key string, do func(m *Model)) {
	o.mail.Put(mailbox.Message[*Model]{Key: key, Came: time.Now(), Do: do})
}

// Do lets the owner do anything else with the Model, when nothing of the user waits.
func (o *Owner) Do(f func(m *Model)) { o.mail.Put(mailbox.Message[*Model]{Do: f}) }

// Quit ends Run, whatever it does.
func (o *Owner) Quit() {
	o.quits.Store(true)
	o.Do(func(*Model) {})
}

// Run shows the program until its user quits, and closes it. After a panic it ends as if the user had quit, so that the
// terminal is as it was and nothing that was done is lost: the error is a session.Crash.
func (o *Owner) Run(m *Model, f Front) (err error) {
	defer func() {
		o.m = nil
		if cause := recover(); cause != nil {
			err = session.NewCrash(m.s, cause)
			defer func() { _ = recover() }() // what is broken may not close either
			_ = m.Close()
			return
		}
		err = m.Close()
	}()
	bell := o.mail.Open()
	o.m, o.front, o.began = m, f, time.Now()
	if m.patience = 0; m.s != nil { // the user can end a line that takes long
		m.s.SetEventBudget(0)
	}
	for {
		o.answer()
		if at, due := m.nextTurn(); due && !time.Now().Before(at) {
			m.tick(time.Now())
		}
		if m.ended || o.quits.Load() {
			return nil
		}
		o.show()
		o.wait(bell)
	}
}

// answer works through the mail, for a slice at most: time has its turn, too.
func (o *Owner) answer() {
	for began := time.Now(); !o.m.ended && time.Since(began) < slice; {
		msg, ok := o.mail.Take()
		if !ok {
			return
		}
		o.handle(msg)
		o.show()
	}
}

// handle lets the Model have a message, and does what comes of it.
func (o *Owner) handle(msg mailbox.Message[*Model]) {
	m := o.m
	if msg.Key != "" && o.late(msg) {
		return
	}
	o.job, o.asked = job{began: time.Now()}, o.asked || msg.Users()
	msg.Do(m)
	if o.job.broken {
		o.mail.Forget()
	}
	o.job = job{}
	if m.copied != "" {
		o.front.Copy(m.copied)
		m.copied = ""
	}
	if of := m.keeps; of != nil {
		m.keeps = nil
		go o.film(m.opt.Film, *of)
	}
}

// film is made beside the program, which goes on.
func (o *Owner) film(make func(Souvenir) (string, error), of Souvenir) {
	file, err := make(of)
	o.Do(func(m *Model) { m.filmed(file, err) })
}

// longestQueue is how long a key waits that is held down. It repeats about thirty times a second, and a step through a
// busy moment may take longer than that: the picture would go on for seconds after the key is let go.
const longestQueue = 300 * time.Millisecond

// late says whether a key is a repeat that has waited too long to be meant. What is typed is always meant.
func (o *Owner) late(msg mailbox.Message[*Model]) bool {
	again := msg.Key == o.lastKey
	o.lastKey = msg.Key
	return again && !o.m.prompt.Open && time.Since(msg.Came) > longestQueue
}

// show hands out the picture if it has changed, or if the words beside it may have. What others than the user do is
// seen when there is time for it.
func (o *Owner) show() {
	now := time.Now()
	fresh := now.Sub(o.seenAt) < o.m.frameTime()
	if !o.m.dirty || o.m.w == 0 || fresh && !o.asked && (!o.mail.Empty() || o.m.door != nil) {
		return
	}
	o.asked, o.seenAt = false, now
	if f := o.m.Frame(); o.seen == nil || o.m.wordless || o.m.opt.Buttons || !f.Equal(o.seen) {
		o.hand(f.Resized(f.Size()), now)
	}
}

func (o *Owner) hand(f *frame.Frame, now time.Time) {
	o.seen, o.seenAt = f, now
	o.front.Show(f)
}

// wait lets others have their turn: until there is mail, or until a picture is due.
func (o *Owner) wait(bell <-chan struct{}) {
	o.rest()
	at, moves := o.m.nextTurn()
	if soon := o.seenAt.Add(o.m.frameTime()); o.m.door != nil && o.m.dirty && o.m.w > 0 && soon.Before(at) {
		at = soon // of a picture that was held back
	}
	left := time.Until(at)
	if !o.mail.Empty() || moves && left <= 0 {
		return
	}
	var alarm <-chan time.Time
	if moves {
		timer := time.NewTimer(left)
		defer timer.Stop()
		alarm = timer.C
	}
	select {
	case <-bell:
	case <-alarm:
	}
	o.began = time.Now()
}

// rest ends a slice that is over, and says whether it was.
func (o *Owner) rest() bool {
	if time.Since(o.began) < slice {
		return false
	}
	o.front.Rest()
	o.began = time.Now()
	return true
}

// Turn is asked by sessions before every event. It ends a slice that is over, and what is going on if the user wants
// that.
func (o *Owner) Turn() error {
	switch {
	case o.m == nil:
		return nil
	case o.quits.Load():
		return &errdefs.CommandError{Reason: errdefs.Aborted}
	case !o.rest():
		return nil
	case o.m.brief && o.mail.User():
		return &errdefs.CommandError{Reason: errdefs.Aborted}
	case o.m.line != "" && slices.ContainsFunc(o.mail.Keys(), mailbox.Ends):
		o.job.broken = true
		return &errdefs.CommandError{Reason: errdefs.Aborted}
	}
	o.showJob()
	return nil
}
