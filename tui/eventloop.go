package tui

import (
	"slices"
	"sync/atomic"
	"time"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/tui/frame"
)

// Frontend displays the program in a terminal or a web page. The EventLoop may call a Frontend's methods in the middle
// of a command, so those methods must access the App only through EventLoop.Do.
type Frontend interface {
	// Show displays a frame, which will not be modified afterward. It must not block.
	Show(f *frame.Frame)

	// Copy puts text on the clipboard.
	Copy(text string)

	// Yield is called after every time slice. A single-threaded frontend uses it to let other tasks run.
	Yield()
}

// EventLoop runs an App on one goroutine. The frontend queues input and displays the latest frame; neither side blocks
// the other. The loop works in short time slices and checks its queue between them. Slice boundaries do not affect the
// simulation.
//
// The zero value is ready to use. Set session.Options.CheckCancel to Yield and session.Options.Progress to Progress for
// every session that the App shows. The other methods, except Run, may be called from any goroutine.
type EventLoop struct {
	inbox    inbox
	quitting atomic.Bool

	// The remaining fields belong to the goroutine that calls Run.
	app        *App // nil unless running
	frontend   Frontend
	sliceStart time.Time
	lastKey    string
	urgent     bool         // whether the user is waiting for a frame
	shown      *frame.Frame // the frame that was shown last
	shownAt    time.Time
	job        job
	progressAt time.Time // when the progress of the background task was last drawn
}

// timeSlice is the maximum time between two checks of the queue. A single event may exceed it by about a millisecond.
const timeSlice = 6 * time.Millisecond

// Key queues a key press. Keys are named as in Bubble Tea, for example "a", "enter", "space" or "ctrl+c".
func (l *EventLoop) Key(key string) {
	l.inbox.put(task{key: key, received: time.Now(), run: func(a *App) { a.Key(key) }})
}

// Paste queues pasted text.
func (l *EventLoop) Paste(text string) { l.input(func(a *App) { a.reader.paste(text) }) }

// Click queues a click on the cell (x, y).
func (l *EventLoop) Click(x, y int) { l.input(func(a *App) { a.Click(x, y) }) }

// Drag queues a call of App.Drag. It replaces a drag that is still queued.
func (l *EventLoop) Drag(x int) {
	l.inbox.put(task{drag: true, received: time.Now(), run: func(a *App) { a.Drag(x) }})
}

// Wheel queues one notch of the mouse wheel.
func (l *EventLoop) Wheel(up bool) { l.input(func(a *App) { a.wheel(up) }) }

// Choose queues a call of App.Choose.
func (l *EventLoop) Choose(i int, text string) { l.input(func(a *App) { a.Choose(i, text) }) }

// SetExternalText queues a call of App.SetExternalText.
func (l *EventLoop) SetExternalText(on bool) { l.input(func(a *App) { a.SetExternalText(on) }) }

// Resize queues a new window size in cells. The simulation is paused while the size is zero.
func (l *EventLoop) Resize(w, h int) {
	l.inbox.setSize(w, h)
	l.input(func(a *App) { a.Resize(w, h) })
}

// input queues f as user input, which triggers an immediate redraw.
func (l *EventLoop) input(f func(a *App)) {
	l.inbox.put(task{received: time.Now(), run: func(a *App) {
		f(a)
		a.dirty = true
	}})
}

// Do queues f to be called on the loop's goroutine after all pending user input has been handled.
func (l *EventLoop) Do(f func(a *App)) { l.inbox.put(task{run: f}) }

func (l *EventLoop) wake() { l.Do(func(*App) {}) }

// Quit makes Run return, even in the middle of a command.
func (l *EventLoop) Quit() {
	l.quitting.Store(true)
	l.wake()
}

// Run runs the App until the user quits, and then closes the App. If the App panics, Run returns a session.Crash error,
// so that the caller can restore the terminal and save the user's work.
func (l *EventLoop) Run(a *App, f Frontend) (err error) {
	defer func() {
		l.app = nil
		if cause := recover(); cause != nil {
			err = session.NewCrash(a.session, cause)
			defer func() { _ = recover() }() // Close may panic again on inconsistent state
			_ = a.Close()
			return
		}
		err = a.Close()
	}()
	ready := l.inbox.open()
	l.app, l.frontend, l.sliceStart = a, f, time.Now()
	// No event budget is needed, because the user can interrupt long commands.
	if a.exec.eventBudget = 0; a.session != nil {
		a.session.SetEventBudget(0)
	}
	for {
		l.drain()
		if at, due := a.clock.nextTick(); due && !time.Now().Before(at) {
			a.tick(time.Now())
		}
		l.workInBackground()
		if a.Done() || l.quitting.Load() {
			return nil
		}
		l.render()
		l.wait(ready)
	}
}

