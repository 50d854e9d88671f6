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

// memberOp defines a command whose only arguments are members. Each such command has its own file, such as crash.go.
type memberOp struct {
	kind   opcode.Code
	reject func(*state.MemberView) errdefs.Reason  // why the command cannot act on a member, or ""
	check  func(*cluster.Cluster, []raft.ID) error // validates the whole list; used if reject is nil
	do     func(*cluster.Cluster, []raft.ID, *event.Event)
}

var memberOps = []*memberOp{align, campaign, crash, isolate, moveLeader, pause, poweroff, resume, spread, stop, wipe}

// MemberCommand returns a command of the given kind whose only arguments are members. If kind is not such a command,
// the result has no Action.
func MemberCommand(kind opcode.Code, ids ...raft.ID) control.Command {
	if kind == opcode.Restart {
		return control.Command{Kind: kind, Action: &Restart{Members: ids}}
	}
	i := slices.IndexFunc(memberOps, func(d *memberOp) bool { return d.kind == kind })
	if i < 0 {
		return control.Command{Kind: kind}
	}
	return control.Command{Kind: kind, Action: &memberAction{ids, memberOps[i]}}
}

// memberAction is the cluster action that applies a memberOp.
type memberAction struct {
	Members []raft.ID
	op      *memberOp
}

func (o *memberAction) Args() []string { return memberWords(o.Members) }

func (o *memberAction) Check(w *cluster.Cluster) error {
	_, err := o.eligible(w)
	return err
}

func (o *memberAction) Do(w *cluster.Cluster, e *event.Event) {
	eligible, _ := o.eligible(w)
	if len(eligible) < len(o.Members) { // record only the affected members
		e.Command().Action = &memberAction{eligible, o.op}
	}
	o.op.do(w, eligible, e)
}

func (o *memberAction) eligible(w *cluster.Cluster) ([]raft.ID, error) {
	if o.op.reject == nil {
		return o.Members, o.op.check(w, o.Members)
	}
	return w.Eligible(o.Members, o.op.reject)
}

func (o *memberAction) Resize(had, have int) control.ClusterAction {
	return &memberAction{resizeMembers(o.Members, had, have), o.op}
}

// requireUp returns the reason why m is not running, or "" if it is.
func requireUp(m *state.MemberView) errdefs.Reason {
	switch {
	case m.Up:
		return ""
	case m.DownReason == state.DownRestoring:
		return errdefs.MemberRestoring
	}
	return errdefs.MemberDown
}
