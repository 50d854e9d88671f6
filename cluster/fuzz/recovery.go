package fuzz

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// recoveryTimeouts is how many of the longest election timeouts a cluster has to come back.
const recoveryTimeouts = 30

// maxRestarts is how often a member that does not stay up is started again.
const maxRestarts = 3

// checkRecovery ends all faults. Then the cluster must elect, commit, serve and become equal.
func (t *checker) checkRecovery() {
	t.repairFaults()
	why := &invariant.Violation{Breach: invariant.NobodyLeads}
	for n := 0; n < recoveryTimeouts && !t.quorumLost(); n++ {
		if n < maxRestarts {
			t.restartMembers(n == 0)
		}
		if t.halted() {
			return
		}
		if why = t.probe(); why == nil {
			t.checkIdle()
			return
		}
		t.wait()
	}
	t.fail("recovers", *why)
}

// wait lets an election timeout pass and says how many events that took. Waits in a row are told as one.
func (t *checker) wait() (events uint64) {
	pos, last := t.Pos(), len(t.accepted)-1
	_ = t.exec(fmt.Sprintf("run %d", t.Config().Timing.ElectionMax))
	if t.waited > 0 && last >= 0 && t.accepted[last] == fmt.Sprintf("run %d", t.waited) && last+2 == len(t.accepted) {
		t.waited += t.Config().Timing.ElectionMax
		t.accepted = append(t.accepted[:last], fmt.Sprintf("run %d", t.waited))
	} else {
		t.waited = t.Config().Timing.ElectionMax
	}
	return t.Pos() - pos
}

// checkIdle looks at a cluster without requests: what it does must not become more and more.
func (t *checker) checkIdle() {
	const much = 200 // a check of all members may fall into one of the times
	if first, then := t.wait(), t.wait(); !t.halted() && then > 2*first+much {
		t.fail("ends", invariant.Violation{Breach: invariant.GetsBusier, N: int(first), Of: int(then)})
	}
}

// repairs are what ends a fault, and the changes that it may go back to.
var repairs = []struct {
	line  string
	after []fault.Kind
}{
	{"heal", []fault.Kind{fault.Partitioned, fault.Delayed, fault.Lossy, fault.MessageDropped, fault.Held}},
	{"disk repair all", []fault.Kind{fault.DiskFaulty, fault.DiskRepaired}},
	{"slow-disk all 0", []fault.Kind{fault.DiskSlowed}},
	{"clock all 1", []fault.Kind{fault.ClockChanged}},
}

// flagResets take back what flags may have been set to.
var flagResets = []string{
	"flag quota-backend-bytes 0", "flag max-request-bytes 0", "flag feature-gates InitialCorruptCheck=false",
}

// repairFaults ends what goes wrong, as an operator would.
func (t *checker) repairFaults() {
	for _, c := range repairs {
		if slices.ContainsFunc(c.after, func(k fault.Kind) bool { return slices.Contains(t.kinds, k) }) {
			t.must(c.line)
		}
	}
	for _, typ := range fault.Types() {
		if typ.IsGeneric() && t.Commands[typ.Name] > 0 {
			t.must(typ.Repair)
		}
	}
	if t.Commands["flag"] > 0 { // flags are no change of the world
		for _, line := range flagResets {
			t.must(line)
		}
	}
	for _, c := range t.View().Clients {
		if c.Paused {
			t.must(fmt.Sprintf("client resume c%d", c.ID))
		}
	}
}

// restartMembers lets every member run that can. Those that are lost get one chance.
func (t *checker) restartMembers(all bool) {
	for _, m := range t.View().Members {
		who := memberName(int(m.ID))
		switch {
		case !all && t.unrecoverable(m.ID), m.DownReason == state.DownRestoring, m.DownReason == state.DownRemoved:
		case m.Paused:
			t.must("resume " + who)
		case !m.Up && strings.Contains(m.DownReason, "wipe"): // which the member asks for
			t.must("wipe " + who)
			t.must("restart " + who)
		case !m.Up:
			t.must("restart " + who)
		}
	}
}

