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
			return c.noMember(id)
		}
	}
	return c.knows(ids...)
}

// Eligible refuses what cannot be done to each of some members. Who names all means those to whom it can.
func (c *Cluster) Eligible(ids []raft.ID, refuse func(*state.MemberView) errdefs.Reason) (able []raft.ID, err error) {
	if len(ids) == 0 {
		return nil, &errdefs.CommandError{Reason: errdefs.MemberRequired}
	}
	if err := c.CheckMembers(ids); err != nil {
		return nil, err
	}
	for _, id := range ids {
		if why := refuse(c.member(id).View()); why == "" {
			able = append(able, id)
		} else if err == nil {
			err = &errdefs.CommandError{Reason: why, Member: id}
		}
	}
	if len(able) > 0 && len(ids) == len(c.members) {
		err = nil
	}
	return able, err
}

// knows refuses numbers that no member has. None may be any.
func (c *Cluster) knows(ids ...raft.ID) error {
	for _, id := range ids {
		if uint64(id) > uint64(len(c.members)) {
			return c.noMember(id)
		}
	}
	return nil
}

// CheckLinks refuses links of members that there are not.
func (c *Cluster) CheckLinks(links transport.LinkSelector) error {
	return c.knows(links.From, links.To)
}

// CheckGroups refuses members that there are not, or that are in two groups.
func (c *Cluster) CheckGroups(groups [][]raft.ID) error {
	if err := c.knows(slices.Concat(groups...)...); err != nil {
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
func (c *Cluster) CheckMessages(which transport.MessageSelector) (held bool, err error) {
	if which.MsgID == 0 {
		return false, c.CheckLinks(which.LinkSelector)
	}
	flights, _ := c.underway()
	i := slices.IndexFunc(flights, func(f transport.InFlight) bool { return f.ID == which.MsgID })
	if i < 0 {
		return false, &errdefs.CommandError{Reason: errdefs.MessageGone, N: int64(which.MsgID)}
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

// changed notes what somebody does to members.
func (c *Cluster) changed(x fault.Change, e *event.Event) {
	c.meets(x.Members, e)
	e.AddChange(x)
}

// meets makes an event that of the member whom it meets, if that is one alone.
func (c *Cluster) meets(ids []raft.ID, e *event.Event) {
	if len(ids) == 1 {
		e.Member, e.Incarnation = ids[0], c.member(ids[0]).Inc()
	}
}
