package tui

import (
	"slices"
	"strings"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/tui/frame"
)

// job is the progress of the task that the EventLoop is running. Once the task has run for progressDelay, the progress
// is shown in the last row of the frame.
type job struct {
	start       time.Time // zero if no task is running
	done, total uint64    // progress of loading a session
	interrupted bool
	queuedKeys  []string // queued keys listed in the progress row
}

const (
	progressDelay    = 200 * time.Millisecond // how long a task runs before its progress is shown
	progressInterval = 100 * time.Millisecond
)

// Progress is called by sessions while they are being loaded.
func (l *EventLoop) Progress(done, total uint64) error {
	l.job.done, l.job.total = done, total
	return nil
}

// showProgress shows the previous frame again, with the running task's progress in the last row. The row is updated
// immediately when the user queues another key.
func (l *EventLoop) showProgress() {
	now, j, a := time.Now(), &l.job, l.app
	if j.start.IsZero() || now.Sub(j.start) < progressDelay || l.shown == nil {
		return
	}
	keys := l.inbox.keys()
	if now.Sub(l.shownAt) < progressInterval && slices.Equal(keys, j.queuedKeys) {
		return
	}
	j.queuedKeys = keys
	f := l.shown.Resized(l.inbox.size())
	_, row := f.Bounds().SplitBottom(1)
	f.Fill(row, a.look.theme.Text, ' ')
	f.TextIn(row.Inset(1, 0), frame.Left, a.look.theme.Warn, j.describe(a))
	l.show(f, now)
	a.dirty = true // the next frame must replace the row
}

// describe returns the text of the progress row: the running command, its progress and how to interrupt it.
func (j *job) describe(a *App) string {
	text := a.look.t("screen.one-moment")
	if line := a.exec.current; line != "" {
		var reached clock.Time
		if e := a.session.Event(a.session.Pos()); e != nil {
			reached = e.At - e.At%clock.Second
		}
		progress := reached.Short()
		if j.done < j.total {
			progress = a.look.t("screen.percent", "n", j.done*100/j.total)
		}
		text = a.look.t("screen.at-work", "line", line, "at", progress)
	}
	if len(j.queuedKeys) > 0 {
		text += a.look.t("screen.then", "keys", strings.Join(j.queuedKeys, " "))
	}
	return text
}
