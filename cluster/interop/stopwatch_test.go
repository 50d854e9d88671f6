package interop

import (
	"syscall"
	"testing"
	"time"
)

// stopwatch measures a benchmark's CPU time, which is more stable than wall time on a shared machine. It includes all
// threads, and so garbage collection.
type stopwatch struct {
	b    *testing.B
	used time.Duration
	from time.Duration
}

// measure starts a stopwatch. Call it just before the benchmark loop.
func measure(b *testing.B) *stopwatch {
	b.Helper()
	b.ReportAllocs()
	return &stopwatch{b: b, from: cpuTime(b)}
}

func (s *stopwatch) pause() {
	s.b.StopTimer()
	s.used += cpuTime(s.b) - s.from
}

func (s *stopwatch) resume() {
	s.from = cpuTime(s.b)
	s.b.StartTimer()
}

// report reports the CPU time. Call it just after the benchmark loop.
func (s *stopwatch) report() {
	s.used += cpuTime(s.b) - s.from
	s.b.ReportMetric(float64(s.used.Nanoseconds())/float64(s.b.N), "cpu-ns/op")
}

// cpuTime returns the CPU time used by the process.
func cpuTime(b *testing.B) time.Duration {
	var use syscall.Rusage
	check(b, syscall.Getrusage(syscall.RUSAGE_SELF, &use))
	return time.Duration(use.Utime.Nano() + use.Stime.Nano())
}
