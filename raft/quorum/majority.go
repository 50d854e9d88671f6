package quorum

import "slices"

// MaxIndex is the committed index of an empty set of voters, so that an empty set never limits a joint configuration.
const MaxIndex = ^uint64(0)

// Ballot is one voter's response to a vote request.
type Ballot uint8

// The possible ballots. Missing means that the voter has not responded.
const (
	Missing Ballot = iota
	Yes
	No
)

// Result is the outcome of a vote.
type Result uint8

// The possible results. Pending means that the outcome depends on the missing ballots.
const (
	Pending Result = iota
	Won
	Lost
)

// String returns "pending", "won" or "lost".
func (r Result) String() string {
	return [...]string{"pending", "won", "lost"}[r]
}

// Threshold returns the quorum size for the given number of voters, which is more than half of them. If half is set, it
// returns half of them, rounded down but at least 1, which is unsafe and only for teaching.
func Threshold(of int, half bool) int {
	if half {
		return max(1, of/2)
	}
	return of/2 + 1
}

// Majority is a set of distinct voters that decides by majority.
type Majority[ID ~uint64] []ID

// Size returns the quorum size: 2 of 3, 3 of 4, 3 of 5.
func (m Majority[ID]) Size() int { return Threshold(len(m), false) }

// Committed returns the highest index acknowledged by a majority, or MaxIndex if the set is empty.
func (m Majority[ID]) Committed(acked func(ID) uint64) uint64 { return m.committed(m.Size(), acked) }

// committed returns the highest index that need voters have acknowledged.
func (m Majority[ID]) committed(need int, acked func(ID) uint64) uint64 {
	if len(m) == 0 {
		return MaxIndex
	}
	var buf [9]uint64 // avoids a heap allocation for up to nine voters
	sorted := buf[:0]
	for _, id := range m {
		sorted = append(sorted, acked(id))
	}
	slices.Sort(sorted)
	return sorted[len(sorted)-need]
}

// Vote returns the result of the vote. An empty set always wins, so that it never blocks a joint configuration.
func (m Majority[ID]) Vote(ballot func(ID) Ballot) Result { return m.vote(m.Size(), ballot) }

func (m Majority[ID]) vote(need int, ballot func(ID) Ballot) Result {
	if len(m) == 0 {
		return Won
	}
	yes, missing := 0, 0
	for _, id := range m {
		switch ballot(id) {
		case Yes:
			yes++
		case Missing:
			missing++
		}
	}
	switch {
	case yes >= need:
		return Won
	case yes+missing < need:
		return Lost
	}
	return Pending
}