// must carries out a line that nothing may refuse.
func (t *checker) must(line string) {
	if err := t.exec(line); err != nil && !t.halted() {
		t.fail("accepts", invariant.Violation{Breach: invariant.RefusesCure, Text: line})
	}
}

// probe says what does not work yet, or nothing. Until a write is answered it asks for another one.
func (t *checker) probe() *invariant.Violation {
	v := t.View()
	lead := v.Leader()
	if lead == nil {
		return &invariant.Violation{Breach: invariant.NobodyLeads}
	}
	user := ""
	if lead.Auth != nil && lead.Auth.Enabled {
		user = " --user root:r"
	}
	why := &invariant.Violation{Breach: invariant.NoWriteDone}
	if op := v.OpByTag("probe"); op != nil {
		switch {
		case op.State == api.OpDone:
			return t.checkConverged(lead, op.Index)
		case op.State == api.OpPending:
			return why
		case strings.Contains(op.Err, "no space"):
			_ = t.exec("alarm disarm --by c9" + user)
		}
		why.Text = op.Err
	}
	_ = t.exec("put probe 1 --by c9 --via leader --tag probe" + user)
	return why
}

// checkConverged returns a violation if a member has not caught up with the leader, or nil.
func (t *checker) checkConverged(lead *state.MemberView, index raft.Index) *invariant.Violation {
	conf := &lead.Raft.Conf
	for _, m := range t.View().Members {
		belongs := slices.Contains(conf.Voters, m.ID) || slices.Contains(conf.Learners, m.ID)
		switch {
		case !belongs || t.unrecoverable(m.ID):
		case !m.Up:
			return &invariant.Violation{Breach: invariant.StaysDown, Member: m.ID, Text: m.DownReason}
		case m.Raft.Applied < index:
			return &invariant.Violation{
				Breach: invariant.StaysBehind, Member: m.ID, Index: m.Raft.Applied, Other: uint64(index),
			}
		case m.Raft.Applied == lead.Raft.Applied && m.Store.Digest != lead.Store.Digest:
			return &invariant.Violation{Breach: invariant.StaysDifferent, Member: m.ID, Peer: lead.ID}
		}
	}
	return nil
}

// unrecoverable says whether a member can take no part any more, and no cluster could help that.
func (t *checker) unrecoverable(id raft.ID) bool {
	v := t.View()
	if slices.Contains(t.damaged, id) || v.Members[id-1].DownReason == state.DownRemoved {
		return true
	}
	for _, o := range v.Members {
		for _, x := range o.Members {
			if x.ID == uint64(id) && len(x.PeerURLs) > 0 && x.PeerURLs[0] != peerURL(int(id)) {
				return true
			}
		}
	}
	return false
}

// quorumLost says whether no majority can come together any more.
func (t *checker) quorumLost() bool {
	best := t.View().Members[0]
	for _, m := range t.View().Members {
		if m.Raft.Applied > best.Raft.Applied {
			best = m
		}
	}
	if len(best.Raft.Conf.Voters) == 0 && len(t.damaged) > 0 {
		return true // no member is left that knows the cluster
	}
	return t.lacksQuorum(&best.Raft.Conf)
}

// lacksQuorum says whether half of the voters of a configuration or more are gone.
func (t *checker) lacksQuorum(conf *raft.ConfState) bool {
	for _, half := range [][]raft.ID{conf.Voters, conf.VotersOutgoing} {
		gone := 0
		for _, id := range half {
			if t.unrecoverable(id) {
				gone++
			}
		}
		if len(half) > 0 && 2*gone >= len(half) {
			return true
		}
	}
	return false
}

// removalNotLearned says whether members were removed, and all that are left still need their votes: the news that the removal is
// committed died with them.
func (t *checker) removalNotLearned() bool {
	removed := false
	for _, m := range t.View().Members {
		removed = removed || m.DownReason == state.DownRemoved
		if !t.unrecoverable(m.ID) && !t.lacksQuorum(&m.Raft.Conf) {
			return false
		}
	}
	return removed
}
