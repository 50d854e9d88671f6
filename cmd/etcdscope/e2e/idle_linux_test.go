package e2e_test

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"
)

// An animating program uses at least one 10 ms CPU tick in nearly every window, and a paused one uses none. Load on the
// machine or a late garbage collection can add ticks, so one idle window out of several is sufficient.
const (
	idleFor     = 2 * time.Second
	idleWindows = 6
)

// TestPausedUsesNoCPU measures the CPU time of a paused program in two views.
func TestPausedUsesNoCPU(t *testing.T) {
	t.Parallel()
	s := paused(t, 120, 40, environment(t))
	s.expectIdle("first view")
	s.send("\t")
	s.expect("paused")
	s.expectIdle("second view")
	s.send("q")
	s.wait()
}

// expectIdle checks that the current view uses no CPU time and writes no output.
func (s *screen) expectIdle(view string) {
	s.t.Helper()
	s.quiet()
	before := len(s.output())
	var used []int
	for len(used) < idleWindows && (len(used) == 0 || used[len(used)-1] > 0) {
		ticks := cpuTicks(s.t, s.cmd.Process.Pid)
		s.waitFor(idleFor)
		used = append(used, cpuTicks(s.t, s.cmd.Process.Pid)-ticks)
	}
	if used[len(used)-1] > 0 {
		s.t.Errorf("%s: ticks of processor time in windows of %v: %v", view, idleFor, used)
	}
	if wrote := len(s.output()) - before; wrote > 0 {
		s.t.Errorf("%s: %d bytes written while nothing moves", view, wrote)
	}
}

// waitFor lets real time pass, in order to measure that nothing happens.
func (s *screen) waitFor(d time.Duration) {
	ctx, cancel := context.WithTimeout(s.t.Context(), d)
	defer cancel()
	<-ctx.Done()
}

// quiet waits until nothing has been written for a while.
func (s *screen) quiet() {
	for {
		ctx, cancel := context.WithTimeout(s.t.Context(), 300*time.Millisecond)
		select {
		case <-s.changed:
			cancel()
		case <-ctx.Done():
			cancel()
			return
		}
	}
}

// cpuTicks returns the user plus system time of a process: fields 14 and 15 of /proc/PID/stat.
func cpuTicks(t testing.TB, pid int) int {
	t.Helper()
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		t.Fatal(err)
	}
	text := string(stat)
	fields := strings.Fields(text[strings.LastIndexByte(text, ')')+1:]) // the name may contain spaces
	sum := 0
	for _, field := range fields[11:13] {
		n, err := strconv.Atoi(field)
		if err != nil {
			t.Fatal(err)
		}
		sum += n
	}
	return sum
}
