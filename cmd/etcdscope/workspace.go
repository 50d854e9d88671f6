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

// workspace manages the temporary directory for the sessions of one invocation. Sessions remove their own files; the
// workspace cleans up when the program exits without closing them.
type workspace struct {
	dir       *tempdir.Dir
	tuiActive atomic.Bool  // whether the TUI is active
	lastCheck atomic.Int64 // last memory check, in Unix nanoseconds
	progress
	crashReporter
	loop       tui.EventLoop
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
	}, nil
}

// files returns a sandboxed file system for a script located in scriptDir.
func (w *workspace) files(suffix string) (*session.Files, error) {
	own, err := os.MkdirTemp(w.dir.Path, "files-")
	return session.NewFiles(own, suffix), err
}

// memoryLimit is the maximum in bytes of the live heap plus the workspace files, which may also be in memory. It keeps
// an untrusted file from exhausting the machine.
const memoryLimit = 1 << 30

var errMemory = &errdefs.CommandError{Reason: errdefs.OutOfMemory, N: memoryLimit >> 20}

// beforeEvent is called before every simulated event.
func (w *workspace) beforeEvent() error { return cmp.Or(w.checkMemory(), w.loop.Yield()) }

// checkMemory returns errMemory if memoryLimit is exceeded. It is called before every event and scenario line, but
// measures at most once per memoryCheckInterval.
func (w *workspace) checkMemory() error {
	now := time.Now().UnixNano()
	if now-w.lastCheck.Load() < int64(memoryCheckInterval) {
		return nil
	}
	w.lastCheck.Store(now)
	held := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	if metrics.Read(held); int64(held[0].Value.Uint64())+w.dir.DiskUsage() > memoryLimit {
		return errMemory
	}
	return nil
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
