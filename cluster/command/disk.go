package command

import (
	"slices"
	"strconv"

	"etcdscope/cluster"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

var diskSpec = &Spec{
	Name: "disk", Usage: "disk FAULT " + memberList + " [FILE] [N]", Example: "disk fsync-error n1 wal",
	parse: parseDisk, slots: []slot{aDiskVerb, aMemberOf, aDiskFile},
}

// Disk injects a disk fault on members, or repairs their disks.
type Disk struct {
	Members []raft.ID
	Disk    fault.DiskSpec
}

func parseDisk(p *lineParser) *Call {
	if p.accept(diskSlow) {
		p.spec = find(p.table, "slow-disk") // the canonical form of "disk slow"
		return parseSlowDisk(p)
	}
	w := p.take()
	if !slices.Contains(diskVerbNames(), w.Text) {
		p.unknown(w, errdefs.Fault, diskVerbNames())
	}
	o := &Disk{}
	for _, v := range diskVerbs {
		if v.name == w.Text {
			o.Disk.Verb = v.verb
		}
	}
	o.Members = p.firstMembers()
	o.Disk.File = p.diskFile()
	p.diskNumbers(&o.Disk)
	return actionCall(opcode.Disk, o)
}

// diskNumbers parses the fault-specific arguments that follow the file name.
func (p *lineParser) diskNumbers(d *fault.DiskSpec) {
	switch d.Verb {
	case fault.DiskFill:
		if p.more() {
			d.N = p.number(0, maxOffset)
		}
	case fault.DiskTear:
		if d.N = -1; p.more() {
			d.N = p.number(0, maxOffset)
		}
	case fault.DiskFsyncError:
		d.Persisted = p.accept("kept")
	case fault.DiskMisdirect, fault.DiskFlip:
		if d.File == "" {
			p.invalid(p.peek(), "disk "+diskVerbName(d.Verb)+" n1 wal 100")
		}
		d.N = p.number(0, maxOffset)
		if d.Verb == fault.DiskFlip && p.more() {
			d.Bit = uint8(p.number(0, 7))
		}
	}
}

// Args implements control.ClusterAction.
func (o *Disk) Args() []string {
	d := &o.Disk
	words := append([]string{diskVerbName(d.Verb)}, memberWords(o.Members)...)
	if d.File != "" {
		words = append(words, d.File)
	}
	switch {
	case d.Verb == fault.DiskFlip && d.Bit != 0:
		return append(words, strconv.FormatInt(d.N, 10), strconv.Itoa(int(d.Bit)))
	case d.Verb == fault.DiskMisdirect, d.Verb == fault.DiskFlip, d.Verb == fault.DiskFill && d.N > 0,
		d.Verb == fault.DiskTear && d.N >= 0:
		return append(words, strconv.FormatInt(d.N, 10))
	case d.Persisted:
		return append(words, "kept")
	}
	return words
}

// Check implements cluster.Action.
func (o *Disk) Check(w *cluster.Cluster) error {
	d := &o.Disk
	if err := w.CheckDisks(o.Members, d); err != nil {
		return err
	}
	switch {
	case d.Verb > fault.DiskRepair || d.Verb == 0:
		return &errdefs.CommandError{Reason: errdefs.DiskFaultRequired}
	case d.N < 0 && (d.Verb != fault.DiskTear || d.N < -1), d.Bit > 7:
		return &errdefs.CommandError{Reason: errdefs.BadOffset}
	}
	return nil
}

// Do implements cluster.Action.
func (o *Disk) Do(w *cluster.Cluster, e *event.Event) { w.InjectDiskFault(o.Members, o.Disk, e) }

// Resize implements Resizable.
func (o *Disk) Resize(had, have int) control.ClusterAction {
	return &Disk{resizeMembers(o.Members, had, have), o.Disk}
}
