package main

import (
	"cmp"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"sync/atomic"
	"time"

	"etcdscope/cluster/budget"
	"etcdscope/cluster/session"
	"etcdscope/cluster/tempdir"
	"etcdscope/tui"
)

// workspace manages the temporary directory for the sessions of one invocation. Sessions remove their own files; the
// workspace cleans up when the program exits without closing them.
type workspace struct {
	dir       *tempdir.Dir
	tuiActive atomic.Bool  // whether the TUI is active
	lastCheck atomic.Int64 // last memory check, in Unix nanoseconds
	progress
	crashReporter
	loop       tui.EventLoop
	child      child
	partialDir atomic.Pointer[string] // output directory being written, or nil
	removing   sync.Mutex             // delays exit until partialDir is removed
}

// sessions returns the options shared by all sessions. The first call creates the directory and removes directories
// left by killed processes.
func (w *workspace) sessions() (session.Options, error) {
	if w.dir == nil {
		tempdir.Sweep()
		dir, err := tempdir.New("")
		if err != nil {
			return session.Options{}, err
		}
		w.dir = dir
		w.cleanUpOnSignal()
	}
	return session.Options{
		Dir: w.dir.Path, CheckCancel: w.beforeEvent, Progress: w.onReplayProgress, OnCrash: w.crashReporter.saveReport,
		ClusterBytes: clusterBytes,
	}, nil
}

// files returns a sandboxed file system for a script located in scriptDir.
func (w *workspace) files(suffix string) (*session.Files, error) {
	own, err := os.MkdirTemp(w.dir.Path, "files-")
	return session.NewFiles(own, suffix), err
}

// beforeEvent is called before every simulated event.
func (w *workspace) beforeEvent() error { return cmp.Or(w.checkMemory(), w.loop.Yield()) }

// unmanagedMemory is the part of budget.Total that is set aside for the executable, and for the Go runtime's exceeding
// its soft limit.
const unmanagedMemory = 128 << 20

// checkMemory makes the garbage collector keep the process and its files within budget.Total, and returns an error if
// what is alive does not fit. Sessions charge their budgets before they allocate, so this is a second line of defense,
// against wrong estimates and against several large sessions at once. It is called before every event and scenario
// line, but measures at most once per memoryCheckInterval.
func (w *workspace) checkMemory() error {
	now := time.Now().UnixNano()
	if now-w.lastCheck.Load() < int64(memoryCheckInterval) {
		return nil
	}
	w.lastCheck.Store(now)
	room := budget.Total - unmanagedMemory - w.dir.DiskUsage()
	if os.Getenv("GOMEMLIMIT") == "" {
		// Keep a further margin while that is cheap, because a starved collector overshoots its limit.
		debug.SetMemoryLimit(max(room-unmanagedMemory, min(room, liveHeap()*5/4), unmanagedMemory))
	}
	if liveHeap() <= room {
		return nil
	}
	if runtime.GC(); liveHeap() <= room { // the first figure was that of the previous collection
		return nil
	}
	return budget.Exceeded(budget.Total)
}

// liveHeap returns the bytes that the latest garbage collection found alive.
func liveHeap() int64 {
	held := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(held)
	return int64(held[0].Value.Uint64())
}

// close removes the directory.
func (w *workspace) close() error {
	w.removing.Lock()
	defer w.removing.Unlock()
	if w.dir == nil {
		return nil
	}
	return w.dir.Remove()
}

// removePartialDir removes the output directory being written, if any. It renames the directory first, so that
// concurrent writes fail.
func (w *workspace) removePartialDir() error {
	w.removing.Lock()
	defer w.removing.Unlock()
	dir := w.partialDir.Swap(nil)
	if dir == nil {
		return nil
	}
	gone := *dir + ".gone"
	if err := os.Rename(*dir, gone); err != nil {
		return err
	}
	return os.RemoveAll(gone)
}
