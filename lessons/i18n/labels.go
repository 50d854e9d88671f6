package i18n

import (
	"strconv"

	"etcdscope/cluster/disk"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// TermLabel returns a label such as "term 3".
func TermLabel(l Lang, t raft.Term) string {
	return Text("word.term")[l] + strconv.FormatUint(uint64(t), 10)
}

// diskLabels covers the disk faults that last until they are repaired.
var diskLabels = map[disk.FaultKind]String{
	disk.Slow: Text("disk-label.slow"), disk.Full: Text("disk-label.full"), disk.LostSync: Text("disk-label.lies"),
}

// DiskLabel names the lasting fault of a member's disk in a few words. It returns "" if there is none.
func DiskLabel(l Lang, m *state.MemberView) string {
	for i := range m.Disk.Faults {
		if label := diskLabels[m.Disk.Faults[i].Kind][l]; label != "" {
			return label
		}
	}
	return ""
}

var roles = EnumTexts("role.*", explain.Kind(explain.NumKinds))

// HandoutRole names the role of a member, given the kind of situation that explain.MemberSituation returns for it.
func HandoutRole(l Lang, k explain.Kind) string { return roles[k][l] }
