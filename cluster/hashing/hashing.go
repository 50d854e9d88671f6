// Package hashing provides the 64-bit hash that is used to verify that two runs are identical. The hashes are recorded
// in saved sessions, so any change to this package requires a new session.EngineVersion.
package hashing

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Hasher is the state of a running 64-bit hash. The result is the same on every platform. It is not cryptographic.
type Hasher uint64

// Uint adds x to the hash.
func (h *Hasher) Uint(x uint64) {
	v := (uint64(*h) ^ x) * 0x9e3779b97f4a7c15
	*h = Hasher(v ^ v>>29)
}

// Bool adds b to the hash.
func (h *Hasher) Bool(b bool) {
	if b {
		h.Uint(1)
	} else {
		h.Uint(2)
	}
}

// Text adds the length and bytes of s to the hash.
func (h *Hasher) Text(s string) {
	h.Uint(uint64(len(s)))
	for len(s) >= 8 {
		h.Uint(uint64(s[0]) | uint64(s[1])<<8 | uint64(s[2])<<16 | uint64(s[3])<<24 |
			uint64(s[4])<<32 | uint64(s[5])<<40 | uint64(s[6])<<48 | uint64(s[7])<<56)
		s = s[8:]
	}
	for i := range len(s) {
		h.Uint(uint64(s[i]))
	}
}

// Message adds a message and its entries to the hash.
func (h *Hasher) Message(m *transport.Message) {
	h.Uint(m.ID)
	h.Uint(uint64(m.Type) | uint64(m.From)<<8 | uint64(m.To)<<16 | uint64(m.SenderIncarnation)<<24)
	h.Uint(uint64(m.Term) ^ uint64(m.LogTerm)<<32)
	h.Uint(uint64(m.Index) ^ uint64(m.Commit)<<32)
	h.Uint(m.Context)
	h.Bool(m.Reject)
	h.Uint(uint64(m.RejectHint))
	if m.Snapshot != nil {
		h.Uint(uint64(m.Snapshot.Meta.Index) ^ uint64(m.Snapshot.Meta.Term)<<32)
		h.Uint(uint64(m.Size))
	}
	for i := range m.Entries {
		h.entry(&m.Entries[i])
	}
}

func (h *Hasher) entry(e *raft.Entry) {
	h.Uint(uint64(e.Index) ^ uint64(e.Term)<<40 ^ uint64(e.Type)<<60)
	h.Text(string(e.Data))
}

// Raft adds a member's Raft state and log to the hash.
func (h *Hasher) Raft(v raft.View) {
	h.Uint(uint64(v.Role) | uint64(v.Term)<<8 | uint64(v.Vote)<<40 | uint64(v.Lead)<<48)
	h.Uint(uint64(v.Commit) | uint64(v.Applied)<<32)
	h.Uint(uint64(v.First) | uint64(v.Last)<<32)
	h.Uint(uint64(v.DurableIndex))
	h.Uint(uint64(v.Elapsed) | uint64(v.Timeout)<<20 | uint64(v.HeartbeatElapsed)<<40)
	for i := v.First; i <= v.Last; i++ {
		if e, ok := v.Entry(i); ok {
			h.entry(&e)
		}
	}
	if v.Role != raft.Leader { // a leader's votes no longer affect its behavior
		for _, x := range v.Votes {
			h.Uint(uint64(x.ID))
			h.Bool(x.Granted)
		}
	}
	for _, list := range [][]raft.ID{v.Conf.Voters, v.Conf.Learners, v.Conf.VotersOutgoing} {
		h.Uint(uint64(len(list)))
		for _, id := range list {
			h.Uint(uint64(id))
		}
	}
	for _, p := range v.Progress {
		h.Uint(uint64(p.ID) | uint64(p.State)<<8 | uint64(p.Inflight)<<16)
		h.Uint(uint64(p.Match) | uint64(p.Next)<<32)
		h.Bool(p.Active)
	}
}

// Op adds a client operation to the hash.
func (h *Hasher) Op(o *api.Op) {
	h.Uint(uint64(o.ID) | uint64(o.Kind())<<32 | uint64(o.State)<<40 | uint64(o.Via)<<48)
	h.Uint(uint64(o.CallTime))
	h.Uint(uint64(o.ReturnTime))
	h.Uint(uint64(o.Rev))
	h.Uint(uint64(o.Count) ^ uint64(len(o.Received))<<32)
	h.Uint(uint64(len(o.Members)))
	h.Bool(o.Slow)
	if o.Caller.User != "" {
		h.Bool(o.Login)
		h.Text(o.Token)
	}
	for i := range o.KVs {
		h.Text(string(o.KVs[i].Value))
	}
	if o.Contender != nil {
		h.contender(o.Contender)
	}
}

func (h *Hasher) contender(l *api.Contender) {
	h.Uint(uint64(l.State))
	h.Uint(uint64(l.Token))
	h.Text(l.Key)
	h.Text(l.Predecessor)
	h.Text(l.Value)
	h.Bool(l.SessionExpired)
}
