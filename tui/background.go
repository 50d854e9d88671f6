package tui

import "time"

// backgroundTask is long work that is done in small steps on the App's goroutine, so that it neither blocks the keys
// nor needs a thread, which a browser does not have.
type backgroundTask interface {
	// step does a few milliseconds of work, and reports whether the task is complete.
	step() (done bool)

	// progress describes in one localized line how far the task has got.
	progress() string

	// end is called exactly once, to show the result and release resources.
	end(canceled bool)
}

// background runs at most one backgroundTask. The EventLoop steps it whenever no input is waiting.
type background struct {
	task backgroundTask // nil if there is none
}

// start cancels the current task, if any, and makes t the current one.
func (b *background) start(t backgroundTask) {
	b.cancel()
	b.task = t
}

func (b *background) busy() bool { return b.task != nil }

// runs reports whether t is the current task.
func (b *background) runs(t backgroundTask) bool { return b.task == t }

func (b *background) cancel() { b.end(true) }

func (b *background) end(canceled bool) {
	if t := b.task; t != nil {
		b.task = nil
		t.end(canceled)
	}
}

func (b *background) step() {
	if t := b.task; t.step() && b.runs(t) {
		b.end(false)
	}
}

// finish runs the current task to its end, for callers without an EventLoop.
func (b *background) finish() {
	for b.busy() {
		b.step()
	}
}

// backgroundLine returns the progress of the background task and how to cancel it, or "" if there is none.
func (u *ui) backgroundLine() string {
	if !u.background.busy() {
		return ""
	}
	return u.look.t("screen.in-background", "progress", u.background.task.progress())
}

// workInBackground steps the background task for one time slice. Its progress is drawn only every progressInterval,
// because a frame costs about as much as a step.
func (l *EventLoop) workInBackground() {
	a := l.app
	if !a.background.busy() {
		return
	}
	for start := time.Now(); a.background.busy() && l.inbox.empty() && time.Since(start) < timeSlice; {
		a.background.step()
	}
	if !a.background.busy() || time.Since(l.progressAt) >= progressInterval {
		a.dirty, l.progressAt = true, time.Now()
	}
}
