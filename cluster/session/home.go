package session

import (
	"sync/atomic"

	"etcdscope/cluster/tempdir"
)

// sharedDir is the reference-counted temporary directory of a session and its clones.
type home struct {
	*tempdir.Dir
	guests atomic.Int32 // atomic because clones can run on other goroutines
}

func newHome(parent string) (*home, error) {
	d, err := tempdir.New(parent)
	if err != nil {
		return nil, err
	}
	h := &home{Dir: d}
	h.guests.Add(1)
	return h, nil
}

func (h *home) join() *home {
	h.guests.Add(1)
	return h
}

func (h *home) leave() error {
	if h.guests.Add(-1) > 0 {
		return nil
	}
	return h.Remove()
}
