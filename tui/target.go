package tui

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/pane"
)

// target is the member that a key acts on: the selected one; with nothing selected the leader, of two that of the
// highest term. Without a leader there is no target.
func (m *Model) target() raft.ID {
	if id := m.picked(); id != raft.None {
		return id
	}
	return raft.ID(m.facing().View().LeaderID())
}

// picked is the selected member. Of two runs the other one may have more members: then no member is selected here.
func (m *Model) picked() raft.ID {
	if int(m.selected) > len(m.facing().View().Members) {
		return raft.None
	}
	return m.selected
}

// selectDigit selects a member; the same digit again lets go of it.
func (m *Model) selectDigit() {
	id := raft.ID(m.pressed[0] - '0')
	if int(id) > len(m.facing().View().Members) {
		m.warn(m.word("notice.no-such-member", "n", id))
		return
	}
	if m.choose(id); m.opt.Buttons {
		m.tellChosen()
	}
}

// choose selects a member, or lets go of it if it is selected.
func (m *Model) choose(id raft.ID) {
	if id == m.selected {
		id = raft.None
	}
	m.selected = id
}

// tellChosen says what it means that a member is selected, or that none is.
func (m *Model) tellChosen() {
	switch id := m.picked(); {
	case id == raft.None:
		m.say(m.word("notice.nobody-chosen"))
	case m.facing().View().Members[id-1].Up:
		m.say(m.word("notice.chosen", "who", nameOf(id)))
	default:
		m.say(m.word("notice.chosen-down", "who", nameOf(id)))
	}
}

func (m *Model) selectLeader() {
	m.selected = m.facing().View().Leader().ID
}

// fallen returns the members that the key for restarts means: the selected one, up or down, or else all that are down
// and belong to the cluster.
func (m *Model) fallen() []string {
	var names []string
	for _, v := range m.facing().View().Members {
		if v.ID == m.selected || m.picked() == raft.None && m.facing().View().AwaitsRestart(v) {
			names = append(names, i18n.Member(v.ID))
		}
	}
	return names
}

// fallenName names the members that the key for restarts means, for the key bar.
func (m *Model) fallenName() string {
	if fallen := m.fallen(); len(fallen) == 1 {
		return fallen[0]
	}
	return m.word("notice.all")
}

func (m *Model) restart() { m.command("restart " + strings.Join(m.fallen(), " ")) }

func (m *Model) pauseMember() {
	if m.facing().View().Members[m.target()-1].Paused {
		m.command(m.fill("resume {member}"))
		return
	}
	m.command(m.fill("pause {member}"))
}

// Why a key that acts on a member does nothing now.

// tooFew says that no majority is left to go on with, or "".
func (m *Model) tooFew() string {
	voters, left := m.facing().View().Voters(), 0
	for _, v := range m.facing().View().Members {
		if v.Up && !v.Paused && slices.Contains(voters, v.ID) {
			left++
		}
	}
	if need := m.facing().View().Config.Majority(len(voters)); left < need {
		if wait := m.restoring(); wait != "" {
			return wait
		}
		return m.word("notice.too-few-left", "left", left, "n", len(voters), "need", need)
	}
	return ""
}

// restoring says that members are not to be started, because they are being restored, or "".
func (m *Model) restoring() string {
	restores := func(v *state.MemberView) bool { return v.DownReason == state.DownRestoring }
	if !slices.ContainsFunc(m.facing().View().Members, restores) {
		return ""
	}
	return m.word("notice.restoring")
}

// noTarget says how to name a member when none is selected and there is no leader.
func (m *Model) noTarget() string {
	if m.target() != raft.None {
		return ""
	}
	if few := m.tooFew(); few != "" {
		return few
	}
	if m.opt.Buttons { // there may be no digits
		return m.word("notice.nobody-leads-circle")
	}
	return m.word("notice.nobody-leads", "n", len(m.facing().View().Members))
}

func (m *Model) memberDown() string {
	if why := m.noTarget(); why != "" {
		return why
	}
	switch v := m.facing().View().Members[m.target()-1]; {
	case v.DownReason == state.DownRestoring:
		return m.word("notice.member-restoring", "n", v.ID)
	case !v.Up:
		return m.word("notice.member-down", "n", v.ID)
	}
	return ""
}

// noVictim keeps a user who presses x again and again from killing the last members: without a majority nothing happens
// any more.
func (m *Model) noVictim() string {
	if m.picked() == raft.None {
		if few := m.tooFew(); few != "" {
			return few
		}
	}
	return m.memberDown()
}

// powered names the members whose power the key for it cuts. A member that forgets a write gets it back from the
// others, so without fsync it cuts the power of all.
func (m *Model) powered() string {
	if m.picked() != raft.None || m.forgetful() == nil {
		return nameOf(m.target())
	}
	v := m.facing().View()
	ids := explain.Powered(v)
	if len(ids) == len(v.Members) {
		return "all"
	}
	return strings.Join(i18n.MemberNames(ids), " ")
}

func (m *Model) noPower() string {
	if m.picked() == raft.None && m.forgetful() != nil && m.powered() != "" {
		return ""
	}
	return m.noVictim()
}

// noCampaign says why the target cannot stand for election.
func (m *Model) noCampaign() string {
	if why := m.memberDown(); why != "" {
		return why
	}
	if v := m.facing().View().Members[m.target()-1]; v.IsLeader() {
		return m.word("notice.leads-already", "n", v.ID)
	}
	return ""
}

func (m *Model) nobodyDown() string {
	if len(m.fallen()) == 0 {
		return cmp.Or(m.restoring(), m.word("notice.nobody-down"))
	}
	return ""
}

// someDown says whether the key bar offers a restart.
func (m *Model) someDown() bool {
	return slices.ContainsFunc(m.facing().View().Members, func(v *state.MemberView) bool {
		return m.facing().View().AwaitsRestart(v) && (m.picked() == raft.None || m.selected == v.ID)
	})
}

func (m *Model) noLeader() string {
	if m.facing().View().Leader() == nil {
		return m.word("notice.no-leader")
	}
	return ""
}

// awaits says whether a write has no answer yet, or waited long for it: then the key bar offers to show for what.
func (m *Model) awaits() bool {
	v := m.facing().View()
	o := v.FindWrite("")
	return o != nil && (o.State == api.OpPending || v.IsSlow(o) || v.SlowOutlier(o) != nil)
}

// readsOld says whether a client got an old value lately: the requests show why that is allowed, or is not.
func (m *Model) readsOld() bool { return pane.GotOld(m.facing().View()) }
