package quorum

import "slices"

// Joint is a joint configuration, in which both sets of voters must agree. If Outgoing is empty, Incoming alone
// decides.
type Joint[ID ~uint64] struct {
	Incoming, Outgoing Majority[ID]
	Half               bool // whether half of the voters is a quorum, which is unsafe and only for teaching
}

// need returns the quorum size of m.
func (j Joint[ID]) need(m Majority[ID]) int { return Threshold(len(m), j.Half) }

// Committed returns the highest index acknowledged by a quorum of both sets.
func (j Joint[ID]) Committed(acked func(ID) uint64) uint64 {
	return min(j.Incoming.committed(j.need(j.Incoming), acked), j.Outgoing.committed(j.need(j.Outgoing), acked))
}

// Vote returns Won if the vote is won in both sets, Lost if it is lost in either, and Pending otherwise.
func (j Joint[ID]) Vote(ballot func(ID) Ballot) Result {
	in, out := j.Incoming.vote(j.need(j.Incoming), ballot), j.Outgoing.vote(j.need(j.Outgoing), ballot)
	switch {
	case in == Lost || out == Lost:
		return Lost
	case in == Won && out == Won:
		return Won
	}
	return Pending
}

// Contains reports whether id is a voter in either set.
func (j Joint[ID]) Contains(id ID) bool {
	return slices.Contains(j.Incoming, id) || slices.Contains(j.Outgoing, id)
}

// IDs returns the sorted union of both sets.
func (j Joint[ID]) IDs() []ID {
	all := slices.Concat(j.Incoming, j.Outgoing)
	slices.Sort(all)
	return slices.Compact(all)
}
