package main

import (
	"os/exec"
	"syscall"
)

// dieWithParent makes the kernel kill c even if this process gets no chance to, as with SIGKILL.
func dieWithParent(c *exec.Cmd) { c.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
