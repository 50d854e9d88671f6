package main

import (
	"cmp"
	"os"
	"runtime/metrics"
	"sync"
	"sync/atomic"
	"time"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/cluster/tempdir"
	"etcdscope/tui"
)

// workspace is the private directory in which the sessions of one invocation keep their files. Sessions clean up behind
// themselves; the workspace is for the ways to end on which none of them gets to run.
type workspace struct {
	dir     *tempdir.Dir
	drawing atomic.Bool  // the screen is up
	looked  atomic.Int64 // when the memory was last measured
	progress
	crashes
	owner tui.EventLoop          // of the screen
	half  atomic.Pointer[string] // a folder that is being filled, or nil
	drops sync.Mutex             // held while that is removed: the program does not end before
}

// sessions are the options for every session of this invocation; the first call makes the directory, and removes those
// of programs that were killed.
func (w *workspace) sessions() (session.Options, error) {
	if w.dir == nil {
		tempdir.Sweep()
		dir, err := tempdir.New("")
		if err != nil {
			return session.Options{}, err
		}
		w.dir = dir
		w.abandon()
	}
	return session.Options{Dir: w.dir.Path, Stop: w.turn, Progress: w.opening, Crashed: w.crashes.keep}, nil
}

// files are those of a script that lies in a directory.
func (w *workspace) files(beside string) (*session.Files, error) {
	own, err := os.MkdirTemp(w.dir.Path, "files-")
	return session.NewFiles(own, beside), err
}

// mostMemory is what one invocation may hold, with the files in its workspace, which lie in memory too. More is an
// error, so that a stranger's file cannot bring the machine to a standstill.
const mostMemory = 1 << 30

var errMemory = &errdefs.CommandError{Reason: errdefs.OutOfMemory, N: mostMemory >> 20}

// turn is asked before every event.
func (w *workspace) turn() error { return cmp.Or(w.bounded(), w.owner.Yield()) }

// bounded is asked before every event and every line of a scenario.
func (w *workspace) bounded() error {
	now := time.Now().UnixNano()
	if now-w.looked.Load() < int64(lookEvery) {
		return nil
	}
	w.looked.Store(now)
	held := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	if metrics.Read(held); int64(held[0].Value.Uint64())+w.dir.DiskUsage() > mostMemory {
		return errMemory
	}
	return nil
}

// close removes the directory.
func (w *workspace) close() error {
	w.drops.Lock()
	defer w.drops.Unlock()
	if w.dir == nil {
		return nil
	}
	return w.dir.Remove()
}

// dropHalf removes the folder that is being filled, if there is one. It goes by another name first: code that still
// fills it finds it no more.
func (w *workspace) dropHalf() error {
	w.drops.Lock()
	defer w.drops.Unlock()
	half := w.half.Swap(nil)
	if half == nil {
		return nil
	}
	gone := *half + ".gone"
	if err := os.Rename(*half, gone); err != nil {
		return err
	}
	return os.RemoveAll(gone)
}
