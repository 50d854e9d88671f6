package fuzz

import (
	"context"
	"iter"
	"runtime"
	"slices"
	"sync"
	"time"

	"etcdscope/cluster/invariant"
)

// Check is a search for runs that break a promise.
type Check struct {
	First, Last uint64 // seeds
	Profile     Profile
	Nodes       int      // 0: each seed has its own number
	Off         []string // rules
	Dir         string   // for files; "": the system's
}

// hangs is how long a run may take; most take a thousandth of it.
const hangs = time.Minute

// Run is the run of a seed.
func (c *Check) Run(seed uint64) Run {
	r := Draw(seed, c.Profile, c.Nodes)
	r.Config.Off = c.Off
	return r
}

// Verdicts judges the run of each seed on all cores and returns what came of them in the order of the seeds. It ends
// early when ctx does. An error is one of the system, such as a full disk.
func (c *Check) Verdicts(ctx context.Context) iter.Seq2[*Verdict, error] {
	return func(yield func(*Verdict, error) bool) {
		var running sync.WaitGroup
		defer running.Wait() // afterwards the caller may remove the directory
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		workers := runtime.GOMAXPROCS(0)
		places := make(chan chan outcome, 16*workers) // results come in the order of the seeds
		running.Go(func() { c.work(ctx, workers, places) })
		for place := range places {
			if o := <-place; !yield(o.verdict, o.err) {
				return
			}
		}
	}
}

// work gives every seed a place and a worker.
func (c *Check) work(ctx context.Context, workers int, places chan<- chan outcome) {
	var running sync.WaitGroup
	defer running.Wait()
	defer close(places)
	free := make(chan struct{}, workers)
	for seed := c.First; ctx.Err() == nil; seed++ {
		place := make(chan outcome, 1)
		select {
		case places <- place:
		case <-ctx.Done():
			return
		}
		free <- struct{}{}
		running.Go(func() {
			place <- c.judge(c.Run(seed), "")
			<-free
		})
		if seed == c.Last {
			return
		}
	}
}

type outcome struct {
	verdict *Verdict
	err     error
}

// judge is Judge of a run that may never end.
func (c *Check) judge(r Run, want string) outcome {
	done := make(chan outcome, 1)
	go func() {
		v, err := r.judge(c.Dir, want)
		done <- outcome{v, err}
	}()
	long, cancel := context.WithTimeout(context.Background(), hangs)
	defer cancel()
	select {
	case o := <-done:
		return o
	case <-long.Done(): // it can only be left alone
		how := invariant.Violation{Name: "ends", Breach: invariant.Hangs, N: int(hangs.Seconds())}
		b := Broken{how, r, len(r.Lines), r.Config.Nodes}
		return outcome{&Verdict{Seed: r.Config.Seed, Broken: []Broken{b}}, nil}
	}
}

// Shrink returns the shortest story found that breaks the same promise as a run of the check did. When ctx ends it is
// content with what it has.
func (c *Check) Shrink(ctx context.Context, b *Broken) Broken {
	least := *b
	r := c.Run(b.Story.Config.Seed)
	r.Lines = r.Lines[:b.lines]
	r.Shrink(func(less *Run) bool {
		if ctx.Err() != nil {
			return false
		}
		o := c.judge(*less, b.Name)
		if o.err != nil {
			return false
		}
		i := slices.IndexFunc(o.verdict.Broken, func(x Broken) bool { return x.Name == b.Name })
		if i >= 0 {
			least = o.verdict.Broken[i]
		}
		return i >= 0
	})
	least.members = b.members
	return least
}
