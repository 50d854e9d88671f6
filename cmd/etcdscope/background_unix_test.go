//go:build unix

package main

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"
	"google.golang.org/grpc/credentials/insecure"
)

// TestServeInTheBackground runs "serve --plain &" in a shell with job control, and later brings it to the foreground.
func TestServeInTheBackground(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	shell := exec.CommandContext(ctx, "sh", "-mc", `etcdscope serve --plain --port 0 & echo "job $!"; read line; fg`)
	shell.Env = append(os.Environ(), "LC_ALL=C")
	for name, value := range configEnv(t.TempDir()) {
		shell.Env = append(shell.Env, name+"="+value)
	}
	terminal, err := pty.Start(shell)
	if err != nil {
		t.Fatal(err)
	}
	defer terminal.Close()
	s := &server{t: t, stdin: terminal, stdout: bufio.NewScanner(terminal)}
	job, err := strconv.Atoi(strings.TrimSpace(strings.TrimPrefix(s.expect("job "), "job ")))
	if err != nil {
		t.Fatal(err)
	}
	context.AfterFunc(ctx, func() { _ = syscall.Kill(job, syscall.SIGKILL) }) // a stopped job would block the test
	_, s.address, _ = strings.Cut(strings.TrimSpace(s.expect("  n1  ")), "://")
	if _, err := s.put(insecure.NewCredentials(), false); err != nil {
		t.Fatal(err)
	}
	s.send("") // lets the shell go on to fg
	s.send("crash n3")
	s.expect("n3 has crashed")
	s.send("quit")
	for s.stdout.Scan() { // the shell cannot exit while its output is unread
	}
	if err := shell.Wait(); err != nil {
		t.Error(err)
	}
}
