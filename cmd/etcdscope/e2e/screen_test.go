//go:build linux || darwin

package e2e_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/charmbracelet/x/vt"
	"github.com/creack/pty"

	"etcdscope/tui/settings"
)

// waitTimeout is how long a test waits for the screen. It is generous because CI machines can be slow.
const waitTimeout = 30 * time.Second

// screen is a process running on an emulated terminal.
type screen struct {
	t       testing.TB
	cmd     *exec.Cmd
	pty     *os.File
	changed chan struct{} // signaled when output arrives
	exited  chan struct{} // closed when the process has exited and its output is read

	// The emulator is not safe for concurrent use: its cells are pointers into the live buffer.
	mu       sync.Mutex
	emulator *vt.Emulator
	w, h     int
	raw      []byte
	err      error // result of cmd.Wait
}

// newUserEnv returns an environment with an empty home directory. Variables in extra override the defaults.
func newUserEnv(t testing.TB, extra ...string) []string {
	home := t.TempDir()
	return append([]string{
		"TERM=xterm-256color", "LANG=C.UTF-8", "PATH=" + os.Getenv("PATH"), "HOME=" + home,
		"XDG_CONFIG_HOME=" + filepath.Join(home, "Library", "Application Support"), // same path as on macOS
	}, extra...)
}

// environment returns the environment of a user who has completed the onboarding tour.
func environment(t testing.TB, extra ...string) []string {
	t.Helper()
	env := newUserEnv(t, extra...)
	if err := settings.SaveSettings(configFile(env, "settings"), settings.Settings{OnboardingSeen: true}); err != nil {
		t.Fatal(err)
	}
	return env
}

// configFile returns the path of the named file in the program's configuration directory.
func configFile(env []string, name string) string {
	for _, v := range env {
		if dir, ok := strings.CutPrefix(v, "XDG_CONFIG_HOME="); ok {
			return filepath.Join(dir, "etcdscope", name)
		}
	}
	return ""
}

// start runs a program on a terminal of w by h cells.
func start(t testing.TB, w, h int, env []string, name string, args ...string) *screen {
	t.Helper()
	noteSources()
	cmd := exec.Command(name, args...)
	cmd.Env = env
	f, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: uint16(h), Cols: uint16(w)})
	if err != nil {
		t.Fatal(err)
	}
	s := &screen{
		t: t, cmd: cmd, pty: f, w: w, h: h, emulator: vt.NewEmulator(w, h),
		changed: make(chan struct{}, 1), exited: make(chan struct{}),
	}
	// The emulator responds to the program's terminal queries, and blocks unless the responses are read.
	answered := make(chan struct{})
	go func() {
		defer close(answered)
		_, _ = io.Copy(f, s.emulator)
	}()
	go s.read()
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		<-s.exited
		// Emulator.Close races with Read, so unblock Read by closing the pipe instead.
		if answers, ok := s.emulator.InputPipe().(io.Closer); ok {
			_ = answers.Close()
		}
		_ = f.Close()
		<-answered
	})
	return s
}

// read copies output to the emulator until the process exits.
func (s *screen) read() {
	buf := make([]byte, 32<<10)
	for {
		n, err := s.pty.Read(buf)
		s.mu.Lock()
		s.raw = append(s.raw, buf[:n]...)
		_, _ = s.emulator.Write(buf[:n])
		s.mu.Unlock()
		s.notify()
		if err != nil { // EIO: the program has closed the other side
			break
		}
	}
	err := s.cmd.Wait()
	s.mu.Lock()
	s.err = err
	s.mu.Unlock()
	close(s.exited)
}

func (s *screen) notify() {
	select {
	case s.changed <- struct{}{}:
	default:
	}
}

// send types keys.
func (s *screen) send(keys string) {
	s.t.Helper()
	if _, err := io.WriteString(s.pty, keys); err != nil {
		s.fail("typing %q: %v", keys, err)
	}
}

