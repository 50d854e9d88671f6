package i18n

import (
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
)

// Fault returns a phrase that describes an active fault and its target, such as "each fsync on n1 takes 200ms".
func Fault(l Lang, a *fault.Active) string {
	who := Member(a.Member)
	if a.Type.Target == fault.OnClient {
		who = Client(l, a.Client)
	}
	return Text("fault."+a.Type.Name).In(l, "who", who, "peer", Member(a.Peer), "arg", a.ArgText())
}

// injectedFault describes the generic fault that e injected on one member or link. It returns "" for any other event,
// including one with several targets; such events are described by their command line alone.
func injectedFault(l Lang, e *event.Event) string {
	if len(e.Changes) == 0 || e.Changes[0].Kind != fault.Injected {
		return ""
	}
	switch c := &e.Changes[0]; {
	case len(c.Members) == 1:
		return Fault(l, &fault.Active{Type: c.Type, Member: c.Members[0], Arg: c.Arg})
	case c.OneWay && c.From != 0 && c.To != 0:
		return Fault(l, &fault.Active{Type: c.Type, Member: c.From, Peer: c.To, Arg: c.Arg})
	}
	return ""
}

var offers = Texts("offer.*")

// Offer returns the name of a fault in the fault menu.
func Offer(l Lang, o fault.Offer) string { return offers[o.Name][l] }
