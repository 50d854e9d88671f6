package main

import (
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// progressDelay is how long an operation runs before its progress is shown.
const progressDelay = 100 * time.Millisecond

// progress reports the progress of slow loading and recording. Output is driven by a timer, because a single event may
// take a second.
type progress struct {
	progressOut io.Writer // nil disables the output
	rewrite     bool      // whether to redraw one line in place

	mu          sync.Mutex
	done, total uint64
	next        time.Duration
	timer       *time.Timer // nil when idle
	width       int         // width of the displayed line
	since       time.Time   // start of the current phase
	recording   bool        // whether recording rather than loading
	lang        i18n.Lang
}

// setProgress records that done of total steps are complete. Reporting ends when done reaches total.
func (p *progress) setProgress(done, of uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case done >= of:
		p.end()
	case p.timer == nil && p.progressOut != nil:
		p.next, p.timer, p.since = progressDelay, time.AfterFunc(progressDelay, p.printProgress), time.Now()
	case done < p.done: // a new phase has begun
		p.since = time.Now()
	}
	p.done, p.total = done, of
}

// printProgress prints the progress line. If lines cannot be redrawn in place, it doubles the interval each time.
func (p *progress) printProgress() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.timer == nil {
		return
	}
	line, end := p.line(), "\n"
	if p.rewrite {
		width := frame.Width(line)
		line, end, p.width = "\r"+line+strings.Repeat(" ", max(0, p.width-width)), "", width
	} else {
		p.next *= 2
	}
	_, _ = io.WriteString(p.progressOut, line+end) // best effort
	p.timer = time.AfterFunc(p.next, p.printProgress)
}

// line formats the progress, with the estimated remaining time for a recording.
func (p *progress) line() string {
	switch percent := p.done * 100 / max(1, p.total); {
	case !p.recording:
		return i18n.Text("program.opening").In(p.lang, "n", i18n.Number(p.done+1), "of", i18n.Number(p.total))
	case p.done == 0:
		return i18n.Text("program.filming").In(p.lang, "n", i18n.Number(percent))
	default:
		left := time.Since(p.since).Seconds() * float64(p.total-p.done) / float64(p.done)
		return i18n.Text("program.film-end").In(p.lang, "n", i18n.Number(percent), "left", fmt.Sprintf("%.0f", left))
	}
}

// end stops the timer and erases the line.
func (p *progress) end() {
	if p.timer == nil {
		return
	}
	p.timer.Stop()
	p.timer = nil
	if p.width > 0 {
		_, _ = io.WriteString(p.progressOut, "\r"+strings.Repeat(" ", p.width)+"\r") // best effort
	}
	p.width = 0
}

// onReplayProgress receives the progress of a session's replay. While the TUI is active, the TUI displays it.
func (w *workspace) onReplayProgress(done, of uint64) error {
	if w.tuiActive.Load() {
		return w.loop.Progress(done, of)
	}
	w.setProgress(done, of)
	return nil
}