// resize changes the size of the terminal.
func (s *screen) resize(w, h int) {
	s.t.Helper()
	s.mu.Lock()
	s.w, s.h = w, h
	s.emulator.Resize(w, h)
	s.mu.Unlock()
	if err := pty.Setsize(s.pty, &pty.Winsize{Rows: uint16(h), Cols: uint16(w)}); err != nil {
		s.fail("resize: %v", err)
	}
}

// text returns the contents of the screen.
func (s *screen) text() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var b, line strings.Builder
	for y := range s.h {
		line.Reset()
		for x := 0; x < s.w; {
			c := s.emulator.CellAt(x, y)
			if c == nil || c.Content == "" {
				line.WriteByte(' ')
				x++
				continue
			}
			line.WriteString(c.Content)
			x += max(c.Width, 1)
		}
		b.WriteString(strings.TrimRight(line.String(), " "))
		b.WriteByte('\n')
	}
	return b.String()
}

// output returns all bytes received so far.
func (s *screen) output() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return string(s.raw)
}

// until waits until the screen satisfies a condition, rechecking whenever output arrives.
func (s *screen) until(what string, holds func(text string) bool) string {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), waitTimeout)
	defer cancel()
	for {
		text := s.text()
		if holds(text) {
			return text
		}
		select {
		case <-s.changed:
		case <-s.exited:
			if text := s.text(); holds(text) {
				return text
			}
			s.fail("the program ended before the screen showed %s", what)
		case <-ctx.Done():
			s.fail("the screen never showed %s", what)
		}
	}
}

// expect waits until the screen contains all the given texts.
func (s *screen) expect(want ...string) string {
	s.t.Helper()
	return s.until("\""+strings.Join(want, "\", \"")+"\"", func(text string) bool {
		for _, w := range want {
			if !strings.Contains(text, w) {
				return false
			}
		}
		return true
	})
}

// expectGone waits until the screen no longer contains text.
func (s *screen) expectGone(text string) {
	s.t.Helper()
	s.until("the absence of "+text, func(now string) bool { return !strings.Contains(now, text) })
}

// wait waits for the process to exit and returns its exit code.
func (s *screen) wait() int {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), waitTimeout)
	defer cancel()
	select {
	case <-s.exited:
	case <-ctx.Done():
		s.fail("the program did not exit")
	}
	s.expectNoTempDirs()
	var exit *exec.ExitError
	if errors.As(s.err, &exit) {
		return exit.ExitCode()
	}
	if s.err != nil {
		s.fail("the program ended with %v", s.err)
	}
	return 0
}

// expectNoTempDirs fails the test if the process left a temporary directory.
func (s *screen) expectNoTempDirs() {
	s.t.Helper()
	if left := s.tempDirs(); len(left) > 0 {
		s.fail("the program left %v behind", left)
	}
}

// tempDirs lists the temporary directories of the process.
func (s *screen) tempDirs() []string {
	s.t.Helper()
	var found []string
	for _, dir := range []string{"/dev/shm", os.TempDir()} {
		some, err := filepath.Glob(filepath.Join(dir, fmt.Sprintf("etcdscope-scratch-%d-*", s.cmd.Process.Pid)))
		if err != nil {
			s.fail("%v", err)
		}
		found = append(found, some...)
	}
	return found
}

// fail fails the test, logging the screen, the latest output and, if the process is still running, its goroutines.
func (s *screen) fail(format string, args ...any) {
	s.t.Helper()
	text := s.text()
	before := len(s.output())
	_ = s.cmd.Process.Signal(syscall.SIGQUIT)
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
	defer cancel()
	select {
	case <-s.exited:
	case <-ctx.Done():
	}
	raw := s.output()
	s.t.Logf("screen:\n%s\nlast bytes: %q\nafter SIGQUIT:\n%s", text, raw[max(0, before-3000):before], raw[before:])
	s.t.Fatalf(format, args...)
}
