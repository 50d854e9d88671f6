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

// recoveryTimeouts is the time allowed for recovery, in maximum election timeouts.
const recoveryTimeouts = 30

// maxRestarts is the number of times that a member which keeps stopping is restarted.
const maxRestarts = 3

// checkRecovery repairs all faults, then checks that the cluster elects a leader, commits a write and converges.
func (t *checker) checkRecovery() {
	t.repairFaults()
	why := &invariant.Violation{Kind: invariant.NoLeader}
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

// wait runs for one election timeout and returns the number of events. Consecutive waits are merged into one line of
// the counterexample.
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

// checkIdle checks that the event rate of an idle cluster does not grow.
func (t *checker) checkIdle() {
	const much = 200 // allows for a periodic corruption check in one of the intervals
	if first, then := t.wait(), t.wait(); !t.halted() && then > 2*first+much {
		t.fail("ends", invariant.Violation{Kind: invariant.IdleLoadGrew, N: int(first), Total: int(then)})
	}
}

// repairs holds the commands that repair built-in faults, each with the changes that make it necessary.
var repairs = []struct {
	line  string
	after []fault.Kind
}{
	{"heal", []fault.Kind{fault.Partitioned, fault.Delayed, fault.Lossy, fault.MessageDropped, fault.Held}},
	{"disk repair all", []fault.Kind{fault.DiskFaulty, fault.DiskRepaired}},
	{"slow-disk all 0", []fault.Kind{fault.DiskSlowed}},
	{"clock all 1", []fault.Kind{fault.ClockChanged}},
}

// flagResets holds the commands that reset flags which could prevent recovery.
var flagResets = []string{
	"flag quota-backend-bytes 0", "flag max-request-bytes 0", "flag feature-gates InitialCorruptCheck=false",
}

// repairFaults repairs the injected faults, as an operator would.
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
	if t.Commands["flag"] > 0 { // setting a flag records no fault.Change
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

// restartMembers resumes or restarts the members that are not running. Unrecoverable members are included only if all
// is set.
func (t *checker) restartMembers(all bool) {
	for _, m := range t.View().Members {
		who := memberName(int(m.ID))
		switch {
		case !all && t.unrecoverable(m.ID), m.DownReason == state.DownRestoring, m.DownReason == state.DownRemoved:
		case m.Paused:
			t.must("resume " + who)
		case !m.Up && strings.Contains(m.DownReason, "wipe"): // the member's error says to wipe it
			t.must("wipe " + who)
			t.must("restart " + who)
		case !m.Up:
			t.must("restart " + who)
		}
	}
}

// must executes a line and records a failure if it is rejected.
func (t *checker) must(line string) {
	if err := t.exec(line); err != nil && !t.halted() {
		t.fail("accepts", invariant.Violation{Kind: invariant.RecoveryRejected, Text: line})
	}
}

// probe returns nil if the cluster has recovered, and otherwise a violation that says what is missing. It keeps sending
// a probe write until one succeeds.
func (t *checker) probe() *invariant.Violation {
	v := t.View()
	lead := v.Leader()
	if lead == nil {
		return &invariant.Violation{Kind: invariant.NoLeader}
	}
	user := ""
	if lead.Auth != nil && lead.Auth.Enabled {
		user = " --user root:r"
	}
	why := &invariant.Violation{Kind: invariant.WritesStalled}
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
			return &invariant.Violation{Kind: invariant.MemberStuckDown, Member: m.ID, Text: m.DownReason}
		case m.Raft.Applied < index:
			return &invariant.Violation{
				Kind: invariant.MemberStuckLagging, Member: m.ID, Index: m.Raft.Applied, Conflict: uint64(index),
			}
		case m.Raft.Applied == lead.Raft.Applied && m.Store.Digest != lead.Store.Digest:
			return &invariant.Violation{Kind: invariant.NoConvergence, Member: m.ID, Peer: lead.ID}
		}
	}
	return nil
}

// unrecoverable reports whether a member cannot be expected to recover, because its data is damaged, it was removed, or
// its peer URL is wrong.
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

// quorumLost reports whether too many members are unrecoverable to form a quorum.
func (t *checker) quorumLost() bool {
	best := t.View().Members[0]
	for _, m := range t.View().Members {
		if m.Raft.Applied > best.Raft.Applied {
			best = m
		}
	}
	if len(best.Raft.Conf.Voters) == 0 && len(t.damaged) > 0 {
		return true // no member knows the configuration
	}
	return t.lacksQuorum(&best.Raft.Conf)
}

// lacksQuorum reports whether at least half of the incoming or outgoing voters in conf are unrecoverable.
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

// removalNotLearned reports whether the surviving members still need the votes of removed members to form a quorum.
// This happens if the removed members stopped before telling the survivors that the removal was committed.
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
