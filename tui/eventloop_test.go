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

// viewer is a front that looks at the newest picture.
type viewer struct {
	*EventLoop
	t      testing.TB
	newest chan *frame.Frame
	seen   atomic.Int64 // pictures so far
	ended  chan error
}

// Show keeps the picture instead of the one before, if nobody has looked at that.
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

// owned runs a sandbox, in which time stands still, on a goroutine of its own.
func owned(t testing.TB, front func(v *viewer) Frontend) *viewer {
	t.Helper()
	v := &viewer{EventLoop: &EventLoop{}, t: t, newest: make(chan *frame.Frame, 1), ended: make(chan error, 1)}
	dark, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Theme: &dark, Lang: i18n.English, Config: config.Config{Seed: 7}, Title: "sandbox"}
	o.Sessions = session.Options{Dir: t.TempDir(), Stop: v.EventLoop.Yield, Progress: v.Progress}
	if o.Session, err = session.New(o.Config, o.Sessions); err != nil {
		t.Fatal(err)
	}
	m, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	v.Resize(80, 24)
	go func() { v.ended <- v.Run(m, front(v)) }()
	return v
}

// itself is a front without anything special.
func itself(v *viewer) Frontend { return v }

// quit ends the program from outside.
func (v *viewer) quit() {
	v.t.Helper()
	v.Quit()
	if err := <-v.ended; err != nil {
		v.t.Error(err)
	}
}

// types gives a line as a user does.
func (v *viewer) types(line string) {
	v.Key(":")
	for _, r := range line {
		v.Key(string(r))
	}
	v.Key("enter")
}

// sees waits for a picture with a text.
func (v *viewer) sees(text string) *frame.Frame {
	v.t.Helper()
	late := time.After(3 * time.Minute) // machines of a CI are busy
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

// asks lets the owner look something up.
func (v *viewer) asks(what func(m *App)) {
	done := make(chan struct{})
	v.Do(func(m *App) {
		what(m)
		close(done)
	})
	<-done
}

// TestLongWork lets a line take long: the picture says how far it is and which keys wait, fits a new window, and esc
// ends it. Where that was changes nothing: the same events happen without an owner.
func TestLongWork(t *testing.T) {
	v := owned(t, itself)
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
		t.Errorf("event %d: history is %x, without an owner %x: %v", pos, history, alone.EventHash(), err)
	}
	if err := alone.Close(); err != nil {
		t.Error(err)
	}
}

// TestOpeningEnds opens a long session, and gives up: what was there before is there still.
func TestOpeningEnds(t *testing.T) {
	v := owned(t, itself)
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

// TestQuitInTheMiddle ends the program while it works.
func TestQuitInTheMiddle(t *testing.T) {
	v := owned(t, itself)
	v.types("run 1h")
	v.sees("run 1h: ")
	v.quit()
}

// TestOwnerRests counts the pictures of a program: thirty a second while it runs, none while it is paused, or while
// nobody looks. That no goroutine is left in the end, synctest sees to.
func TestOwnerRests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := owned(t, itself)
		pictures := func(d time.Duration) int64 {
			synctest.Wait()
			before := v.seen.Load()
			<-time.After(d)
			synctest.Wait()
			return v.seen.Load() - before
		}
		if n := pictures(time.Hour); n > 0 {
			t.Errorf("%d pictures while time stands still", n)
		}
		v.Key("space")
		if n := pictures(10 * time.Second); n < 100 || n > 301 {
			t.Errorf("%d pictures in ten seconds", n)
		}
		v.Resize(0, 0)
		if n := pictures(time.Hour); n > 0 {
			t.Errorf("%d pictures that nobody sees", n)
		}
		v.Resize(80, 24)
		v.Key("space")
		v.Key("q")
		if err := <-v.ended; err != nil {
			t.Error(err)
		}
	})
}

// TestHeldKeyLeavesNoBacklog holds a key for two seconds whose work takes longer than its repeats.
func TestHeldKeyLeavesNoBacklog(t *testing.T) {
	const every, work = 33 * time.Millisecond, 100 * time.Millisecond
	synctest.Test(t, func(t *testing.T) {
		v, carried := owned(t, itself), make(chan time.Time, 100)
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
		for _, key := range []string{"n", "n", "x", "x"} { // as fast as nobody types, but each is meant
			v.Key(key)
		}
		<-time.After(time.Minute)
		if n := len(carried); n != 4 {
			t.Errorf("%d of 4 keys were heard", n)
		}
		v.quit()
	})
}
