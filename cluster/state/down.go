package state

import "etcdscope/cluster/apierr"

// The values of MemberView.DownReason that are not error messages.
const (
	DownNotStarted = "not started" // the member has never run
	DownCrashed    = "crashed"     // killed by a command
	DownStopped    = "stopped"     // shut down by a command
	DownPowerOff   = "power off"   // powered off by a command
	DownRemoved    = "removed from the cluster"
	DownRestoring  = "being restored" // its data directory is being restored from a snapshot
)

// AwaitsRestart reports whether m is down and needs a command to start it. That excludes a member being restored, which
// starts by itself, and a removed member, even if it has not learned of its removal.
func (v *View) AwaitsRestart(m *MemberView) bool {
	return !m.Up && m.DownReason != DownRestoring && !v.IsRemoved(m.ID)
}

// DownWithError reports whether the member stopped or failed to start because of an error, such as a corrupt file.
func (m *MemberView) DownWithError() bool {
	switch m.DownReason {
	case "", DownNotStarted, DownCrashed, DownStopped, DownPowerOff, DownRemoved, DownRestoring,
		apierr.ErrMemberRemoved.Error():
		return false
	}
	return !m.Up
}

// JoinRejected reports whether the member has no log and is down because it could not join the cluster.
func (m *MemberView) JoinRejected() bool {
	return m.AlreadyBootstrapped() || m.DownReason == apierr.ErrNoClusterInfo.Error() ||
		m.DownReason == apierr.ErrMemberCountUnequal.Error()
}

// AlreadyBootstrapped reports whether the member is down because its data directory is empty although the cluster has
// seen it run.
func (m *MemberView) AlreadyBootstrapped() bool { return apierr.IsAlreadyBootstrapped(m.DownReason) }
