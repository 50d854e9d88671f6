package server

import "slices"

// Clone returns an independent copy of the server that runs on another host. Large structures such as the store and the
// log are copy-on-write, so cloning is cheap.
//
// TestEveryFieldIsCloned fails for a field that is neither copied here nor declared safe to share.
func (s *Server) Clone(host Host) (*Server, error) {
	c := new(Server)
	*c = *s
	c.host, c.view, c.dirty = host, nil, true
	c.connect()
	if err := c.dir.unshare(); err != nil {
		return nil, err
	}
	c.deferred = slices.Clone(s.deferred)
	c.restore.unshare()
	c.transport.unshare()
	c.raft.unshare()
	c.storage.unshare()
	c.proposer.unshare()
	c.applyLoop.unshare()
	c.state.unshare()
	c.reads.unshare()
	c.snapshots.unshare()
	c.watches.unshare()
	c.leases.unshare()
	c.expirer.unshare()
	c.compactor.unshare()
	c.defrag.unshare()
	c.checker.unshare()
	return c, nil
}
