package tui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/view"
)

// faults implements the put key and the fault injection keys. These keys act on the selected member or, if none is
// selected, on the leader. The methods used as binding.disabled return the reason why a key is disabled, or "".
type faults struct{ app *App }

func (f faults) view() *state.View { return f.app.twin.focused().View() }

// target returns the selected member, or else the leader with the highest term, or else raft.None.
func (f faults) target() raft.ID {
	return cmp.Or(f.app.display.member(), raft.ID(f.view().LeaderID()))
}

// memberName returns the name of a member, or "" for raft.None.
func memberName(id raft.ID) string {
	if id == raft.None {
		return ""
	}
	return i18n.Member(id)
}

// expand replaces the placeholders {member}, {powered}, {down}, {write} and {message} in a command or a label.
func (f faults) expand(text string) string {
	if !strings.Contains(text, "{") {
		return text
	}
	replace := func(placeholder string, value func() string) {
		if strings.Contains(text, placeholder) {
			text = strings.ReplaceAll(text, placeholder, value())
		}
	}
	replace("{member}", func() string { return memberName(f.target()) })
	replace("{powered}", f.powerTargets)
	replace("{down}", f.restartLabel)
	replace("{write}", f.putLabel)
	replace("{message}", func() string { return "#" + strconv.FormatUint(f.app.display.selection.Message, 10) })
	return strings.TrimRight(text, " ")
}

// selectDigit selects a member, or deselects it if it was selected.
func (f faults) selectDigit(key string) {
	a, id := f.app, raft.ID(key[0]-'0')
	switch {
	case int(id) > len(f.view().Members):
		a.notices.warn(a.look.t("notice.no-such-member", "n", id))
		return
	case a.display.selection == view.Selection{Kind: view.Member, Member: id}:
		a.display.deselect()
	default:
		a.display.selectMember(id)
	}
	if a.opt.Buttons {
		f.announceSelection()
	}
}

// announceSelection shows a notice that explains which member the other keys now act on.
func (f faults) announceSelection() {
	a := f.app
	switch id := a.display.member(); {
	case id == raft.None:
		a.notices.info(a.look.t("notice.nobody-chosen"))
	case f.view().Members[id-1].Up:
		a.notices.info(a.look.t("notice.chosen", "who", memberName(id)))
	default:
		a.notices.info(a.look.t("notice.chosen-down", "who", memberName(id)))
	}
}

func (f faults) selectLeader() { f.app.display.selectMember(f.view().Leader().ID) }

func (f faults) digitRange() string { return "1-" + strconv.Itoa(len(f.view().Members)) }

// endpoint returns the member to which requests are sent: the selected member, or raft.None. On the web page a selected
// member that is down is ignored, because users select such a member only in order to restart it.
func (f faults) endpoint() raft.ID {
	if id := f.app.display.member(); id != raft.None && (!f.app.opt.Buttons || f.view().Members[id-1].Up) {
		return id
	}
	return raft.None
}

func (f faults) put() {
	line, _ := f.app.mode.nextPut(f.endpoint())
	f.app.exec.run(line)
}

// putLabel returns the key bar label of the put key. The label includes the member that will receive the put only when
// the choice of member matters.
func (f faults) putLabel() string {
	a := f.app
	_, via := a.mode.nextPut(f.endpoint())
	anywhere := via == raft.None || f.endpoint() == raft.None && a.lesson() == nil && !f.partitioned()
	switch booking := a.web.booking(); {
	case anywhere && booking:
		return a.look.t("notice.book")
	case anywhere:
		return a.look.t("notice.write")
	case booking:
		return a.look.t("notice.book-at", "who", memberName(via))
	}
	return a.look.t("notice.write-to") + memberName(via)
}

// restartTargets returns the members that the restart key acts on: the selected member, whether up or down, or else all
// cluster members that are down.
func (f faults) restartTargets() (names []string) {
	selected := f.app.display.member()
	for _, m := range f.view().Members {
		if m.ID == selected || selected == raft.None && f.view().AwaitsRestart(m) {
			names = append(names, i18n.Member(m.ID))
		}
	}
	return names
}

func (f faults) restartLabel() string {
	if names := f.restartTargets(); len(names) == 1 {
		return names[0]
	}
	return f.app.look.t("notice.all")
}

func (f faults) restart() { f.app.exec.run("restart " + strings.Join(f.restartTargets(), " ")) }

func (f faults) togglePause() {
	verb := "pause "
	if f.view().Members[f.target()-1].Paused {
		verb = "resume "
	}
	f.app.exec.run(verb + memberName(f.target()))
}

// partition isolates a minority that includes the leader. If there is a partition already, it opens the editor.
func (f faults) partition() {
	a := f.app
	v := a.session.View()
	if v.Links.AnyCut() {
		a.dialogs.Open(dialog.NewPartition(v, min(max(int(f.target()), 1), len(v.Members))-1, a.exec.run))
		return
	}
	connectivity := explain.ConnectivityOf(v)
	a.exec.run(dialog.IsolateCommand(v, connectivity.Minority()))
}

