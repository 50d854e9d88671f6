package tui

import (
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// viewer is a Frontend that keeps the latest frame.
type viewer struct {
	*EventLoop
	t      testing.TB
	newest chan *frame.Frame
	seen   atomic.Int64 // number of frames shown
	ended  chan error
}

// Show replaces the previous frame if that has not been read.
func (v *viewer) Show(f *frame.Frame) {
	select {
	case <-v.newest:
	default:
	}
	v.newest <- f
	v.seen.Add(1)
}

func (*viewer) Copy(string) {}
func (*viewer) Yield()      {}

// startLoop runs a paused sandbox in an EventLoop.
func startLoop(t testing.TB, focused func(v *viewer) Frontend) *viewer {
	t.Helper()
	v := &viewer{EventLoop: &EventLoop{}, t: t, newest: make(chan *frame.Frame, 1), ended: make(chan error, 1)}
	dark, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Theme: &dark, Lang: i18n.English, Config: config.Config{Seed: 7}, Title: "sandbox"}
	o.Sessions = session.Options{Dir: t.TempDir(), CheckCancel: v.EventLoop.Yield, Progress: v.Progress}
	if o.Session, err = session.New(o.Config, o.Sessions); err != nil {
		t.Fatal(err)
	}
	m, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	v.Resize(80, 24)
	go func() { v.ended <- v.Run(m, focused(v)) }()
	return v
}

// itself uses the viewer as the frontend.
func itself(v *viewer) Frontend { return v }

// quit ends the program from outside.
func (v *viewer) quit() {
	v.t.Helper()
	v.Quit()
	if err := <-v.ended; err != nil {
		v.t.Error(err)
	}
}

// types enters a command line.
func (v *viewer) types(line string) {
	v.Key(":")
	for _, r := range line {
		v.Key(string(r))
	}
	v.Key("enter")
}

// sees waits for a frame that contains text.
func (v *viewer) sees(text string) *frame.Frame {
	v.t.Helper()
	late := time.After(time.Minute) // CI machines can be slow
	for last := ""; ; {
		select {
		case f := <-v.newest:
			if last = f.Trimmed(); strings.Contains(last, text) {
				return f
			}
		case <-late:
			v.t.Fatalf("no %q in\n%s", text, last)
		}
	}
}

// asks calls f on the loop's goroutine and waits for it.
func (v *viewer) asks(f func(m *App)) {
	done := make(chan struct{})
	v.Do(func(m *App) {
		f(m)
		close(done)
	})
	<-done
}

// TestLongCommand checks that a long command shows its progress and the queued keys, follows a resize and is
// interrupted by esc. The events must be the same as without an EventLoop.
func TestLongCommand(t *testing.T) {
	v := startLoop(t, itself)
	defer v.quit()
	v.types("run 1h")
	v.sees("run 1h: ")
	v.Key("?")
	v.sees("esc stops it. Then: ?")
	v.Resize(70, 20)
	for w, h := v.sees("Then: ?").Size(); w != 70 || h != 20; w, h = v.sees("Then: ?").Size() {
	}
	v.Key("esc")
	v.sees("stopped after")

	var pos, history uint64
	v.asks(func(m *App) { pos, history = m.session.Pos(), m.session.EventHash() })
	alone, err := session.New(config.Config{Seed: 7}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := alone.RunToEvent(pos, 1<<62, 0); err != nil || alone.EventHash() != history {
		t.Errorf("event %d: history is %x, without a loop %x: %v", pos, history, alone.EventHash(), err)
	}
	if err := alone.Close(); err != nil {
		t.Error(err)
	}
}

// TestLoadIsInterruptible interrupts the loading of a long session and checks that the previous one remains.
func TestLoadIsInterruptible(t *testing.T) {
	v := startLoop(t, itself)
	defer v.quit()
	file := filepath.Join(t.TempDir(), "long")
	v.types("run 600s")
	v.sees("event ")
	v.types("save " + file)
	v.sees("saved")
	v.types("load " + file)
	v.sees(" %. esc stops it.")
	v.Key("esc")
	v.sees("interrupted while loading")
	v.asks(func(m *App) {
		if m.session.Now() < 600_000_000 {
			t.Errorf("the session is at %v", m.session.Now())
		}
	})
}

// TestQuitInTheMiddle quits during a command.
func TestQuitInTheMiddle(t *testing.T) {
	v := startLoop(t, itself)
	v.types("run 1h")
	v.sees("run 1h: ")
	v.quit()
}

// TestFrameRate checks for thirty frames a second while running, and none while paused or hidden. synctest also checks
// that no goroutine is left.
func TestFrameRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := startLoop(t, itself)
		frames := func(d time.Duration) int64 {
			synctest.Wait()
			before := v.seen.Load()
			<-time.After(d)
			synctest.Wait()
			return v.seen.Load() - before
		}
		if n := frames(time.Hour); n > 0 {
			t.Errorf("%d frames while time stands still", n)
		}
		v.Key("space")
		if n := frames(10 * time.Second); n < 100 || n > 301 {
			t.Errorf("%d frames in ten seconds", n)
		}
		v.Resize(0, 0)
		if n := frames(time.Hour); n > 0 {
			t.Errorf("%d frames that nobody sees", n)
		}
		v.Resize(80, 24)
		v.Key("space")
		v.Key("q")
		if err := <-v.ended; err != nil {
			t.Error(err)
		}
	})
}

// TestHeldKeyLeavesNoBacklog holds a key for two seconds. Each press takes longer than the repeat interval.
func TestHeldKeyLeavesNoBacklog(t *testing.T) {
	const every, work = 33 * time.Millisecond, 100 * time.Millisecond
	synctest.Test(t, func(t *testing.T) {
		v, carried := startLoop(t, itself), make(chan time.Time, 100)
		v.Do(func(m *App) {
			m.SetDriver(&Driver{Key: func(string) bool {
				<-time.After(work)
				carried <- time.Now()
				return true
			}})
		})
		for range 60 {
			v.Key("n")
			<-time.After(every)
		}
		released := time.Now()
		<-time.After(time.Minute)
		steps, last := len(carried), time.Time{}
		for range steps {
			last = <-carried
		}
		if backlog := last.Sub(released); backlog > maxRepeatDelay+work {
			t.Errorf("the work goes on for %v after the key was let go", backlog)
		}
		if steps < 15 {
			t.Errorf("only %d of 20 possible steps were made", steps)
		}
		for _, key := range []string{"n", "n", "x", "x"} { // all queued at once, but none is stale
			v.Key(key)
		}
		<-time.After(time.Minute)
		if n := len(carried); n != 4 {
			t.Errorf("%d of 4 keys were heard", n)
		}
		v.quit()
	})
}
