package event

import "strings"

// Why a member is down, when it was not an error that stopped it: MemberView.Down.
const (
	DownNotStarted = "not started" // it never ran
	DownCrashed    = "crashed"     // a command killed its process
	DownPower      = "power off"   // a command cut its power
	DownRemoved    = "removed from the cluster"
	DownRestoring  = "being restored" // its data directory is being made of a snapshot file
)

// Waits says whether a member is down until a command starts it. One that is being restored starts by itself, and
// nobody waits for one that was removed, even if it never heard of that.
func (v *View) Waits(m *MemberView) bool {
	return !m.Up && m.Down != DownRestoring && !v.Expelled(m.ID)
}

// Refuses says whether a member is down because of what it found on its disk.
func (m *MemberView) Refuses() bool {
	switch m.Down {
	case "", DownNotStarted, DownCrashed, DownPower, DownRemoved, DownRestoring, ErrRemovedMember.Error():
		return false
	}
	return !m.Up
}

// KeptOut says whether a member is down because it has no log, and the others did not let it in. Its disk is not to
// blame.
func (m *MemberView) KeptOut() bool {
	return m.Bootstrapped() || m.Down == ErrNobodyTells.Error() || m.Down == ErrNeverAdded.Error()
}

// Bootstrapped says whether a member is down because the others know it, but its disk is empty.
func (m *MemberView) Bootstrapped() bool { return strings.HasSuffix(m.Down, endsBootstrapped) }
