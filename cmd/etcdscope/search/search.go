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

// Search is a search for runs that break a promise.
type Search struct {
	First, Last uint64 // seeds
	Profile     fuzz.Profile
	Nodes       int      // 0: each seed has its own number
	Off         []string // rules
	Dir         string   // for files; "": the system's
}

// runTimeout is how long a run may take; most take a thousandth of it.
const runTimeout = time.Minute

// Run is the run of a seed.
func (s *Search) Run(seed uint64) fuzz.Run {
	r := fuzz.Generate(seed, s.Profile, s.Nodes)
	r.Config.Off = s.Off
	return r
}

// Results judges the run of each seed on all cores and returns what came of them in the order of the seeds. It ends
// early when ctx does. An error is one of the system, such as a full disk.
func (s *Search) Results(ctx context.Context) iter.Seq2[*fuzz.Result, error] {
	return func(yield func(*fuzz.Result, error) bool) {
		var running sync.WaitGroup
		defer running.Wait() // afterwards the caller may remove the directory
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		workers := runtime.GOMAXPROCS(0)
		slots := make(chan chan response, 16*workers) // results come in the order of the seeds
		running.Go(func() { s.work(ctx, workers, slots) })
		for slot := range slots {
			if o := <-slot; !yield(o.result, o.err) {
				return
			}
		}
	}
}

// work gives every seed a place and a worker.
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

// checkWithTimeout is Judge of a run that may never end.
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
	case <-timeout.Done(): // it can only be left alone
		how := invariant.Violation{Name: "ends", Breach: invariant.Hangs, N: int(runTimeout.Seconds())}
		f := fuzz.Failure{Violation: how, Counterexample: r, Consumed: len(r.Lines), OriginalNodes: r.Config.Nodes}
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
