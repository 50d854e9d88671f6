package command

import (
	"slices"

	"etcdscope/cluster"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// deed is all there is to a command that does something to members and needs no other argument. Each has a file of its
// own, such as crash.go.
type deed struct {
	kind   opcode.Code
	refuse func(*state.MemberView) errdefs.Reason  // why it cannot be done to one; who names all means the others
	check  func(*cluster.Cluster, []raft.ID) error // why it cannot be done to all of them; without refuse
	do     func(*cluster.Cluster, []raft.ID, *event.Event)
}

var deeds = []*deed{align, campaign, crash, isolate, moveLeader, pause, poweroff, resume, spread, wipe}

// ToMembers is a command that needs to know no more than its members.
func ToMembers(kind opcode.Code, ids ...raft.ID) control.Command {
	if kind == opcode.Restart {
		return control.Command{Kind: kind, Action: &Restart{Members: ids}}
	}
	i := slices.IndexFunc(deeds, func(d *deed) bool { return d.kind == kind })
	if i < 0 {
		return control.Command{Kind: kind}
	}
	return control.Command{Kind: kind, Action: &toMembers{ids, deeds[i]}}
}

// toMembers is the order to do a deed.
type toMembers struct {
	Members []raft.ID
	deed    *deed
}

func (o *toMembers) Args() []string { return memberWords(o.Members) }

func (o *toMembers) Check(w *cluster.Cluster) error {
	_, err := o.able(w)
	return err
}

func (o *toMembers) Do(w *cluster.Cluster, e *event.Event) {
	able, _ := o.able(w)
	if len(able) < len(o.Members) { // history knows whom it was done to
		e.Command().Action = &toMembers{able, o.deed}
	}
	o.deed.do(w, able, e)
}

func (o *toMembers) able(w *cluster.Cluster) ([]raft.ID, error) {
	if o.deed.refuse == nil {
		return o.Members, o.deed.check(w, o.Members)
	}
	return w.Eligible(o.Members, o.deed.refuse)
}

func (o *toMembers) Fit(had, have int) control.ClusterAction {
	return &toMembers{fitMembers(o.Members, had, have), o.deed}
}

// rests refuses what only a process can do.
func rests(m *state.MemberView) errdefs.Reason {
	switch {
	case m.Up:
		return ""
	case m.DownReason == state.DownRestoring:
		return errdefs.MemberRestoring
	}
	return errdefs.MemberDown
}
