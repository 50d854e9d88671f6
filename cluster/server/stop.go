package server

import (
	"cmp"
	"errors"
	"math"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
)

// tornWriteOdds is the number of power losses per torn write, on average.
const tornWriteOdds = 4

// Crash ends the process as kill -9 does. The page cache survives, so nothing that was written is lost.
func (s *Server) Crash(cause uint64) {
	s.kill(state.DownCrashed, cause)
	s.dir.disk.Crash()
}

// Poweroff simulates a power loss. The process ends, and writes that have not been synced are lost or torn. That
// includes backend commits whose fsync the disk only pretended to perform.
func (s *Server) Poweroff(e *event.Event) {
	tear := s.tearSectors(e)
	if s.up && s.lock.committing {
		if err := s.state.kv.CommitTorn(s.tearPages(tear != nil, e)); err != nil {
			e.Err = err.Error() // the backend was already corrupt, which the next start detects
		}
	}
	s.kill(state.DownPowerOff, e.ID)
	if err := s.dir.poweroff(tear); err != nil {
		e.Err = err.Error()
	}
}

// tearSectors returns a random source that picks the sectors of the last unsynced write that survive a power loss. It
// usually returns nil, which means that none survive.
func (s *Server) tearSectors(e *event.Event) func(n int) int {
	counter := (e.ID - 1) << 8
	intN := func(n int) int {
		counter++
		return int(s.tearRand(counter) % uint64(n))
	}
	if intN(tornWriteOdds) != 0 {
		return nil
	}
	return intN
}

// tearPages returns a function that reports whether page i of the n pages in an interrupted backend commit reached
// stable storage. If a disk fault has been injected for this purpose, the fault determines the pages; otherwise they
// are chosen at random.
func (s *Server) tearPages(torn bool, e *event.Event) func(i, n int) bool {
	if f, ok := s.dir.disk.TakeFault(disk.Torn, mvcc.DeviceFile); ok {
		return func(i, n int) bool { return int64(i) < f.N || f.N < 0 && i < n/2 }
	}
	return func(i, _ int) bool { return torn && s.tearRand(math.MaxUint64-(e.ID-1)<<8-uint64(i))%2 == 0 }
}

// tearRand returns a random number for simulating a partial write.
func (v *env) tearRand(counter uint64) uint64 {
	return clock.Rand(v.config.Seed^v.salt, clock.ForTornWrite, uint64(v.id), uint64(v.incarnation), counter)
}

// StopOnFatalError ends the process if the backend has failed or Raft has detected lost entries, and reports whether it
// did. etcd exits immediately in these cases; here the current event finishes first. Do calls it automatically.
func (s *Server) StopOnFatalError(e *event.Event) bool {
	switch {
	case !s.up:
		return false
	case s.raft.panicMsg != "":
		e.Err = s.raft.panicMsg
		s.kill("raft: "+e.Err, e.ID)
	case s.state.kv.Err() != nil:
		s.fatal(backendError(s.state.kv.Err()), e)
	default:
		return false
	}
	return true
}

// fatal ends the process after a storage error. The underlying error is recorded in the event. DownReason also names
// the source of the error, such as the WAL or the backend.
func (s *Server) fatal(err error, e *event.Event) {
	e.Err, e.DiskFailed = cmp.Or(errors.Unwrap(err), err).Error(), true
	s.kill(err.Error(), e.ID)
}

// kill ends the process, or a restore that is in progress. It leaves the disk's page cache alone.
func (s *Server) kill(reason string, cause uint64) {
	s.dirty = true
	if !s.up {
		s.downReason = reason
		if err := s.restore.interrupt(reason == state.DownPowerOff, cause); err != nil {
			s.downReason = err.Error()
		}
		return
	}
	s.lastRaft, s.dir.stopped = s.raft.status(), s.describeStop()
	s.resetConnections(cause)
	s.up, s.paused, s.downReason, s.deferred = false, false, reason, nil
	s.resetProcess()
}

// Close releases the server's files. The server must not be used afterwards.
func (s *Server) Close() error { return s.dir.close() }
