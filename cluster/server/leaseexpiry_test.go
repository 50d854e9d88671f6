package server

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
)

// expire grants n leases and runs the check that finds them expired.
func expire(f *fixture, n int64) (*leaseServer, *leaseExpirer) {
	l, x := newLeases(f)
	for id := range n {
		grant(l, id+1)
	}
	f.takeTask(event.LeaseCheck)
	x.check(newEvent())
	f.takeTask(event.LeaseExpire)
	return l, x
}

func TestLeaseExpirerLimitsPendingRevocations(t *testing.T) {
	f := newFixture(t, config.Config{})
	l, x := expire(f, maxPendingRevokes+1)
	x.revokeExpired(newEvent())
	equal(t, "proposals", len(f.raft.proposals), maxPendingRevokes)
	l.applyRevoke(x.revoking[0], newEvent())
	f.takeTask(event.LeaseExpire)
	x.revokeExpired(newEvent())
	equal(t, "proposals after one was applied", len(f.raft.proposals), maxPendingRevokes+1)
}

func TestInactiveLeaderConfirmsLeadershipBeforeRevoking(t *testing.T) {
	f := newFixture(t, config.Config{})
	_, x := expire(f, 1)
	f.raft.inactive = true
	x.revokeExpired(newEvent())
	equal(t, "proposals before the confirmation", f.raft.proposals, nil)
	x.confirm(f.raft.readState(0), newEvent())
	f.takeTask(event.LeaseExpire)
	x.revokeExpired(newEvent())
	equal(t, "revoked lease", f.proposed().LeaseRevoke.ID, 1)
}

func TestDeposedLeaderRevokesNothing(t *testing.T) {
	f := newFixture(t, config.Config{})
	_, x := expire(f, 1)
	f.raft.view.Lead = 2
	x.revokeExpired(newEvent())
	equal(t, "proposals", f.raft.proposals, nil)
	equal(t, "expiring leases", len(x.expiring()), 0)
}
