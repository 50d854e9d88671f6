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

// memberOp defines a command whose only arguments are members. Each one has its own file, such as crash.go.
type deed struct {
	kind   opcode.Code
	refuse func(*state.MemberView) errdefs.Reason  // why a member is ineligible, or ""; "all" skips it
	check  func(*cluster.Cluster, []raft.ID) error // validates the whole list; used if reject is nil
	do     func(*cluster.Cluster, []raft.ID, *event.Event)
}

var deeds = []*deed{align, campaign, crash, isolate, moveLeader, pause, poweroff, resume, spread, wipe}

// MemberCommand returns a command of the given kind whose only arguments are members. If kind is not such a command,
// the result has no Action.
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

// memberAction is the cluster action that applies a memberOp.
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
	if len(able) < len(o.Members) { // record only the affected members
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

// requireUp returns the reason why m is not running, or "" if it is.
func rests(m *state.MemberView) errdefs.Reason {
	switch {
	case m.Up:
		return ""
	case m.DownReason == state.DownRestoring:
		return errdefs.MemberRestoring
	}
	return errdefs.MemberDown
}
