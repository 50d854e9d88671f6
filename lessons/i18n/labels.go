package i18n

import (
	"strconv"

	"etcdscope/cluster/disk"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// TermOf names the term of an entry.
func TermOf(l Lang, t raft.Term) string {
	return Text("word.term")[l] + strconv.FormatUint(uint64(t), 10)
}

// diskLabels are for the faults of a disk that last until a command mends it.
var diskLabels = map[disk.FaultKind]String{
	disk.Slow: Text("disk-label.slow"), disk.Full: Text("disk-label.full"), disk.LostSync: Text("disk-label.lies"),
}

// DiskLabel says in two words what is wrong with a member's disk; empty where nothing is.
func DiskLabel(l Lang, m *state.MemberView) string {
	for i := range m.Disk.Faults {
		if label := diskLabels[m.Disk.Faults[i].Kind][l]; label != "" {
			return label
		}
	}
	return ""
}

// roles are what members are, in a word.
var roles = Each("role.*", explain.Kind(explain.NumKinds))

// HandoutRole says in a word what a member is, by its moment.
func HandoutRole(l Lang, k explain.Kind) string { return roles[k][l] }
