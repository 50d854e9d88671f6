package i18n

import (
	"strconv"
	"strings"

	"etcdscope/cluster/disk"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// Label is a word or two that stand in a picture.
type Label uint8

// The labels.
const (
	Leader Label = iota
	Asks
	DownLabel
	PausedLabel
	LearnerLabel
	NewLabel
	RemovedLabel
	StrangerLabel
	ClientLabel
	ToldDone
	ToldNo
	ToldNoMatch // a condition of its transaction did not hold
	GaveUp
	VoteAsked // on messages: a candidate wants a vote
	WinAsked  // a member asks whether it could win
	Yes
	No
	Got       // a member has stored what it was sent
	ILead     // a heartbeat
	StillLead // a leader asks whether it still leads
	AllData   // a snapshot
	AsksForVotes
	First
	Leads
	CanCommit
	CannotCommit
	MoreThanHalf
	NothingYet
	RevisionLabel
	NumbersAreTerms
	Deleted
	CompactedTo
	BackLabel
	Timers
	Here // the answer to a heartbeat
	WhoCanWin
	HandOver // a leader shall make another one lead
	LeadNow
	ReadAsked // a follower asks up to where it must have applied
	ReadAt
	CommitTo // up to which entry the log is committed
	InMemory // what a power cut takes
	Uncommitted
	Watches  // a client has seen no change of its key yet
	Sees     // the newest change that it has seen
	MyLock   // what a client believes
	WantLock // what it waits for
	Late     // what a client wants is deleted
	Asleep   // behind the name of a client that stands still
	Unstored // an entry whose disk is not ready
	OnlyIf   // behind a write with a condition
	NoChange // an entry that was applied in vain
	DroppedLabel
	LostLabel // dropped, though it was committed
	labels
)

var labelWords = Each("label.*", labels)

// Say is a label in a language.
func Say(l Lang, label Label) string { return labelWords[label][l] }

// Count is a label about n of so many.
func Count(l Lang, label Label, n, of int) string {
	return strings.NewReplacer("{n}", strconv.Itoa(n), "{of}", strconv.Itoa(of)).Replace(Say(l, label))
}

// TermOf names the term of an entry.
func TermOf(l Lang, t raft.Term) string {
	return Text("word.term")[l] + strconv.FormatUint(uint64(t), 10)
}

// LeadsTerm says which term a leader leads, beside its log.
func LeadsTerm(l Lang, t raft.Term) string {
	return Text("word.leads")[l] + TermOf(l, t)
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

// Full says how much of the file of a member is used, in percent of its limit.
func Full(l Lang, percent int) string {
	return locale.Format(Text("disk-label.percent")[l], "n", strconv.Itoa(percent))
}

// roles are what members are, in a word.
var roles = Each("role.*", explain.Kind(explain.NumKinds))

// HandoutRole says in a word what a member is, by its moment.
func HandoutRole(l Lang, k explain.Kind) string { return roles[k][l] }