// drain runs queued tasks for at most one time slice, so that the clock is not starved.
func (l *EventLoop) drain() {
	for start := time.Now(); !l.app.Done() && time.Since(start) < timeSlice; {
		t, ok := l.inbox.take()
		if !ok {
			return
		}
		l.handle(t)
		l.render()
	}
}

// handle runs a queued task and then performs the side effects that the App requested, such as a clipboard copy.
func (l *EventLoop) handle(t task) {
	a := l.app
	if t.key != "" && l.staleRepeat(t) {
		return
	}
	l.job, l.urgent = job{start: time.Now()}, l.urgent || t.fromUser()
	t.run(a)
	if l.job.interrupted {
		l.inbox.dropTypeAhead()
	}
	l.job = job{}
	if text := a.effects.clipboard; text != "" {
		a.effects.clipboard = ""
		l.frontend.Copy(text)
	}
	if clip, record := a.effects.clip, a.opt.Record; clip != nil {
		a.effects.clip = nil
		go func() {
			file, err := record(*clip)
			l.Do(func(a *App) { a.history.recorded(file, err) })
		}()
	}
}

// maxRepeatDelay is how long an auto-repeated key press may wait in the queue before it is dropped. Keys repeat about
// thirty times a second, and handling one press may take longer than that interval. Without the limit, the program
// would keep stepping after the key is released.
const maxRepeatDelay = 300 * time.Millisecond

// staleRepeat reports whether a key press is an auto-repeat that has been queued for longer than maxRepeatDelay and
// should be dropped. Keys typed into the prompt are never stale.
func (l *EventLoop) staleRepeat(t task) bool {
	repeat := t.key == l.lastKey
	l.lastKey = t.key
	return repeat && !l.app.prompt.Open && time.Since(t.received) > maxRepeatDelay
}

// render sends the frame to the frontend if the frame or its ScreenText may have changed. While the loop is busy,
// updates that were not caused by user input are limited to the frame rate.
func (l *EventLoop) render() {
	a, now := l.app, time.Now()
	recent := now.Sub(l.shownAt) < a.clock.frameTime()
	if !a.dirty || a.w == 0 || recent && !l.urgent && (!l.inbox.empty() || a.isServing()) {
		return
	}
	l.urgent, l.shownAt = false, now
	if f := a.Frame(); l.shown == nil || a.externalText || a.opt.Buttons || !f.Equal(l.shown) {
		l.show(f.Resized(f.Size()), now)
	}
}

func (l *EventLoop) show(f *frame.Frame, now time.Time) {
	l.shown, l.shownAt = f, now
	l.frontend.Show(f)
}

// wait blocks until a task is queued or a tick is due.
func (l *EventLoop) wait(ready <-chan struct{}) {
	a := l.app
	l.endSlice()
	at, due := a.clock.nextTick()
	if heldBack := l.shownAt.Add(a.clock.frameTime()); a.isServing() && a.dirty && a.w > 0 && heldBack.Before(at) {
		at = heldBack
	}
	remaining := time.Until(at)
	if !l.inbox.empty() || a.background.busy() || due && remaining <= 0 {
		return
	}
	var timeout <-chan time.Time
	if due {
		timer := time.NewTimer(remaining)
		defer timer.Stop()
		timeout = timer.C
	}
	select {
	case <-ready:
	case <-timeout:
	}
	l.sliceStart = time.Now()
}

// endSlice yields to the frontend if the time slice has expired, and reports whether it yielded.
func (l *EventLoop) endSlice() bool {
	if time.Since(l.sliceStart) < timeSlice {
		return false
	}
	l.frontend.Yield()
	l.sliceStart = time.Now()
	return true
}

// Yield is called by sessions before every event. It returns an error if the user wants to interrupt the work.
func (l *EventLoop) Yield() error {
	switch {
	case l.app == nil:
		return nil
	case l.quitting.Load():
	case !l.endSlice():
		return nil
	case l.app.clock.interruptible && l.inbox.userWaiting():
	case l.app.exec.current != "" && slices.ContainsFunc(l.inbox.keys(), interrupts):
		l.job.interrupted = true
	default:
		l.showProgress()
		return nil
	}
	return &errdefs.CommandError{Reason: errdefs.Aborted}
}
