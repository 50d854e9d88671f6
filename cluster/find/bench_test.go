//go:build unix

package find

import (
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"etcdscope/cluster/config"
	"etcdscope/cluster/predicate"
)

// cpuTime returns the CPU time of this process, which unlike the wall clock does not depend on the machine's load.
func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// BenchmarkQuestions searches for each question in a default cluster of five members, once per seed. The time includes
// shrinking. Run it on one core, with the number of seeds as the benchtime:
//
//	go test ./cluster/find -run '^$' -bench Questions -benchtime 20x -cpu 1
//
// The goals are that twelve questions are found within 2,000 runs for 95% of the seeds, ten of them in a median of at
// most one second and mostly with at most four commands, and figure-8 within 20 seconds for 80% of the seeds.
func BenchmarkQuestions(b *testing.B) {
	for _, q := range predicate.Questions {
		b.Run(q.Name, func(b *testing.B) {
			var seconds, runs, commands []float64
			var shallow, inTime float64
			var example []string
			for seed := uint64(1); b.Loop(); seed++ {
				s := newSession(b, config.Config{Seed: seed})
				start := cpuTime(b)
				r, err := Run(s, query(b, q.Name), nil)
				took := (cpuTime(b) - start).Seconds()
				if seconds = append(seconds, took); err != nil {
					b.Logf("seed %d: %v", seed, err)
					continue
				}
				if _, err := r.Play(s); err != nil {
					b.Errorf("seed %d: %v", seed, err)
				}
				runs, commands, example = append(runs, float64(r.Runs)), append(commands, float64(r.Commands)), r.Lines
				if r.Runs <= 2000 {
					shallow++
				}
				if took <= 20 {
					inTime++
				}
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(100*shallow/float64(len(seconds)), "%-in-2000-runs")
			b.ReportMetric(100*inTime/float64(len(seconds)), "%-in-20s")
			b.ReportMetric(median(seconds), "cpu-s")
			b.ReportMetric(median(runs), "runs")
			b.ReportMetric(median(commands), "commands")
			b.Log(strings.Join(example, "; "))
		})
	}
}

func median(values []float64) float64 {
	if len(values) == 0 {
		return 0
	}
	return slices.Sorted(slices.Values(values))[len(values)/2]
}
