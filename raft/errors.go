package raft

import "errors"

// ErrProposalDropped is returned if no leader is known or the leader rejects a proposal, as in etcd.
var ErrProposalDropped = errors.New("raft proposal dropped")
