package state

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// diskFaultTypes maps the faults of package disk to their descriptions.
var diskFaultTypes = [...]*fault.Type{
	disk.Slow: fault.SlowDisk, disk.Full: fault.DiskFull, disk.SyncError: fault.FsyncError,
	disk.LostSync: fault.LostFsync, disk.Torn: fault.TornWrite, disk.Misdirect: fault.MisdirectedWrite,
}

// DiskFaultType returns the description of a kind of disk fault.
func DiskFaultType(k disk.FaultKind) *fault.Type { return diskFaultTypes[k] }

// Faults returns the faults in effect: the built-in ones on members, links and clients, followed by the generic ones. A
// link has one entry per direction. Built-in faults are read from the components they affect, so a one-shot disk fault
// disappears from the list once it has fired. The list is built on each call.
func (v *View) Faults() fault.List {
	var list fault.List
	for _, m := range v.Members {
		list = m.appendFaults(list)
	}
	list = v.appendLinkFaults(list)
	for _, c := range v.Clients {
		if c.Paused {
			list = append(list, fault.Active{Type: fault.ClientPause, Client: c.ID})
		}
	}
	for i := range list {
		if origin := v.Injected.Find(&list[i]); origin != nil {
			list[i].Command, list[i].Event, list[i].At = origin.Command, origin.Event, origin.At
		}
	}
	for _, a := range v.Injected {
		if a.Type.IsGeneric() {
			list = append(list, a)
		}
	}
	return list
}

func (m *MemberView) appendFaults(list fault.List) fault.List {
	switch {
	case m.Up && m.Paused:
		list = append(list, fault.Active{Type: fault.Pause, Member: m.ID})
	case m.DownReason == DownCrashed:
		list = append(list, fault.Active{Type: fault.Crash, Member: m.ID})
	case m.Stopping || m.DownReason == DownStopped:
		list = append(list, fault.Active{Type: fault.Stop, Member: m.ID})
	case m.DownReason == DownPowerOff:
		list = append(list, fault.Active{Type: fault.PowerOff, Member: m.ID})
	}
	if m.Clock.Rate != clock.NominalRate {
		list = append(list, fault.Active{Type: fault.ClockRate, Member: m.ID, Arg: m.Clock.Rate})
	}
	for _, f := range m.Disk.Faults {
		a := fault.Active{Type: diskFaultTypes[f.Kind], Member: m.ID, File: f.File}
		if a.Type.Unit != fault.NoArg {
			a.Arg = f.N
		}
		list = append(list, a)
	}
	return list
}

func (v *View) appendLinkFaults(list fault.List) fault.List {
	if v.Links == nil || v.Links.Healthy() {
		return list
	}
	last := raft.ID(v.Links.Size())
	for from := raft.ID(1); from <= last; from++ {
		for to := raft.ID(1); to <= last; to++ {
			add := func(active bool, t *fault.Type, arg int64) {
				if active {
					list = append(list, fault.Active{Type: t, Member: from, Peer: to, Arg: arg})
				}
			}
			l := v.Links.At(from, to)
			add(l.Cut, fault.Cut, 0)
			add(l.Delay > 0, fault.Delay, int64(l.Delay))
			add(l.Loss > 0, fault.Loss, int64(l.Loss))
			add(l.Hold, fault.Hold, 0)
		}
	}
	return list
}
