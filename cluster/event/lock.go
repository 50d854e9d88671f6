package event

import "etcdscope/cluster/api"

// LockTransition is what an event means for a lock or an election.
type LockTransition struct {
	Op       api.OpID // the lock or the election
	State    api.LockState
	Kind     TransitionKind
	Client   int
	Election bool
	Name     string // of the lock or the election
	Token    int64  // the create revision of the client's key, once there is one
	Text     string // a key, a value or an error, as Kind says
	Rule     string
}

// TransitionKind is what happened to the lock or the election of a client, which the comments below call it.
type TransitionKind uint8

// The turns.
const (
	LockBlocked            TransitionKind = iota + 1 // the client waits behind the key Text
	LockAcquired                                     // it holds the lock, or leads
	LockSessionExpired                               // its session is over before it held anything
	LockHeldAfterExpiry                              // its session is over, and it works on all the same
	LockLost                                         // it knows that it holds it no more; Text is what etcdctl says
	LockRejected                                     // it never gets it; Text is why
	LockReleasing                                    // it lets go
	LockReleased                                     // its key and its session are gone
	ElectionProclaimed                               // it stands for the value Text now
	ElectionLeaderObserved                           // it observes that the value Text leads
	ElectionLeaderGone                               // it observes that the leader is gone
	ElectionObserveEnded                             // its observation ends; Text is why
	NumTransitionKinds                               // how many there are, with none
)
