package cluster

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// Action is a control.ClusterAction that a Cluster can validate and execute.
type Action interface {
	control.ClusterAction
	Check(*Cluster) error      // returns the reason why the action cannot be executed, or nil
	Do(*Cluster, *event.Event) // executes the action and records its changes in the event
}

// The Check methods in this file help implementations of Action to validate their arguments. Commands may come from
// untrusted files, so no argument can be assumed to be in range.

// CheckMembers returns an error unless every ID is that of an existing member.
func (c *Cluster) CheckMembers(ids []raft.ID) error {
	for _, id := range ids {
		if id == raft.None {
			return c.errNoMember(id)
		}
	}
	return c.checkIDs(ids...)
}

// Eligible returns the members of ids that a command can act on: those for which reject returns an empty reason. A
// rejected member also causes an error, except that a command for the whole cluster skips rejected members as long as
// one member is eligible.
func (c *Cluster) Eligible(
	ids []raft.ID, reject func(*state.MemberView) errdefs.Reason,
) (eligible []raft.ID, err error) {
	if len(ids) == 0 {
		return nil, &errdefs.CommandError{Reason: errdefs.MemberRequired}
	}
	if err := c.CheckMembers(ids); err != nil {
		return nil, err
	}
	for _, id := range ids {
		if why := reject(c.member(id).View()); why == "" {
			eligible = append(eligible, id)
		} else if err == nil {
			err = &errdefs.CommandError{Reason: why, Member: id}
		}
	}
	if len(eligible) > 0 && len(ids) == len(c.members) {
		err = nil
	}
	return eligible, err
}

// checkIDs is like CheckMembers but accepts raft.None, which stands for any member.
func (c *Cluster) checkIDs(ids ...raft.ID) error {
	for _, id := range ids {
		if uint64(id) > uint64(len(c.members)) {
			return c.errNoMember(id)
		}
	}
	return nil
}

// CheckLinks returns an error if links names a member that does not exist.
func (c *Cluster) CheckLinks(links transport.LinkSelector) error {
	return c.checkIDs(links.From, links.To)
}

// CheckGroups returns an error if a member does not exist or appears more than once.
func (c *Cluster) CheckGroups(groups [][]raft.ID) error {
	if err := c.checkIDs(slices.Concat(groups...)...); err != nil {
		return err
	}
	seen := make([]bool, len(c.members)+1)
	for _, id := range slices.Concat(groups...) {
		if id == raft.None {
			return &errdefs.CommandError{Reason: errdefs.EmptyGroup}
		}
		if seen[id] {
			return &errdefs.CommandError{Reason: errdefs.Duplicate, Member: id}
		}
		seen[id] = true
	}
	return nil
}

// CheckMessages returns an error if sel names a message that is not in flight or a member that does not exist. If sel
// names one message, it also reports whether that message is held.
func (c *Cluster) CheckMessages(sel transport.MessageSelector) (held bool, err error) {
	if sel.MsgID == 0 {
		return false, c.CheckLinks(sel.LinkSelector)
	}
	flights, _ := c.inFlight()
	i := slices.IndexFunc(flights, func(f transport.InFlight) bool { return f.ID == sel.MsgID })
	if i < 0 {
		return false, &errdefs.CommandError{Reason: errdefs.MessageGone, N: int64(sel.MsgID)}
	}
	return flights[i].Held, nil
}

// CheckDuration returns an error unless t is between 0 and 24 hours.
func CheckDuration(t clock.Time) error {
	if t < 0 || t > 24*3600*clock.Second {
		return &errdefs.CommandError{Reason: errdefs.BadDuration, Duration: t}
	}
	return nil
}

// recordChange adds a change that affects members to e.
func (c *Cluster) recordChange(x fault.Change, e *event.Event) {
	c.attribute(x.Members, e)
	e.AddChange(x)
}

// attribute sets e's member to the member that the command affected, if the command affected exactly one.
func (c *Cluster) attribute(ids []raft.ID, e *event.Event) {
	if len(ids) == 1 {
		e.Member, e.Incarnation = ids[0], c.member(ids[0]).Incarnation()
	}
}
