package state

import "etcdscope/cluster/apierr"

// Why a member is down, when it was not an error that stopped it: MemberView.Down.
const (
	DownNotStarted = "not started" // it never ran
	DownCrashed    = "crashed"     // a command killed its process
	DownPowerOff   = "power off"   // a command cut its power
	DownRemoved    = "removed from the cluster"
	DownRestoring  = "being restored" // its data directory is being made of a snapshot file
)

// AwaitsRestart says whether a member is down until a command starts it. One that is being restored starts by itself, and
// nobody waits for one that was removed, even if it never heard of that.
func (v *View) AwaitsRestart(m *MemberView) bool {
	return !m.Up && m.DownReason != DownRestoring && !v.IsRemoved(m.ID)
}

// DownWithError says whether a member is down because of what it found on its disk.
func (m *MemberView) DownWithError() bool {
	switch m.DownReason {
	case "", DownNotStarted, DownCrashed, DownPowerOff, DownRemoved, DownRestoring, apierr.ErrMemberRemoved.Error():
		return false
	}
	return !m.Up
}

// JoinRejected says whether a member is down because it has no log, and the others did not let it in. Its disk is not to
// blame.
func (m *MemberView) JoinRejected() bool {
	return m.AlreadyBootstrapped() || m.DownReason == apierr.ErrNoClusterInfo.Error() || m.DownReason == apierr.ErrMemberCountUnequal.Error()
}

// AlreadyBootstrapped says whether a member is down because the others know it, but its disk is empty.
func (m *MemberView) AlreadyBootstrapped() bool { return apierr.IsAlreadyBootstrapped(m.DownReason) }
