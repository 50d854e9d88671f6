//go:build linux || darwin

package e2e_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"etcdscope/tui/settings"
)

func TestSuspendFromOutside(t *testing.T) {
	t.Parallel()
	s := start(t, 100, 30, environment(t, "PS1=ready: ", "ENV="), "sh", "-i")
	s.expect("ready:")
	s.send(`sh -c 'echo "pid=$$."; exec ` + program + " play --seed 7'\n")
	s.expect("LEADER")
	pid, err := strconv.Atoi(regexp.MustCompile(`pid=(\d+)\.`).FindStringSubmatch(s.output())[1])
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if err := syscall.Kill(pid, syscall.SIGTSTP); err != nil {
			t.Fatal(err)
		}
		s.expectGone("LEADER")
		s.expect("Stopped")
		s.restored()
		s.send("clear; fg\n")
		s.expect("LEADER")
	}
	s.send("?")
	s.expect("esc close")
	_ = syscall.Kill(pid, syscall.SIGTERM)
	s.expectGone("esc close")
}

func TestPreferencesAreRemembered(t *testing.T) {
	t.Parallel()
	env := environment(t)
	play := func(keys string, flags ...string) (saved settings.Settings, output string) {
		s := start(t, 100, 30, env, program, append([]string{"play"}, flags...)...)
		s.expect("? help")
		s.send(keys + "q")
		s.wait()
		return settings.LoadSettings(configFile(env, "settings")), s.output()
	}
	want := settings.Settings{OnboardingSeen: true, Theme: "mono", View: "member", Projector: true}
	if got, _ := play("z\t", "--theme", "mono"); got != want {
		t.Fatalf("saved %+v, want %+v", got, want)
	}

	// The same keys now continue from the saved state.
	const color = "38;5;"
	want.View, want.Projector = "sequence", false
	if got, output := play("z\t"); got != want || strings.Contains(output, color) {
		t.Fatalf("saved %+v, want %+v; colors: %v", got, want, strings.Contains(output, color))
	}
	want.Theme, want.Projector = "", true
	if got, output := play("", "--theme", "auto", "--projector"); got != want || !strings.Contains(output, color) {
		t.Fatalf("saved %+v, want %+v; colors: %v", got, want, strings.Contains(output, color))
	}
}

// TestFFmpegEndsWithTheProgram uses a stand-in for ffmpeg that holds a FIFO open for as long as it lives.
func TestFFmpegEndsWithTheProgram(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	fifo, script := filepath.Join(dir, "alive"), filepath.Join(dir, "film.txt")
	standIn := fmt.Sprintf("#!/bin/sh\nexec >%q\necho started\nexec sleep 60\n", fifo)
	err := errors.Join(syscall.Mkfifo(fifo, 0o600), os.WriteFile(script, []byte("nodes 1\nmark a \"x\"\n"), 0o600),
		os.WriteFile(filepath.Join(dir, "ffmpeg"), []byte(standIn), 0o700))
	if err != nil {
		t.Fatal(err)
	}
	record := exec.Command(program, "record", script, "-o", filepath.Join(dir, "film.mp4"))
	record.Env = environment(t, "PATH="+dir+":"+os.Getenv("PATH"))
	if err := record.Start(); err != nil {
		t.Fatal(err)
	}
	defer record.Wait() //nolint:errcheck // it is killed
	opened := make(chan *os.File, 1)
	go func() {
		f, _ := os.Open(fifo) // a nil file fails the read below
		opened <- f
	}()
	select {
	case alive := <-opened:
		defer alive.Close()
		_, _ = bufio.NewReader(alive).ReadString('\n')
		began := time.Now()
		_ = record.Process.Signal(syscall.SIGTERM)
		if _, err := io.ReadAll(alive); err != nil || time.Since(began) > waitTimeout {
			t.Errorf("ffmpeg lived for another %v: %v", time.Since(began), err)
		}
	case <-timeout(t).Done():
		_ = record.Process.Kill()
		t.Error("ffmpeg was not started")
	}
}

func timeout(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	t.Cleanup(cancel)
	return ctx
}
