package scopetest

import _ "unsafe" // for go:linkname

// The synctest clock only advances while every goroutine is blocked on something inside the bubble. Each clientv3 watch
// also waits on this channel, which is created at package initialization and never closed. A nil channel is equivalent
// for a context and does not stop the clock. TestLockForHours hangs if clientv3 renames the variable.
//
//go:linkname neverDone go.etcd.io/etcd/client/v3.valCtxCh
var neverDone chan struct{}

func init() { neverDone = nil }
