package whatif

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// Remedy is a way to make the cluster, or one member, work again.
type Remedy struct {
	Kind     RemedyKind
	Commands []string   // command lines, to be issued in order
	Member   raft.ID    // member that is awaited or replaced, or from which the new cluster is formed
	After    clock.Time // time from the last command to the recovery
	Failing  []raft.ID  // members that cannot start even after the commands
}

// RemedyKind classifies a Remedy. Its value is part of a message catalog key.
type RemedyKind string

// The kinds of remedies, from the least to the most drastic.
const (
	Unneeded      RemedyKind = "unneeded"    // nothing is broken
	Wait          RemedyKind = "wait"        // the cluster elects a leader by itself
	WaitForMember RemedyKind = "wait-member" // Member gets back in touch by itself
	HealAll       RemedyKind = "heal-all"    // heal the network, and resume and restart members, as the heal key does
	Repair        RemedyKind = "repair"      // also end chaos, and repair disks and clocks
	FreeSpace     RemedyKind = "free-space"  // get below the quota, and disarm the NOSPACE alarm
	Replace       RemedyKind = "replace"     // remove Member and add a new member
	NewCluster    RemedyKind = "new-cluster" // restart Member with --force-new-cluster
	NoRemedy      RemedyKind = "none"        // nothing that was tried works
)

// remedies returns the remedies worth trying in the state v, in order. broken is the member to bring back, or
// raft.None.
func remedies(v *state.View, broken raft.ID) []Remedy {
	resume, restart := memberCommands(v)
	var heal []string
	if !v.Links.Healthy() {
		heal = []string{"heal"}
	}
	repairs := repairCommands(v)
	list := []Remedy{{Kind: Wait}, {Kind: HealAll, Commands: slices.Concat(heal, resume, restart)}}
	if broken != raft.None {
		list[0] = Remedy{Kind: WaitForMember, Member: broken}
	}
	if len(repairs) > 0 {
		list = append(list,
			Remedy{Kind: Repair, Commands: slices.Concat(repairs, restart)},
			Remedy{Kind: Repair, Commands: slices.Concat(repairs, heal, resume, restart)})
	}
	first := slices.Concat(repairs, heal, resume)
	if stuck := commandFor(v, "restart", func(m *state.MemberView) bool {
		return m.Up && m.Disk.BusyUntil > v.At+maxDiskWait
	}); stuck != nil {
		list = append(list, Remedy{Kind: Repair, Commands: slices.Concat(first, restart, stuck)})
	}
	if outOfSpace(v) {
		list = append(list, spaceRemedies(v, slices.Concat(first, restart))...)
	}
	survivors := slices.DeleteFunc(slices.Clone(v.Members), func(m *state.MemberView) bool {
		return len(m.Disk.Files) == 0 || m.JoinRejected() || v.IsRemoved(m.ID)
	})
	if workingLeader(v) != nil {
		if broken == raft.None {
			return list
		}
		return append(list, replacements(v, broken, first)...)
	}
	if broken != raft.None && len(survivors) >= v.Config.Majority(len(v.Voters())) {
		list = append(list, replacements(v, broken, slices.Concat(first, restart))...)
	}
	slices.SortStableFunc(survivors, func(a, b *state.MemberView) int { return cmp.Compare(b.Raft.Commit, a.Raft.Commit) })
	for _, m := range survivors {
		force := "restart " + api.MemberName(m.ID) + " --force-new-cluster"
		list = append(list, Remedy{Kind: NewCluster, Member: m.ID, Commands: append(slices.Clone(first), force)})
	}
	return list
}

// memberCommands returns the commands, if any, that resume the paused members and start those that are down.
func memberCommands(v *state.View) (resume, restart []string) {
	return commandFor(v, "resume", func(m *state.MemberView) bool { return m.Up && m.Paused }),
		commandFor(v, "restart", v.AwaitsRestart)
}

// commandFor returns the named command for the members to which it applies, or nil if there are none.
func commandFor(v *state.View, name string, applies func(*state.MemberView) bool) []string {
	words := []string{name}
	for _, m := range v.Members {
		if applies(m) && !v.IsRemoved(m.ID) {
			words = append(words, api.MemberName(m.ID))
		}
	}
	if len(words) == 1 {
		return nil
	}
	return []string{strings.Join(words, " ")}
}

// failing returns the members that are down because of an error.
func failing(v *state.View) (ids []raft.ID) {
	for _, m := range v.Members {
		if m.DownWithError() && !v.IsRemoved(m.ID) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// outOfSpace reports whether the leader rejects puts because of the NOSPACE alarm.
func outOfSpace(v *state.View) bool {
	lead := v.Leader()
	return lead != nil && lead.HasAlarm(api.AlarmNoSpace)
}

// spaceRemedies returns the ways to end the NOSPACE alarm, after the commands first. The last one sets etcd's default
// quota of 2 GiB.
func spaceRemedies(v *state.View, first []string) (list []Remedy) {
	defrag := commandFor(v, "defrag", func(*state.MemberView) bool { return true })
	for _, free := range [][]string{
		nil,
		slices.Concat([]string{"compact now", "run 1s"}, defrag, []string{"run 1s"}),
		{"flag quota-backend-bytes 2147483648"},
	} {
		list = append(list, Remedy{Kind: FreeSpace, Commands: slices.Concat(first, free, []string{"alarm disarm", "run 1s"})})
	}
	return list
}

// repairCommands returns the commands that end chaos and the faults of disks and clocks, which the heal key does not.
func repairCommands(v *state.View) (lines []string) {
	if v.Chaos != "" {
		lines = append(lines, "chaos off")
	}
	for _, g := range v.Faults().Groups() {
		if line := g.Repair(); g[0].Peer == raft.None && strings.HasPrefix(line, "repair ") {
			lines = append(lines, line)
		}
	}
	return lines
}

// replacements returns the ways to replace a member, after the commands first. etcd rejects a membership change until
// the members have been connected for five seconds, so the second way waits longer.
func replacements(v *state.View, broken raft.ID, first []string) (list []Remedy) {
	if len(v.Members) >= config.MaxNodes {
		return nil
	}
	added := api.MemberName(raft.ID(len(v.Members) + 1))
	for _, before := range [][]string{nil, {"run 6s"}} {
		list = append(list, Remedy{Kind: Replace, Member: broken, Commands: slices.Concat(first, before, []string{
			"member remove " + api.MemberName(broken), "run 1s", "member add " + added, "run 1s", "restart " + added,
		})})
	}
	return list
}

// trouble reports whether the situation m calls for a remedy in the state v. It also returns the member that m is
// about, if that member is not running or is the only one in trouble.
func trouble(v *state.View, m *explain.Situation) (broken raft.ID, found bool) {
	who := m.Member
	if m.Kind == explain.TwoLeaders {
		who = m.Peer
	}
	x, works := v.Member(uint64(who)), workingLeader(v) != nil
	if x != nil && !v.IsRemoved(who) && (!x.Up || x.Paused || works && !takesPart(v, who)) {
		return who, v.Conf() != nil
	}
	return raft.None, (!works || outOfSpace(v)) && v.Conf() != nil
}
