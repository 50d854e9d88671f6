package session

import (
	"sync/atomic"

	"etcdscope/cluster/tempdir"
)

// sharedDir is the reference-counted temporary directory of a session and its clones.
type sharedDir struct {
	*tempdir.Dir
	refs atomic.Int32 // atomic because clones can run on other goroutines
}

func newSharedDir(parent string) (*sharedDir, error) {
	d, err := tempdir.New(parent)
	if err != nil {
		return nil, err
	}
	h := &sharedDir{Dir: d}
	h.refs.Add(1)
	return h, nil
}

func (h *sharedDir) acquire() *sharedDir {
	h.refs.Add(1)
	return h
}

func (h *sharedDir) release() error {
	if h.refs.Add(-1) > 0 {
		return nil
	}
	return h.Remove()
}
