//go:build !js

package session

import "syscall"

// openNonblock keeps open from blocking on a pipe.
const openNonblock = syscall.O_NONBLOCK
