package server

import (
	"fmt"
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/raft"
)

// initialCheck lets a member that starts again compare its keys with those of the others before it takes part (etcd
// InitialCheck). Until that is over it handles only their answers; a member that does not answer in time is left out.
func (m *Server) initialCheck(by uint64) {
	own, err := m.store.HashByRev(0)
	if err != nil {
		m.FailStart("initial corruption check: " + err.Error())
		return
	}
	m.checking, m.checks[atNow] = true, m.askHashes(own, by)
	wait := m.config.Timing.Request
	if len(m.checks[atNow].silent) == 0 {
		wait = 0
	}
	m.after(wait, event.Task{Kind: event.InitialCheck, Cause: by})
}

// defers says whether the member puts work aside, because it is paused or still compares its keys.
func (m *Server) defers(w *event.Task) bool {
	return m.paused && (w.Kind != event.Tick || w.Late) ||
		m.checking && w.Kind != event.PeerResponse && w.Kind != event.InitialCheck
}

// initialAnswer ends the comparison when all have answered.
func (m *Server) initialAnswer(e *event.Event) {
	if len(m.checks[atNow].silent) == 0 {
		m.after(0, event.Task{Kind: event.InitialCheck, Cause: e.ID})
	}
}

// initialCheckDone lets the member take part, or stop when a member with the same history has other keys.
func (m *Server) initialCheckDone(e *event.Event) bool {
	if !m.checking {
		return false // all had answered before the time was over
	}
	check := m.checks[atNow]
	alike := slices.DeleteFunc(slices.Clone(check.answers), func(p peerHash) bool {
		return p.hash.CompactRevision != check.own.CompactRevision
	})
	e.Payload = &event.Revision{Rev: check.own.Revision, Hash: uint64(check.own.Hash), N: len(alike)}
	if slices.ContainsFunc(alike, func(p peerHash) bool { return p.hash.Hash != check.own.Hash }) {
		e.Err = inconsistent(m.id)
		m.kill(e.Err, e.ID)
		return true
	}
	m.checking, m.checks[atNow] = false, nil
	m.takePart(e.ID)
	m.wake()
	return true
}

// inconsistent is etcd's error of a member whose keys are not those of the others.
func inconsistent(id raft.ID) string {
	return fmt.Sprintf("%x found data inconsistency with peers", uint64(id))
}
