package api

import "etcdscope/cluster/opcode"

// Lock wants a lock.
type Lock struct {
	Key []byte // its name: the keys of all who want it begin so
	TTL int64  // how long the session lives without its client, in seconds
}

func (l *Lock) traits() Traits { return Traits{Kind: opcode.ClientLock, Key: l.Key} }

// Elect wants to lead an election.
type Elect struct {
	Key   []byte // its name
	Value []byte // what the client stands for
	TTL   int64
}

func (e *Elect) traits() Traits { return Traits{Kind: opcode.ClientElect, Key: e.Key} }

// Observe follows who leads an election.
type Observe struct{ Key []byte }

func (o *Observe) traits() Traits { return Traits{Kind: opcode.ClientObserve, Key: o.Key} }
