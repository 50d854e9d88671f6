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

// Action is a command that knows when it makes sense and what it does.
type Action interface {
	control.ClusterAction
	Check(*Cluster) error      // why it cannot be carried out; it changes nothing
	Do(*Cluster, *event.Event) // changes the world by what faults.go and its neighbours offer
}

// What orders may ask before they are carried out: a file may hold any number.

// CheckMembers refuses members that there are not.
func (c *Cluster) CheckMembers(ids []raft.ID) error {
	for _, id := range ids {
		if id == raft.None {
			return c.errNoMember(id)
		}
	}
	return c.checkIDs(ids...)
}

// Eligible refuses what cannot be done to each of some members. Who names all means those to whom it can.
func (c *Cluster) Eligible(ids []raft.ID, reject func(*state.MemberView) errdefs.Reason) (eligible []raft.ID, err error) {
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

// checkIDs refuses numbers that no member has. None may be any.
func (c *Cluster) checkIDs(ids ...raft.ID) error {
	for _, id := range ids {
		if uint64(id) > uint64(len(c.members)) {
			return c.errNoMember(id)
		}
	}
	return nil
}

// CheckLinks refuses links of members that there are not.
func (c *Cluster) CheckLinks(links transport.LinkSelector) error {
	return c.checkIDs(links.From, links.To)
}

// CheckGroups refuses members that there are not, or that are in two groups.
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

// CheckMessages refuses a message that is not on its way, and says whether it is held.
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

// CheckDuration refuses what nothing can last: it may be a day.
func CheckDuration(t clock.Time) error {
	if t < 0 || t > 24*3600*clock.Second {
		return &errdefs.CommandError{Reason: errdefs.BadDuration, Duration: t}
	}
	return nil
}

// recordChange notes what somebody does to members.
func (c *Cluster) recordChange(x fault.Change, e *event.Event) {
	c.attribute(x.Members, e)
	e.AddChange(x)
}

// attribute makes an event that of the member whom it meets, if that is one alone.
func (c *Cluster) attribute(ids []raft.ID, e *event.Event) {
	if len(ids) == 1 {
		e.Member, e.Incarnation = ids[0], c.member(ids[0]).Incarnation()
	}
}
