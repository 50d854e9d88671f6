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

// patient is how many of the longest election timeouts a cluster has to come back.
const patient = 30

// chances is how often a member that does not stay up is started again.
const chances = 3

// recover ends all faults. Then the cluster must elect, commit, serve and become equal.
func (t *trial) recover() {
	t.calm()
	why := &invariant.Violation{Breach: invariant.NobodyLeads}
	for n := 0; n < patient && !t.lost(); n++ {
		if n < chances {
			t.mend(n == 0)
		}
		if t.halted() {
			return
		}
		if why = t.missing(); why == nil {
			t.rest()
			return
		}
		t.wait()
	}
	t.breaks("recovers", *why)
}

// wait lets an election timeout pass and says how many events that took. Waits in a row are told as one.
func (t *trial) wait() (events uint64) {
	pos, last := t.Pos(), len(t.done)-1
	_ = t.act(fmt.Sprintf("run %d", t.Config().Timing.ElectionMax))
	if t.waited > 0 && last >= 0 && t.done[last] == fmt.Sprintf("run %d", t.waited) && last+2 == len(t.done) {
		t.waited += t.Config().Timing.ElectionMax
		t.done = append(t.done[:last], fmt.Sprintf("run %d", t.waited))
	} else {
		t.waited = t.Config().Timing.ElectionMax
	}
	return t.Pos() - pos
}

// rest looks at a cluster without requests: what it does must not become more and more.
func (t *trial) rest() {
	const much = 200 // a check of all members may fall into one of the times
	if first, then := t.wait(), t.wait(); !t.halted() && then > 2*first+much {
		t.breaks("ends", invariant.Violation{Breach: invariant.GetsBusier, N: int(first), Of: int(then)})
	}
}

// cures are what ends a fault, and the changes that it may go back to.
var cures = []struct {
	line  string
	after []fault.Kind
}{
	{"heal", []fault.Kind{fault.Partitioned, fault.Delayed, fault.Lossy, fault.MessageDropped, fault.Held}},
	{"disk repair all", []fault.Kind{fault.DiskFaulty, fault.DiskRepaired}},
	{"slow-disk all 0", []fault.Kind{fault.DiskSlowed}},
	{"clock all 1", []fault.Kind{fault.ClockChanged}},
}

// defaults take back what flags may have been set to.
var defaults = []string{
	"flag quota-backend-bytes 0", "flag max-request-bytes 0", "flag feature-gates InitialCorruptCheck=false",
}

// calm ends what goes wrong, as an operator would.
func (t *trial) calm() {
	for _, c := range cures {
		if slices.ContainsFunc(c.after, func(k fault.Kind) bool { return slices.Contains(t.met, k) }) {
			t.must(c.line)
		}
	}
	for _, typ := range fault.Types() {
		if typ.IsGeneric() && t.Commands[typ.Name] > 0 {
			t.must(typ.Repair)
		}
	}
	if t.Commands["flag"] > 0 { // flags are no change of the world
		for _, line := range defaults {
			t.must(line)
		}
	}
	for _, c := range t.View().Clients {
		if c.Paused {
			t.must(fmt.Sprintf("client resume c%d", c.ID))
		}
	}
}

// mend lets every member run that can. Those that are lost get one chance.
func (t *trial) mend(all bool) {
	for _, m := range t.View().Members {
		who := member(int(m.ID))
		switch {
		case !all && t.gone(m.ID), m.DownReason == state.DownRestoring, m.DownReason == state.DownRemoved:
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
func (t *trial) must(line string) {
	if err := t.act(line); err != nil && !t.halted() {
		t.breaks("accepts", invariant.Violation{Breach: invariant.RefusesCure, Text: line})
	}
}

// missing says what does not work yet, or nothing. Until a write is answered it asks for another one.
func (t *trial) missing() *invariant.Violation {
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
			return t.unequal(lead, op.Index)
		case op.State == api.OpPending:
			return why
		case strings.Contains(op.Err, "no space"):
			_ = t.act("alarm disarm --by c9" + user)
		}
		why.Text = op.Err
	}
	_ = t.act("put probe 1 --by c9 --via leader --tag probe" + user)
	return why
}

// unequal returns a violation if a member has not caught up with the leader, or nil.
func (t *trial) unequal(lead *state.MemberView, index raft.Index) *invariant.Violation {
	conf := &lead.Raft.Conf
	for _, m := range t.View().Members {
		belongs := slices.Contains(conf.Voters, m.ID) || slices.Contains(conf.Learners, m.ID)
		switch {
		case !belongs || t.gone(m.ID):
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

// gone says whether a member can take no part any more, and no cluster could help that.
func (t *trial) gone(id raft.ID) bool {
	v := t.View()
	if slices.Contains(t.ruined, id) || v.Members[id-1].DownReason == state.DownRemoved {
		return true
	}
	for _, o := range v.Members {
		for _, x := range o.Members {
			if x.ID == uint64(id) && len(x.PeerURLs) > 0 && x.PeerURLs[0] != address(int(id)) {
				return true
			}
		}
	}
	return false
}

// lost says whether no majority can come together any more.
func (t *trial) lost() bool {
	best := t.View().Members[0]
	for _, m := range t.View().Members {
		if m.Raft.Applied > best.Raft.Applied {
			best = m
		}
	}
	if len(best.Raft.Conf.Voters) == 0 && len(t.ruined) > 0 {
		return true // no member is left that knows the cluster
	}
	return t.tooFew(&best.Raft.Conf)
}

// tooFew says whether half of the voters of a configuration or more are gone.
func (t *trial) tooFew(conf *raft.ConfState) bool {
	for _, half := range [][]raft.ID{conf.Voters, conf.VotersOutgoing} {
		gone := 0
		for _, id := range half {
			if t.gone(id) {
				gone++
			}
		}
		if len(half) > 0 && 2*gone >= len(half) {
			return true
		}
	}
	return false
}

// unheard says whether members were removed, and all that are left still need their votes: the news that the removal is
// committed died with them.
func (t *trial) unheard() bool {
	removed := false
	for _, m := range t.View().Members {
		removed = removed || m.DownReason == state.DownRemoved
		if !t.gone(m.ID) && !t.tooFew(&m.Raft.Conf) {
			return false
		}
	}
	return removed
}
