package event

import "etcdscope/cluster/api"

// LockTransition describes how an event changed a client's state in a lock or an election.
type LockTransition struct {
	Op       api.OpID // ID of the lock or election operation
	State    api.LockState
	Kind     TransitionKind
	Client   int
	Election bool
	Name     string // name of the lock or election
	Token    int64  // create revision of the client's key, or 0
	Text     string // key, value or error, depending on Kind
	Rule     string
}

// TransitionKind is the kind of a LockTransition.
type TransitionKind uint8

// The kinds of transitions. Their names are catalog keys in package i18n.
const (
	LockBlocked            TransitionKind = iota + 1 // the client waits for the key in Text to be deleted
	LockAcquired                                     // the client acquired the lock or became the leader
	LockSessionExpired                               // the session expired before the client acquired the lock
	LockHeldAfterExpiry                              // the session expired, but the client carries on as the holder
	LockLost                                         // the client learned that it lost the lock; Text is the error
	LockRejected                                     // the client failed to acquire the lock; Text is the error
	LockReleasing                                    // the client started to release the lock
	LockReleased                                     // the client's key and lease are gone
	ElectionProclaimed                               // the client published the value in Text
	ElectionLeaderObserved                           // an observer saw a leader with the value in Text
	ElectionLeaderGone                               // an observer saw the leader disappear
	ElectionObserveEnded                             // an observer stopped; Text is the reason
	NumTransitionKinds                               // one more than the highest kind
)
