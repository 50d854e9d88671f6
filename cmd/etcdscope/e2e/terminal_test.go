//go:build linux || darwin

package e2e_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/creack/pty"
)

// TestSuspend runs the program in a shell, because Ctrl+Z and fg require job control.
func TestSuspend(t *testing.T) {
	t.Parallel()
	s := start(t, 100, 30, environment(t, "PS1=ready: ", "ENV="), "sh", "-i")
	s.expect("ready:")
	s.send(program + " play --seed 7\n")
	s.expect("? help")
	s.expect("LEADER")
	s.send(" ")
	s.expect("paused")
	s.send("\x1a")
	s.until("the shell again", func(text string) bool {
		return strings.Contains(text, "Stopped") && strings.Contains(text, "ready:")
	})
	s.restored()
	s.send("fg\n")
	s.expect("Cluster", "LEADER", "paused")
	if raw := s.output(); !mode(raw, altScreen, false) || mode(raw, cursorShown, true) {
		t.Fatal("fg did not bring the screen back")
	}
	s.send(".")
	s.send("q")
	s.expectGone("Cluster")
	s.send("exit\n")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	s.restored()
}

func TestTerminationRestoresTheTerminal(t *testing.T) {
	t.Parallel()
	s := paused(t, 80, 24, environment(t))
	if err := s.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	s.wait()
	s.restored()
}

// TestHangupCleansUp simulates closing the terminal window.
func TestHangupCleansUp(t *testing.T) {
	t.Parallel()
	s := paused(t, 80, 24, environment(t))
	if err := s.cmd.Process.Signal(syscall.SIGHUP); err != nil {
		t.Fatal(err)
	}
	s.wait()
}

// TestPlainInterruptCleansUp presses Ctrl+C in plain mode, where no TUI handles the signal.
func TestPlainInterruptCleansUp(t *testing.T) {
	t.Parallel()
	s := start(t, 80, 24, environment(t), program, "play", "--plain")
	s.expect("Type next.", "\n>")
	s.send("\x03")
	if code := s.wait(); code != 130 {
		t.Fatalf("exit code %d, want 130", code)
	}
}

// TestKilledProgram checks that the next start removes the temporary directory of a killed process.
func TestKilledProgram(t *testing.T) {
	t.Parallel()
	s := start(t, 80, 24, environment(t), program, "play", "--plain")
	s.expect("Type next.", "\n>")
	if len(s.tempDirs()) != 1 {
		t.Fatalf("temporary directories = %v, want one", s.tempDirs())
	}
	if err := s.cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	<-s.exited
	next := start(t, 80, 24, environment(t), program, "play", "--plain")
	next.expect("Type next.", "\n>")
	s.expectNoTempDirs()
	next.send("quit\n")
	next.wait()
}

// TestSlowCode opens a short share code that takes seconds to replay, and checks that progress is shown and that Ctrl+C
// works.
func TestSlowCode(t *testing.T) {
	t.Parallel()
	const slow = "run 500ms\nflag bcrypt-cost 14\nuser add u1:pw\nuser add u2:pw\nuser add u3:pw\nrun 100ms\nshare\n"
	file := filepath.Join(t.TempDir(), "slow")
	if err := os.WriteFile(file, []byte(slow), 0o600); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command(program, "run", file, "--max", "1ms").Output()
	code := regexp.MustCompile(`(?m)^es[0-9]+-\S+$`).Find(out)
	if err != nil || len(code) == 0 || len(code) > 300 {
		t.Fatalf("a code of %d characters, %v", len(code), err)
	}
	s := start(t, 80, 24, environment(t), program, "open", string(code))
	s.expect("Loading: step ", "Press Ctrl+C to stop.")
	s.send("\x03")
	if code := s.wait(); code != 130 || strings.Contains(s.output(), "\x1b[?"+altScreen+"h") {
		t.Fatalf("exit code %d after\n%s", code, s.output())
	}
}

func TestPanicRestoresTheTerminal(t *testing.T) {
	t.Parallel()
	s := start(t, 80, 24, environment(t), panicking)
	s.expect("? help")
	s.send("\x18")
	if code := s.wait(); code != 1 {
		t.Fatalf("exit code %d, want 1", code)
	}
	s.restored()
	if !strings.Contains(s.output(), "panic: this key panics") || strings.Contains(s.output(), "goroutine") {
		t.Fatalf("unexpected output after the panic:\n%s", s.output())
	}
}

func TestNoColorWithAnyValue(t *testing.T) {
	t.Parallel()
	s := paused(t, 100, 30, environment(t, "NO_COLOR=yes"))
	s.send("?")
	s.expect("Show the next view")
	s.send("\x1b")
	s.expectGone("Show the next view")
	s.send("q")
	s.wait()
	if style := firstColor(s.output()); style != "" {
		t.Fatalf("a colour: %q", style)
	}
	s = paused(t, 100, 30, environment(t))
	if firstColor(s.output()) == "" {
		t.Fatal("no color without NO_COLOR, so this test cannot detect any")
	}
}

func TestDumbTerminalGetsText(t *testing.T) {
	t.Parallel()
	env := environment(t, "TERM=dumb")
	s := start(t, 80, 24, env, program, "play", "--seed", "7")
	s.expect("Type next.", "\n>")
	s.send("run until size(leaders()) == 1\n")
	s.expect("becomes the leader of term")
	s.send("quit\n")
	help := start(t, 80, 24, env, program, "run", "--help")
	wrong := start(t, 80, 24, env, program, "plya")
	for _, s := range []*screen{s, help, wrong} {
		s.wait()
		if strings.Contains(s.output(), "\x1b") {
			t.Fatalf("an escape code: %q", s.output())
		}
	}
}

// TestRedirectedOutputGetsText runs with a terminal on stdin but not on stdout.
func TestRedirectedOutputGetsText(t *testing.T) {
	t.Parallel()
	keyboard, terminal, err := pty.Open()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = keyboard.Close(), terminal.Close() })
	var out, errs bytes.Buffer
	cmd := exec.Command(program, "lesson", "election")
	cmd.Env, cmd.Stdin, cmd.Stdout, cmd.Stderr = environment(t), terminal, &out, &errs
	if _, err := keyboard.WriteString("b\n>\n>\n>\nquit\n"); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Run(); err != nil {
		t.Fatalf("%v\n%s", err, errs.String())
	}
	if text := out.String() + errs.String(); strings.Contains(text, "\x1b") || !strings.Contains(text, "Done.") {
		t.Fatalf("%q", text)
	}
}

// TestHelpOnATerminal covers the styled help from fang, which queries the terminal's background color.
func TestHelpOnATerminal(t *testing.T) {
	t.Parallel()
	s := start(t, 100, 60, environment(t), program, "play", "--help")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	if text := s.text(); !strings.Contains(text, "USAGE") || !strings.Contains(text, "--profile") {
		t.Fatalf("no help:\n%s", text)
	}
}

// TestChineseUnsupported requests Chinese on the Linux console, which cannot display it.
func TestChineseUnsupported(t *testing.T) {
	t.Parallel()
	s := start(t, 80, 24, environment(t, "TERM=linux"), program, "--lang", "zh")
	s.expect("Begin", "This terminal cannot show Chinese: TERM is linux.")
	s.send("q")
	s.wait()
	s.restored()
}
