package api

import "etcdscope/cluster/opcode"

// Lock is a request to acquire a distributed lock, like concurrency.Mutex.Lock.
type Lock struct {
	Key []byte // lock name, which is the prefix of every contender's key
	TTL int64  // TTL of the session's lease, in seconds
}

func (l *Lock) traits() Traits { return Traits{Kind: opcode.ClientLock, Key: l.Key} }

// Elect is a request to campaign in an election, like concurrency.Election.Campaign.
type Elect struct {
	Key   []byte // election name
	Value []byte // value to publish as leader
	TTL   int64
}

func (e *Elect) traits() Traits { return Traits{Kind: opcode.ClientElect, Key: e.Key} }

// Observe is a request to follow the leader of an election, like concurrency.Election.Observe.
type Observe struct{ Key []byte }

func (o *Observe) traits() Traits { return Traits{Kind: opcode.ClientObserve, Key: o.Key} }
