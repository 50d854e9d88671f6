package sequence

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

const maxMembers = config.MaxNodes

// cuts holds, for each sender, the receivers to which its link is cut, as a bit set.
type cuts [maxMembers + 1]uint16

// update records the links that a command cut or healed.
func (c *cuts) update(e *event.Event) {
	for i := range e.Changes {
		change := &e.Changes[i]
		if change.Kind == fault.Reinitialized {
			*c = cuts{}
		}
		if change.Kind != fault.Partitioned && change.Kind != fault.Healed {
			continue
		}
		for from := raft.ID(1); from <= maxMembers; from++ {
			for to := raft.ID(1); to <= maxMembers; to++ {
				switch {
				case change.Groups != nil:
					c.set(from, to, group(change.Groups, from) != group(change.Groups, to))
				case len(change.Members) > 0:
					if slices.Contains(change.Members, from) || slices.Contains(change.Members, to) {
						c.set(from, to, change.Kind == fault.Partitioned)
					}
				case change.Covers(from, to):
					c.set(from, to, change.Kind == fault.Partitioned)
				}
			}
		}
	}
}

func (c *cuts) set(from, to raft.ID, cut bool) {
	if c[from] &^= 1 << to; cut {
		c[from] |= 1 << to
	}
}

func group(groups [][]raft.ID, id raft.ID) int {
	return slices.IndexFunc(groups, func(g []raft.ID) bool { return slices.Contains(g, id) })
}

// walls returns a bit set of the gaps between adjacent lifelines that no message can cross; bit i is the gap after
// member i. A partition whose sides are interleaved has no such gap, and is visible only through its lost messages.
func (c *cuts) walls(roles event.Roles) uint16 {
	var walls uint16
	n := raft.ID(roles.Len())
	for gap := raft.ID(1); gap < n; gap++ {
		closed := true
		for left := raft.ID(1); left <= gap; left++ {
			for right := gap + 1; right <= n; right++ {
				closed = closed && c[left]>>right&1 == 1 && c[right]>>left&1 == 1
			}
		}
		if closed {
			walls |= 1 << gap
		}
	}
	return walls
}
