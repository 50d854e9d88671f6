//go:build linux || darwin

package e2e_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"etcdscope/lessons"
)

func TestFirstScreenHasAMenuAndALeader(t *testing.T) {
	t.Parallel()
	begun := time.Now()
	s := start(t, 80, 24, environment(t), program)
	s.expect("Begin", "Sandbox", "LEADER")
	t.Logf("menu and leader after %v", time.Since(begun).Round(time.Millisecond))
	s.send("q")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	s.restored()
}

// TestOnboardingRunsOnce starts the program twice as a new user. Seeing the menu on the second start is sufficient,
// because the onboarding tour has no menu.
func TestOnboardingRunsOnce(t *testing.T) {
	t.Parallel()
	env := newUserEnv(t)
	s := start(t, 80, 24, env, program)
	s.expect("Press  x  to kill it.")
	s.send("x")
	s.expect("Who takes over?")
	s.send("4")
	s.expect("The first member whose election timer runs out")
	s.send("\x1b")
	s.expect("? help")
	s.send("q")
	s.expect("Quit?")
	s.send("y")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	s.restored()
	s = start(t, 80, 24, env, program)
	s.expect("Begin", "Introduction")
	s.send("q")
	s.wait()
}

// paused starts a sandbox and pauses it once there is a leader.
func paused(t *testing.T, w, h int, env []string) *screen {
	t.Helper()
	s := start(t, w, h, env, program, "play", "--seed", "7")
	s.expect("LEADER")
	s.send(" ")
	s.expect("paused")
	return s
}

func TestSandboxByKeys(t *testing.T) {
	t.Parallel()
	s := paused(t, 120, 40, environment(t))
	s.send("1x")
	s.expect("✖ down")
	s.send("r")
	s.expectGone("✖ down")
	s.send("P")
	s.expect("0 heal")
	s.send("P")
	s.expect("group 1", "group 2")
	s.send("3")
	s.expect("1 of 5, quorum 3: cannot elect or commit")
	s.send("\r")
	s.expectGone("group 2")
	s.expect("0 heal")
	s.send("0")
	s.expectGone("0 heal")
	s.send("c")
	s.expect("put a=1")
	s.send(".")
	s.send(",")
	s.send(",")
	s.send("c") // while rewound: the first put is kept on branch A
	s.send("u")
	s.send(":branches\r")
	s.expect("branches", "B ")
	s.send("\x1b")
	s.expectGone("esc close")
	s.send("w")
	s.expect("WHY")
	s.send("\x1b")
	s.expectGone("WHY")
	s.send("?")
	s.expect("Show the next view")
	s.send("\x1b")
	s.expectGone("Show the next view")
	s.send(":crsh n1\r")
	s.expect(`there is no command "crsh"`, `did you mean "crash"?`)
	s.send("\x1b")
	s.expectGone("did you mean")
	s.send("q")
	s.expect("Quit?")
	s.send("y")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	s.restored()
}

// TestLongCommandCanBeInterrupted runs a command that would take minutes, and checks that the TUI shows progress,
// handles a resize and stops on a key press.
func TestLongCommandCanBeInterrupted(t *testing.T) {
	t.Parallel()
	s := paused(t, 100, 30, environment(t))
	s.send(":run 1h\r")
	s.expect("run 1h: ", "esc stops it.")
	s.resize(80, 24)
	s.expect("run 1h: ", "esc stops it.")
	s.send("\x1b")
	s.expect("stopped after")
	s.send(":run 1h\r")
	s.expect("run 1h: ")
	s.send("\x03")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	s.restored()
}

func TestLessonByKeys(t *testing.T) {
	t.Parallel()
	env := environment(t)
	file := filepath.Join(t.TempDir(), "example.md")
	if err := os.WriteFile(file, []byte(lessons.Example()), 0o600); err != nil {
		t.Fatal(err)
	}
	s := start(t, 80, 24, env, program, "lesson", file)
	s.expect("How many may die?", "any key skips ahead")
	s.send(" ")
	s.expect("What does she hear?", "a  nothing")
	s.send("b")
	s.expect("any key skips ahead")
	s.send(" ")
	s.expect("done. Two of three store it.", "enter  continue")
	s.send("\r")
	s.expect("Take the majority away.")
	s.send("a")
	s.expect("One member alone cannot commit")
	s.send("\r")
	s.expect("Three members bear one failure.", "all lessons")
	s.send("q")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	text, err := os.ReadFile(configFile(env, "progress"))
	if err != nil || !strings.Contains(string(text), "lesson dead-member done") {
		t.Fatalf("progress: %v\n%s", err, text)
	}
}

// TestResizeStorm resizes far faster than a user could, and expects a clean frame afterwards.
func TestResizeStorm(t *testing.T) {
	t.Parallel()
	s := paused(t, 100, 30, environment(t))
	s.storm("Cluster", "LEADER", "space run")
	s.resize(100, 30)
	s.until("one clean view", func(text string) bool {
		lines := strings.Split(text, "\n")
		return strings.Contains(lines[0], "etcdscope") && strings.Contains(lines[29], "space run") &&
			strings.Count(text, "─ Cluster") == 1 && strings.Count(text, "Raft log") == 1 && strings.Count(text, "? help") == 1
	})
	s.send("q")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
	s.restored()
}

// storm resizes the terminal many times, periodically stopping at a normal size to expect the given texts.
func (s *screen) storm(want ...string) {
	s.t.Helper()
	for i := range 400 {
		s.resize(20+(i*37)%160, 5+(i*13)%50)
		if i%50 == 49 {
			s.resize(90+i/50, 30)
			s.expect(want...)
		}
	}
}

// TestUnmodifiedFileQuitsWithoutPrompt opens a scenario and quits.
func TestUnmodifiedFileQuitsWithoutPrompt(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "x.txt")
	if err := os.WriteFile(file, []byte("run 300ms\nput x 1\nrun 100ms\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := start(t, 80, 24, environment(t), program, "play", file)
	s.expect("w why?")
	s.send("q")
	if code := s.wait(); code != 0 {
		t.Fatalf("exit code %d", code)
	}
}
