package fault

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// Active is a fault that is in effect on one member, link or client.
type Active struct {
	Type   *Type
	Member raft.ID // affected member, or the sending end of a link
	Peer   raft.ID // receiving end of a link
	Client int     // affected client
	File   string  // file or class of files of a disk fault, such as "wal"; empty for the whole disk
	Arg    int64   // argument, in Type.Unit

	Command string     // command line that injected the fault
	Event   uint64     // ID of the event that injected the fault
	At      clock.Time // time at which the fault was injected
}

// ArgText returns the argument as it is written in a command, such as "200ms", or "" if the fault has none.
func (a *Active) ArgText() string { return a.Type.Unit.Format(a.Arg) }

// Label returns the fault's name, argument and file, such as "slow-disk 200ms wal". It omits the target. The file name
// is user input, so escape the label before printing it.
func (a *Active) Label() string {
	return strings.Join(strings.Fields(a.Type.Name+" "+a.ArgText()+" "+a.File), " ")
}

// List is a list of active faults. Views and clones share lists, so they are never modified in place.
type List []Active

// Find returns the element of l with the same type, target and file as a, or nil.
func (l List) Find(a *Active) *Active {
	for i := range l {
		b := &l[i]
		if a.Type == b.Type && a.Member == b.Member && a.Peer == b.Peer && a.Client == b.Client && a.File == b.File {
			return b
		}
	}
	return nil
}

// Arg returns the argument of the fault of type t on a member, or on the link from member to peer. It returns 0 if
// there is no such fault. For a fault on a member, peer is raft.None.
func (l List) Arg(t *Type, member, peer raft.ID) int64 {
	if a := l.Find(&Active{Type: t, Member: member, Peer: peer}); a != nil {
		return a.Arg
	}
	return 0
}

// Without returns a copy of l without the faults that match.
func (l List) Without(match func(Active) bool) List { return slices.DeleteFunc(slices.Clone(l), match) }
