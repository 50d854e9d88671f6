package raft

import (
	"errors"
	"slices"
)

// Errors for configuration changes that cannot be applied. etcd panics in the same cases.
var (
	errAlreadyJoint  = errors.New("the configuration is already joint")
	errNotJoint      = errors.New("cannot leave a configuration that is not joint")
	errSimpleInJoint = errors.New("a joint configuration must be left before anything else changes")
	errNoVoters      = errors.New("no voter would be left")
	errManyVoters    = errors.New("several voters change at once without a joint configuration")
)

func (c ConfState) clone() ConfState {
	c.Voters, c.VotersOutgoing = slices.Clone(c.Voters), slices.Clone(c.VotersOutgoing)
	c.Learners, c.LearnersNext = slices.Clone(c.Learners), slices.Clone(c.LearnersNext)
	return c
}

// Joint reports whether c is a joint configuration.
func (c ConfState) Joint() bool { return len(c.VotersOutgoing) > 0 }

// Equal reports whether c and o are the same configuration.
func (c ConfState) Equal(o ConfState) bool {
	return slices.Equal(c.Voters, o.Voters) && slices.Equal(c.VotersOutgoing, o.VotersOutgoing) &&
		slices.Equal(c.Learners, o.Learners) && slices.Equal(c.LearnersNext, o.LearnersNext) &&
		c.AutoLeave == o.AutoLeave
}

// contains reports whether id is a voter or a learner. LearnersNext is a subset of VotersOutgoing.
func (c ConfState) contains(id ID) bool {
	return slices.Contains(c.Voters, id) || slices.Contains(c.VotersOutgoing, id) || slices.Contains(c.Learners, id)
}

// Change returns the configuration that results from applying change to c, which is not modified. It fails in the same
// cases as etcd's confchange package (thesis §4.3).
func (c ConfState) Change(change ConfChange) (ConfState, error) { return c.change(&change, false) }

// change implements Change. If anyStep is set, several voters may change without joint consensus, which thesis §4.1
// forbids.
func (c ConfState) change(change *ConfChange, anyStep bool) (ConfState, error) {
	auto, joint := change.entersJoint()
	switch {
	case change.leavesJoint():
		return c.leaveJoint()
	case joint && !anyStep:
		return c.enterJoint(change.Changes, auto)
	}
	return c.simple(change.Changes, anyStep)
}

// removedBy returns the members that change removes, even if it adds them again. The leader must reset their progress.
func (c ConfState) removedBy(change *ConfChange) (ids []ID) {
	next := c.clone()
	if _, joint := change.entersJoint(); joint {
		next.VotersOutgoing = c.Voters
	}
	for _, one := range change.Changes {
		next.apply(one)
		if one.Type == ConfChangeRemoveNode && !next.contains(one.Node) {
			ids = append(ids, one.Node)
		}
	}
	return ids
}

// enterJoint copies the voters to the outgoing set and applies the changes to the incoming set.
func (c ConfState) enterJoint(changes []ConfChangeSingle, autoLeave bool) (ConfState, error) {
	switch {
	case c.Joint():
		return ConfState{}, errAlreadyJoint
	case len(c.Voters) == 0:
		return ConfState{}, errNoVoters
	}
	next := c.clone()
	next.VotersOutgoing = slices.Clone(c.Voters)
	next.AutoLeave = autoLeave
	err := next.applyAll(changes)
	return next, err
}

// leaveJoint drops the outgoing voters and moves LearnersNext to Learners.
func (c ConfState) leaveJoint() (ConfState, error) {
	if !c.Joint() {
		return ConfState{}, errNotJoint
	}
	next := c.clone()
	for _, id := range c.LearnersNext {
		next.Learners = with(next.Learners, id)
	}
	next.LearnersNext, next.VotersOutgoing, next.AutoLeave = nil, nil, false
	return next, nil
}

// simple changes at most one voter, so that every quorum of the old configuration overlaps every quorum of the new one.
func (c ConfState) simple(changes []ConfChangeSingle, anyStep bool) (ConfState, error) {
	if c.Joint() {
		return ConfState{}, errSimpleInJoint
	}
	next := c.clone()
	if err := next.applyAll(changes); err != nil {
		return ConfState{}, err
	}
	if missing(c.Voters, next.Voters)+missing(next.Voters, c.Voters) > 1 && !anyStep {
		return ConfState{}, errManyVoters
	}
	return next, nil
}

func (c *ConfState) applyAll(changes []ConfChangeSingle) error {
	for _, one := range changes {
		c.apply(one)
	}
	if len(c.Voters) == 0 {
		return errNoVoters
	}
	return nil
}

func (c *ConfState) apply(one ConfChangeSingle) {
	switch {
	case one.Node == None:
	case one.Type == ConfChangeAddNode:
		c.makeVoter(one.Node)
	case one.Type == ConfChangeAddLearnerNode:
		c.makeLearner(one.Node)
	case one.Type == ConfChangeRemoveNode:
		c.remove(one.Node)
	}
}

func (c *ConfState) makeVoter(id ID) {
	c.Learners, c.LearnersNext = without(c.Learners, id), without(c.LearnersNext, id)
	c.Voters = with(c.Voters, id)
}

// makeLearner makes id a learner. An outgoing voter is staged in LearnersNext until the joint configuration is left,
// because a member cannot be both a learner and a voter.
func (c *ConfState) makeLearner(id ID) {
	if slices.Contains(c.Learners, id) {
		return
	}
	c.remove(id)
	if slices.Contains(c.VotersOutgoing, id) {
		c.LearnersNext = with(c.LearnersNext, id)
	} else {
		c.Learners = with(c.Learners, id)
	}
}

func (c *ConfState) remove(id ID) {
	c.Voters, c.Learners = without(c.Voters, id), without(c.Learners, id)
	c.LearnersNext = without(c.LearnersNext, id)
}

// with inserts id into a sorted list. Like without, it may modify the list, so callers pass a clone.
func with(list []ID, id ID) []ID {
	at, found := slices.BinarySearch(list, id)
	if found {
		return list
	}
	return slices.Insert(list, at, id)
}

func without(list []ID, id ID) []ID {
	at, found := slices.BinarySearch(list, id)
	switch {
	case !found:
		return list
	case len(list) == 1:
		return nil
	}
	return slices.Delete(list, at, at+1)
}

// missing returns the number of elements of a that are not in b.
func missing(a, b []ID) (count int) {
	for _, id := range a {
		if !slices.Contains(b, id) {
			count++
		}
	}
	return count
}
