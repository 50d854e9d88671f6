package event

import "etcdscope/cluster/hashing"

// ChainHash returns the hash of a history that consists of the events hashed in before, followed by e. It covers no
// message text, so that rewording a message does not invalidate saved sessions.
func (e *Event) ChainHash(before uint64) uint64 {
	h, n := hashing.Hasher(before), e.Numbers()
	h.Uint(e.ID)
	h.Uint(uint64(e.At))
	h.Uint(uint64(e.Kind) | uint64(e.Member)<<16 | uint64(e.Incarnation)<<32)
	h.Uint(e.Causes[0])
	h.Uint(e.Causes[1])
	h.Uint(uint64(e.Op) ^ uint64(n.Snapshot)<<32 ^ uint64(n.Peer)<<56)
	h.Uint(uint64(n.Term) ^ uint64(n.Index)<<20 ^ uint64(n.Rev)<<40 ^ uint64(n.N)<<56)
	for i := range e.Trace {
		f := &e.Trace[i]
		h.Uint(uint64(f.Kind) | uint64(f.Peer)<<8 | uint64(f.Term)<<16)
		h.Uint(uint64(f.Index) ^ f.Aux<<32 ^ uint64(f.N)<<56)
	}
	for _, m := range e.Sent {
		h.Message(m)
	}
	if e.Msg != nil {
		h.Uint(e.Msg.ID)
	}
	if c := e.Command(); c != nil {
		h.Uint(uint64(c.Kind))
	}
	h.Bool(e.DiskFailed)
	h.Bool(e.Err != "")
	h.Uint(uint64(e.Note.Code) | uint64(e.Note.Member)<<8 | uint64(e.Note.N)<<16)
	h.Uint(n.Hash)
	if n.Auth != 0 {
		h.Uint(n.Auth)
	}
	for _, id := range e.Leases {
		h.Uint(uint64(id))
	}
	if e.Lock != nil {
		h.Uint(uint64(e.Lock.Op)<<8 | uint64(e.Lock.State))
	}
	return uint64(h)
}
