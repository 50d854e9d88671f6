package explain

import (
	"slices"

	"etcdscope/cluster/config"
	"etcdscope/raft"
)

// Members is a list of member IDs in insertion order. It has a fixed size, so it is comparable and does not allocate.
type Members struct {
	ids [config.MaxNodes]raft.ID
	n   int
}

// All returns the members in order; the slice is valid as long as m is.
func (m *Members) All() []raft.ID { return m.ids[:m.n] }

// Len returns the number of members.
func (m *Members) Len() int { return m.n }

// Has reports whether id is in the list.
func (m *Members) Has(id raft.ID) bool { return slices.Contains(m.ids[:m.n], id) }

// Add appends id unless it is already in the list.
func (m *Members) Add(id raft.ID) {
	if m.n < len(m.ids) && !m.Has(id) {
		m.ids[m.n] = id
		m.n++
	}
}
