package server

import (
	"math"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// Crash ends the process and leaves the machine: what was written is still there (kill -9).
func (m *Server) Crash(by uint64) {
	m.kill(state.DownCrashed, by)
	m.disk.Crash()
}

// Poweroff takes the power from the machine: the process is gone, and with it what the disk had not synced, and the db
// commits that it only pretended to keep. A commit that is running leaves a part of its pages.
func (m *Server) Poweroff(e *event.Event) {
	tear := m.tear(e)
	if m.up && m.batch {
		if err := m.store.CommitTorn(m.tornPages(tear != nil, e)); err != nil {
			e.Err = err.Error() // the file was damaged already: the next start finds that
		}
	}
	m.kill(state.DownPowerOff, e.ID)
	m.torn, m.dirty = m.disk.Poweroff(tear), true
	if m.backend == nil {
		return
	}
	if err := m.backend.Poweroff(); err != nil {
		e.Err = err.Error()
	}
}

// tearOneIn is how rare a torn write is: one power cut of so many leaves some sectors of what was not synced.
const tearOneIn = 4

// tear draws which sectors of the last unsynced write survive a power cut; nil, mostly, is none.
func (m *Server) tear(e *event.Event) func(n int) int {
	counter := (e.ID - 1) << 8
	draw := func(n int) int {
		counter++
		return int(clock.Rand(m.config.Seed, clock.ForTear, uint64(m.id), uint64(m.inc), counter) % uint64(n))
	}
	if draw(tearOneIn) != 0 {
		return nil
	}
	return draw
}

// tornPages chooses which of the n pages of a running db commit reached the platter: those that the fault says, or
// else by chance.
func (m *Server) tornPages(torn bool, e *event.Event) func(i, n int) bool {
	if f, ok := m.disk.Take(disk.Torn, mvcc.DeviceFile); ok {
		return func(i, n int) bool { return int64(i) < f.N || f.N < 0 && i < n/2 }
	}
	return func(i, _ int) bool {
		counter := math.MaxUint64 - (e.ID-1)<<8 - uint64(i)
		return torn && clock.Rand(m.config.Seed, clock.ForTear, uint64(m.id), uint64(m.inc), counter)%2 == 0
	}
}

// StopOnFatalError ends the server if its db file could not be read or written, or if it has lost its log. etcd's process ends at
// once; here the event ends first, so that the rest of it meets no server that is gone. Do calls it by itself.
func (m *Server) StopOnFatalError(e *event.Event) bool {
	switch {
	case !m.up:
		return false
	case m.lastWords != "":
		e.Err = m.lastWords
		m.kill("raft: "+m.lastWords, e.ID)
	case m.store.Err() != nil:
		m.fail("backend: ", m.store.Err(), e)
	default:
		return false
	}
	return true
}

// kill ends the process; the caller decides what happens to the disk.
func (m *Server) kill(why string, by uint64) {
	m.dirty = true
	if !m.up {
		if m.down = why; m.restoring != nil {
			m.stopRestore(why, by)
		}
		return
	}
	m.last, m.stopped = m.node.View(), m.observeStop()
	m.hangUp(by)
	m.up, m.paused, m.down = false, false, why
	m.process, m.stash = process{}, nil
}

// Close releases the server's files.
func (m *Server) Close() error {
	if m.backend == nil {
		return nil
	}
	return m.backend.Close()
}

// stop ends a member that was removed.
func (m *Server) stop(e *event.Event) bool {
	e.Err = apierr.ErrMemberRemoved.Error()
	m.kill(state.DownRemoved, e.ID)
	return true
}

// leave lets the server stop after a while: it knows that it was removed.
func (m *Server) leave(after clock.Time, by uint64) {
	if !m.leaving {
		m.leaving = true
		m.after(after, event.Task{Kind: event.MemberStop, Cause: by})
	}
}

// NotifyRemoved tells another server that it was removed (etcd answers 410 Gone). It stops as soon as it hears that.
func (m *Server) NotifyRemoved(id raft.ID, by uint64) {
	m.host.SendToPeer(id, event.Task{Kind: event.MemberStop, Cause: by})
}

// shutsOut says whether the member ignores another one, because it knows that the other was removed.
func (m *Server) shutsOut(id raft.ID) bool {
	return m.membership.IsIDRemoved(id) && m.config.On(config.RuleRemovedStaysOut)
}
