package cluster

import (
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/hashing"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// SetMemberFault injects the generic fault t on the given members, or clears it if arg is 0.
func (c *Cluster) SetMemberFault(t *fault.Type, ids []raft.ID, arg int64, e *event.Event) {
	c.recordChange(fault.Change{Kind: genericKind(arg), Type: t, Arg: arg, Members: ids}, e)
	for _, id := range ids {
		c.setFault(fault.Active{Type: t, Member: id, Arg: arg})
	}
}

// SetLinkFault injects the generic fault t on the selected links, or clears it if arg is 0. Heal also clears it.
func (c *Cluster) SetLinkFault(t *fault.Type, links transport.LinkSelector, arg int64, e *event.Event) {
	e.AddChange(fault.Change{Kind: genericKind(arg), Type: t, Arg: arg, LinkSelector: links})
	for _, from := range c.members {
		for _, to := range c.members {
			if from != to && links.Covers(from.ID(), to.ID()) {
				c.setFault(fault.Active{Type: t, Member: from.ID(), Peer: to.ID(), Arg: arg})
			}
		}
	}
}

func genericKind(arg int64) fault.Kind {
	if arg == 0 {
		return fault.Cleared
	}
	return fault.Injected
}

func (c *Cluster) setFault(a fault.Active) {
	c.faults = c.faults.Without(func(b fault.Active) bool {
		return a.Type == b.Type && a.Member == b.Member && a.Peer == b.Peer
	})
	if a.Arg != 0 {
		c.faults = append(c.faults, a)
	}
}

// activeFaults lists the faults in effect. It bypasses the cached views, which are stale while a command runs.
func (c *Cluster) activeFaults() fault.List {
	v := state.View{Links: c.net.View(), Clients: c.clients.Views(), Injected: c.faults}
	for _, m := range c.members {
		v.Members = append(v.Members, m.View())
	}
	return v.Faults()
}

// recordFaults updates the list of active faults after the command event e. A fault that is not in the list before, or
// whose argument has changed, is marked as injected by e. This spares each kind of fault from recording its own origin.
func (c *Cluster) recordFaults(before fault.List, e *event.Event) {
	after := c.activeFaults()
	for i := range after {
		a := &after[i]
		if old := before.Find(a); old != nil && old.Arg == a.Arg {
			a.Command, a.Event, a.At = old.Command, old.Event, old.At
		} else {
			a.Command, a.Event, a.At = e.CommandLine(), e.ID, e.At
		}
	}
	c.faults = after
}

// hashFaults adds the generic faults to h. Built-in faults are hashed by the components that hold them.
func (c *Cluster) hashFaults(h *hashing.Hasher) {
	for i := range c.faults {
		if a := &c.faults[i]; a.Type.IsGeneric() {
			h.Uint(uint64(a.Type.Opcode) | uint64(a.Member)<<8 | uint64(a.Peer)<<16)
			h.Uint(uint64(a.Arg))
		}
	}
}
