package dump

import (
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// position is the location of a record.
type position struct {
	file   string
	offset int64
}

// replaced returns the positions of entries that a later record overwrites. The WAL has no truncation record: an entry
// implicitly replaces the one at its index and all that follow (Raft paper, figure 7).
func replaced(d wal.Disk) (map[position]bool, error) {
	type entry struct {
		index raft.Index
		at    position
	}
	var log []entry
	gone := map[position]bool{}
	err := wal.Walk(d, func(r *wal.Record) error {
		if r.Entry == nil || r.Damage != nil {
			return nil
		}
		for len(log) > 0 && log[len(log)-1].index >= r.Index {
			gone[log[len(log)-1].at] = true
			log = log[:len(log)-1]
		}
		log = append(log, entry{r.Index, position{r.File, r.Offset}})
		return nil
	})
	return gone, err
}
