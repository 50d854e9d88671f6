// Package search runs the fuzzer on a range of seeds in parallel. It holds the goroutines and the wall-clock timeout
// that package fuzz, being deterministic, cannot have.
package search

import (
	"context"
	"iter"
	"runtime"
	"sync"
	"time"

	"etcdscope/cluster/fuzz"
	"etcdscope/cluster/invariant"
)

// Search configures a search for invariant violations.
type Search struct {
	First, Last   uint64 // inclusive range of seeds
	Profile       fuzz.Profile
	Nodes         int      // cluster size, or 0 to derive it from the seed
	DisabledRules []string // rules to disable
	Dir           string   // directory for temporary files, or "" for the system's default
}

// runTimeout is the wall-clock time after which a run is considered to hang. A typical run takes well under a second.
const runTimeout = time.Minute

// Run returns the run for a seed.
func (s *Search) Run(seed uint64) fuzz.Run {
	r := fuzz.Generate(seed, s.Profile, s.Nodes)
	r.Config.Off = s.DisabledRules
	return r
}

// Results checks the run of each seed, using all CPUs, and yields the results in seed order. It ends early if ctx is
// canceled. An error comes from the environment, such as a full disk.
func (s *Search) Results(ctx context.Context) iter.Seq2[*fuzz.Result, error] {
	return func(yield func(*fuzz.Result, error) bool) {
		var running sync.WaitGroup
		defer running.Wait() // so that the caller may then remove Dir
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		workers := runtime.GOMAXPROCS(0)
		slots := make(chan chan response, 16*workers) // one slot per seed keeps the results in order
		running.Go(func() { s.work(ctx, workers, slots) })
		for slot := range slots {
			if o := <-slot; !yield(o.result, o.err) {
				return
			}
		}
	}
}

// work starts a check for each seed, at most workers at a time, and sends each one's result channel to slots.
func (s *Search) work(ctx context.Context, workers int, slots chan<- chan response) {
	var running sync.WaitGroup
	defer running.Wait()
	defer close(slots)
	free := make(chan struct{}, workers)
	for seed := s.First; ctx.Err() == nil; seed++ {
		slot := make(chan response, 1)
		select {
		case slots <- slot:
		case <-ctx.Done():
			return
		}
		free <- struct{}{}
		running.Go(func() {
			slot <- s.checkWithTimeout(s.Run(seed), "")
			<-free
		})
		if seed == s.Last {
			return
		}
	}
}

type response struct {
	result *fuzz.Result
	err    error
}

// checkWithTimeout checks a run, and reports a failure if that takes longer than runTimeout.
func (s *Search) checkWithTimeout(r fuzz.Run, stopAt string) response {
	done := make(chan response, 1)
	go func() {
		v, err := r.CheckUntil(s.Dir, stopAt)
		done <- response{v, err}
	}()
	timeout, cancel := context.WithTimeout(context.Background(), runTimeout)
	defer cancel()
	select {
	case o := <-done:
		return o
	case <-timeout.Done(): // the goroutine cannot be stopped, so it is abandoned
		how := invariant.Violation{Name: "ends", Kind: invariant.RunTimedOut, N: int(runTimeout.Seconds())}
		f := fuzz.Failure{Violation: how, Counterexample: r, LinesExecuted: len(r.Lines), OriginalNodes: r.Config.Nodes}
		return response{&fuzz.Result{Seed: r.Config.Seed, Failures: []fuzz.Failure{f}}, nil}
	}
}

// Shrink minimizes a failure that this search found. If ctx is canceled, it returns the smallest one so far.
func (s *Search) Shrink(ctx context.Context, f *fuzz.Failure) fuzz.Failure {
	return f.Minimize(s.Run(f.Counterexample.Config.Seed), func(r *fuzz.Run) (*fuzz.Result, error) {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		resp := s.checkWithTimeout(*r, f.Name)
		return resp.result, resp.err
	})
}