// healAll heals the network, resumes paused members and restarts those that are down, as one undoable action.
func (f faults) healAll() {
	a := f.app
	from := a.session.Pos()
	a.exec.run("heal")
	var down, paused []string
	v := a.session.View()
	for _, m := range v.Members {
		switch name := i18n.Member(m.ID); {
		case v.IsRemoved(m.ID):
		case v.AwaitsRestart(m):
			down = append(down, name)
		case m.Up && m.Paused:
			paused = append(paused, name)
		}
	}
	if len(paused) > 0 {
		a.exec.run("resume " + strings.Join(paused, " "))
	}
	if len(down) > 0 {
		a.exec.run("restart " + strings.Join(down, " "))
	}
	a.exec.batch = issuedSince(a.session, from)
}

func (f faults) openRules() {
	a := f.app
	on := func(rule string) bool { return a.session.View().Config.On(rule) }
	(&dialog.RuleMenu{Host: a.dialogHost(), On: on, Command: a.exec.run}).Show()
}

// partitioned reports whether the network is partitioned.
func (f faults) partitioned() bool {
	c := f.app.display.main.in.Connectivity
	return c != nil && c.Groups > 1
}

// healthy reports whether all members are running and connected.
func (f faults) healthy() bool {
	v := f.view()
	return v.Links.Healthy() && !slices.ContainsFunc(v.Members, func(m *state.MemberView) bool {
		return m.Paused || v.AwaitsRestart(m)
	})
}

// fsyncOn reports whether fsync is enabled in the session and in its twin, if any. With fsync disabled, the key bar
// offers a power loss instead of a crash.
func (f faults) fsyncOn() bool { return f.app.twin.run.WithoutFsync(f.app.session) == nil }

// unsyncedMembers returns the members of whichever run (the session or its twin) has fsync disabled, or nil if neither
// has.
func (f faults) unsyncedMembers() []*state.MemberView {
	if s := f.app.twin.run.WithoutFsync(f.app.session); s != nil {
		return slices.Clone(s.View().Members)
	}
	return nil
}

// powerTargets returns the members that the power-off key acts on, as command arguments. If fsync is disabled and no
// member is selected, these are all members, because a single member would recover its lost entries from its peers.
func (f faults) powerTargets() string {
	if f.app.display.member() != raft.None || f.fsyncOn() {
		return memberName(f.target())
	}
	ids := explain.PoweredOn(f.view())
	if len(ids) == len(f.view().Members) {
		return "all"
	}
	return strings.Join(i18n.MemberNames(ids), " ")
}

func (f faults) noQuorum() string {
	v := f.view()
	voters, running := v.Voters(), 0
	for _, m := range v.Members {
		if m.Up && !m.Paused && slices.Contains(voters, m.ID) {
			running++
		}
	}
	quorum := v.Config.Majority(len(voters))
	if running >= quorum {
		return ""
	}
	return cmp.Or(f.restoring(), f.app.look.t("notice.too-few-left", "left", running, "n", len(voters), "need", quorum))
}

func (f faults) restoring() string {
	restoring := func(m *state.MemberView) bool { return m.DownReason == state.DownRestoring }
	if slices.ContainsFunc(f.view().Members, restoring) {
		return f.app.look.t("notice.restoring")
	}
	return ""
}

func (f faults) noTarget() string {
	switch {
	case f.target() != raft.None:
		return ""
	case f.noQuorum() != "":
		return f.noQuorum()
	case f.app.opt.Buttons: // the device may have no keyboard
		return f.app.look.t("notice.nobody-leads-tap")
	}
	return f.app.look.t("notice.nobody-leads", "n", len(f.view().Members))
}

func (f faults) targetDown() string {
	if reason := f.noTarget(); reason != "" {
		return reason
	}
	switch m := f.view().Members[f.target()-1]; {
	case m.DownReason == state.DownRestoring:
		return f.app.look.t("notice.member-restoring", "n", m.ID)
	case !m.Up:
		return f.app.look.t("notice.member-down", "n", m.ID)
	}
	return ""
}

// noCrashTarget returns the reason why the crash key is disabled, or "". Unless a member is selected, the key is
// disabled once the quorum is lost, because further crashes would change nothing.
func (f faults) noCrashTarget() string {
	if f.app.display.member() == raft.None && f.noQuorum() != "" {
		return f.noQuorum()
	}
	return f.targetDown()
}

func (f faults) noPowerTarget() string {
	if f.app.display.member() == raft.None && !f.fsyncOn() && f.powerTargets() != "" {
		return ""
	}
	return f.noCrashTarget()
}

func (f faults) cannotCampaign() string {
	if reason := f.targetDown(); reason != "" {
		return reason
	}
	if m := f.view().Members[f.target()-1]; m.IsLeader() {
		return f.app.look.t("notice.leads-already", "n", m.ID)
	}
	return ""
}

func (f faults) noneDown() string {
	if len(f.restartTargets()) == 0 {
		return cmp.Or(f.restoring(), f.app.look.t("notice.nobody-down"))
	}
	return ""
}

func (f faults) noLeader() string {
	if f.view().Leader() == nil {
		return f.app.look.t("notice.no-leader")
	}
	return ""
}

func (f faults) singleMember() string {
	if len(f.app.session.View().Members) < 2 {
		return f.app.look.t("notice.one-member")
	}
	return ""
}
