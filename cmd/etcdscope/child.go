package main

import (
	"os"
	"os/exec"
	"runtime"
	"sync"
)

// child runs one child process at a time, such as ffmpeg, and keeps it from outliving this process.
type child struct {
	mu      sync.Mutex
	process *os.Process // nil if none is running
}

// run is like c.Run.
func (p *child) run(c *exec.Cmd) error {
	runtime.LockOSThread() // Linux kills the child when the thread that started it exits
	defer runtime.UnlockOSThread()
	dieWithParent(c)
	p.mu.Lock()
	err := c.Start()
	p.process = c.Process
	p.mu.Unlock()
	if err != nil {
		return err
	}
	err = c.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.process = nil
	return err
}

// killBeforeExit kills the child, if there is one. From then on run blocks, so that it neither starts another child nor
// reports the death as an error.
func (p *child) killBeforeExit() {
	p.mu.Lock()
	if p.process != nil {
		_ = p.process.Kill() // fails only if it has already exited
	}
}
