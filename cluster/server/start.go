package server

import (
	"fmt"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/membership"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/watch"
)

// Start starts the server, from an empty data directory if it has never run. If it does not come up, Down says why. by
// is the event that asks for it.
func (m *Server) Start(by uint64) {
	m.torn, m.dirty = false, true
	if m.backend == nil {
		if m.NeedsRestore() {
			m.beginRestore(by)
			return
		}
		if err := m.format(); err != nil {
			m.FailStart(err.Error())
			return
		}
	}
	m.boot(by)
}

// Wiped says whether the server has run, but its disk has no log any more.
func (m *Server) Wiped() bool { return m.ran && !wal.Exist(m.disk) }

// AbortStart ends the server's process before it has done anything.
func (m *Server) AbortStart(why string) {
	m.inc++
	m.FailStart(why)
}

// RepairedWAL says whether the server runs on a log whose end was half written when it started.
func (m *Server) RepairedWAL() bool { return m.up && m.cutTail }

// boot boots the member from its disk, as etcd does: WAL, then backend, then Raft from where the store is.
// A disk that cannot be trusted leaves the member down with the reason.
func (m *Server) boot(by uint64) {
	m.inc++
	m.up, m.paused, m.down = true, false, ""
	m.process = process{began: m.host.Now()}
	again := m.ran && wal.Exist(m.disk)
	if !wal.Exist(m.disk) {
		if m.NeedsRestore() {
			m.FailStart(unfinished(m.id, "there is no WAL"))
			return
		}
		if err := m.formatAgain(); err != nil {
			m.FailStart(err.Error())
			return
		}
	}
	log, found, err := m.openLog()
	if err != nil {
		m.FailStart("WAL: " + err.Error())
		return
	}
	m.cutTail = found.Repaired != nil
	if found.Metadata != m.metadata() {
		m.FailStart(
			fmt.Sprintf("WAL: it is that of member %x in cluster %x", found.Metadata.NodeID, found.Metadata.ClusterID),
		)
		return
	}
	if err := m.recoverStore(found.Snapshot.Index); err != nil {
		m.FailStart("backend: " + err.Error())
		return
	}
	if m.membership.IsIDRemoved(m.id) {
		m.FailStart(apierr.ErrMemberRemoved.Error())
		return
	}
	if found.Snapshot.Index == 0 {
		found.Snapshot.Conf = m.firstConf()
	}
	forced := m.forced && again
	if m.forced = false; forced {
		if err := m.forceNew(log, &found); err != nil {
			m.FailStart(err.Error())
			return
		}
	}
	conf, err := m.storedConf()
	if err != nil {
		m.FailStart("backend: " + err.Error())
		return
	}
	m.applied = max(m.startsAt(&found), found.Snapshot.Index)
	m.saved, m.offered = found.Snapshot.Index, found.Snapshot.Index
	m.entrance.again = again
	node, err := m.newNode(raft.Persisted{
		HardState: found.HardState,
		Snapshot:  found.Snapshot,
		Entries:   found.Entries,
		Applied:   m.applied,
		Conf:      conf,
	})
	if err != nil {
		m.FailStart(m.unfitLog(log, err))
		return
	}
	m.node, m.wal, m.ran, m.byLease = node, log, true, m.config.Flags.ReadOnly() == raft.ReadOnlyLease
	m.stopped, m.recovery = nil, m.observeRecovery(&found, again)
	m.hub = watch.New(m.store, watch.Config{Rules: m.config.RuleSet().Watch})
	if again && m.config.Flags.InitialCorruptCheck {
		m.initialCheck(by)
		return
	}
	m.takePart(by)
}

// storedConf returns the configuration that the database holds.
func (m *Server) storedConf() (*raft.ConfState, error) {
	conf, err := membership.LoadConfState(m.store)
	if err == nil {
		err = membership.ValidateConfState(conf)
	}
	return conf, err
}

// newNode starts Raft on what the disk has. Switched-off rules excuse an impossible log only if the member has run
// before: else the cause is a restore that did not end.
func (m *Server) newNode(found raft.Persisted) (*raft.Node, error) {
	if m.NeedsRestore() {
		if err := found.Validate(); err != nil {
			return nil, err
		}
	}
	return raft.New(m.raftConfig(), found)
}

// unfitLog says why Raft does not begin with what the log holds.
func (m *Server) unfitLog(log *wal.WAL, err error) string {
	file, _ := log.Tail()
	why := fmt.Sprintf("raft: %s: %v", file, err)
	if m.NeedsRestore() {
		return unfinished(m.id, why)
	}
	return why
}

// takePart starts the member's clock and all that is done from time to time.
func (m *Server) takePart(by uint64) {
	m.scheduleTick()
	m.wantPurge(0)
	m.beginUpkeep(by)
}

// recoverStore opens the database. One that is older than the snapshot in the WAL was to be replaced when the member
// died: the received one takes its place now, or entries would be missing for ever (etcd recoverSnapshotBackend).
func (m *Server) recoverStore(snapshot raft.Index) error {
	if err := m.openStore(); err != nil || raft.Index(m.store.ConsistentIndex()) >= snapshot {
		return err
	}
	if !m.config.On(config.RuleDatabaseCovers) {
		return nil
	}
	return m.takeDB(snapshot)
}

// FailStart leaves the server down, for the reason that Down tells.
func (m *Server) FailStart(why string) {
	m.up, m.torn, m.down, m.process, m.dirty = false, false, why, process{}, true
}

// maxSizePerMsg is how many bytes of entries etcd puts into one append message.
const maxSizePerMsg = 1 << 20

func (m *Server) raftConfig() raft.Config {
	t := m.config.Timing
	seed := m.config.Seed
	return raft.Config{
		ID: m.id, ElectionTick: t.ElectionMin, HeartbeatTick: t.Heartbeat,
		Timeout: func(id raft.ID, term raft.Term) int {
			draw := clock.Rand(seed, clock.ForElection, uint64(id), uint64(term), 0)
			return int(clock.InRange(draw, int64(t.ElectionMin), int64(t.ElectionMax)))
		},
		PreVote: true, CheckQuorum: true, ReadOnly: m.config.Flags.ReadOnly(), MaxSizePerMsg: maxSizePerMsg,
		Rules: m.config.RuleSet().Raft,
	}
}
