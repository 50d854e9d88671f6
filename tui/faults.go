package tui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/fuzz"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/view"
)

// faults implements the put key and the fault injection keys. These keys act on the selected member or, if none is
// selected, on the leader. The methods used as binding.disabled return the reason why a key is disabled, or "".
type faults struct {
	noHooks
	*runs
	display *display
	exec    *executor
}

// beforeCommand opens the rule menu for a rule command without arguments.
func (f *faults) beforeCommand(_ string, call *command.Call) bool {
	if call.Action != command.Help || call.Spec.Name == "help" {
		return false
	}
	f.openRules()
	return true
}

func (f *faults) view() *state.View { return f.focused().View() }

// target returns the selected member, or else the leader with the highest term, or else raft.None.
func (f *faults) target() raft.ID {
	return cmp.Or(f.display.member(), raft.ID(f.view().LeaderID()))
}

// memberName returns the name of a member, or "" for raft.None.
func memberName(id raft.ID) string {
	if id == raft.None {
		return ""
	}
	return i18n.Member(id)
}

// expand replaces the placeholders {member}, {powered}, {down}, {write} and {message} in a command or a label.
func (f *faults) expand(text string) string {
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
	replace("{message}", func() string { return "#" + strconv.FormatUint(f.display.selection.Message, 10) })
	return strings.TrimRight(text, " ")
}

// selectDigit selects a member, or deselects it if it was selected.
func (f *faults) selectDigit(key string) {
	id := raft.ID(key[0] - '0')
	switch {
	case int(id) > len(f.view().Members):
		f.notices.warn(f.look.t("notice.no-such-member", "n", id))
		return
	case f.display.selection == view.Selection{Kind: view.Member, Member: id}:
		f.display.deselect()
	default:
		f.display.selectMember(id)
	}
	if f.opt.Buttons {
		f.announceSelection()
	}
}

// announceSelection shows a notice that explains which member the other keys now act on.
func (f *faults) announceSelection() {
	switch id := f.display.member(); {
	case id == raft.None:
		f.notices.info(f.look.t("notice.nobody-chosen"))
	case f.view().Members[id-1].Up:
		f.notices.info(f.look.t("notice.chosen", "who", memberName(id)))
	default:
		f.notices.info(f.look.t("notice.chosen-down", "who", memberName(id)))
	}
}

func (f *faults) selectLeader() { f.display.selectMember(f.view().Leader().ID) }

func (f *faults) digitRange() string { return "1-" + strconv.Itoa(len(f.view().Members)) }

// endpoint returns the member to which requests are sent: the selected member, or raft.None. On the web page a selected
// member that is down is ignored, because users select such a member only in order to restart it.
func (f *faults) endpoint() raft.ID {
	if id := f.display.member(); id != raft.None && (!f.opt.Buttons || f.view().Members[id-1].Up) {
		return id
	}
	return raft.None
}

func (f *faults) put() {
	line, _ := f.mode.nextPut(f.endpoint())
	f.exec.run(line)
}

// putLabel returns the key bar label of the put key. The label includes the member that will receive the put only when
// the choice of member matters.
func (f *faults) putLabel() string {
	_, via := f.mode.nextPut(f.endpoint())
	anywhere := via == raft.None || f.endpoint() == raft.None && !f.mode.traits().guided && !f.partitioned()
	switch booking := f.booking(); {
	case anywhere && booking:
		return f.look.t("notice.book")
	case anywhere:
		return f.look.t("notice.write")
	case booking:
		return f.look.t("notice.book-at", "who", memberName(via))
	}
	return f.look.t("notice.write-to") + memberName(via)
}

// restartTargets returns the members that the restart key acts on: the selected member, whether up or down, or else all
// cluster members that are down.
func (f *faults) restartTargets() (names []string) {
	selected := f.display.member()
	for _, m := range f.view().Members {
		if m.ID == selected || selected == raft.None && f.view().AwaitsRestart(m) {
			names = append(names, i18n.Member(m.ID))
		}
	}
	return names
}

func (f *faults) restartLabel() string {
	if names := f.restartTargets(); len(names) == 1 {
		return names[0]
	}
	return f.look.t("notice.all")
}

func (f *faults) restart() { f.exec.run("restart " + strings.Join(f.restartTargets(), " ")) }

func (f *faults) togglePause() {
	verb := "pause "
	if f.view().Members[f.target()-1].Paused {
		verb = "resume "
	}
	f.exec.run(verb + memberName(f.target()))
}

// partition isolates a minority that includes the leader. If there is a partition already, it opens the editor.
func (f *faults) partition() {
	v := f.session.View()
	if v.Links.AnyCut() {
		f.dialogs.Open(dialog.NewPartition(v, min(max(int(f.target()), 1), len(v.Members))-1, f.exec.run))
		return
	}
	connectivity := explain.ConnectivityOf(v)
	f.exec.run(dialog.IsolateCommand(v, connectivity.Minority()))
}

// healAll heals the network, resumes paused members and restarts those that are down, as one undoable action.
func (f *faults) healAll() {
	from := f.session.Pos()
	f.exec.run("heal")
	var down, paused []string
	v := f.session.View()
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
		f.exec.run("resume " + strings.Join(paused, " "))
	}
	if len(down) > 0 {
		f.exec.run("restart " + strings.Join(down, " "))
	}
	f.exec.batch = issuedSince(f.session, from)
}

func (f *faults) openRules() {
	on := func(rule string) bool { return f.session.View().Config.On(rule) }
	examples, err := fuzz.Counterexamples()
	f.notices.report(err)
	(&dialog.RuleMenu{Host: f.dialogHost(), On: on, Command: f.exec.run, Examples: examples}).Show()
}

// partitioned reports whether the network is partitioned.
func (f *faults) partitioned() bool {
	c := f.display.main.in.Connectivity
	return c != nil && c.Groups > 1
}

// healthy reports whether all members are running and connected.
func (f *faults) healthy() bool {
	v := f.view()
	return v.Links.Healthy() && !slices.ContainsFunc(v.Members, func(m *state.MemberView) bool {
		return m.Paused || v.AwaitsRestart(m)
	})
}

// fsyncOn reports whether fsync is enabled in the session and in its twin, if any. With fsync disabled, the key bar
// offers a power loss instead of a crash.
func (f *faults) fsyncOn() bool { return f.twinRun.WithoutFsync(f.session) == nil }

// powerTargets returns the members that the power-off key acts on, as command arguments. If fsync is disabled and no
// member is selected, these are all members, because a single member would recover its lost entries from its peers.
func (f *faults) powerTargets() string {
	if f.display.member() != raft.None || f.fsyncOn() {
		return memberName(f.target())
	}
	ids := explain.PoweredOn(f.view())
	if len(ids) == len(f.view().Members) {
		return "all"
	}
	return strings.Join(i18n.MemberNames(ids), " ")
}

func (f *faults) noQuorum() string {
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
	return cmp.Or(f.restoring(), f.look.t("notice.too-few-left", "left", running, "n", len(voters), "need", quorum))
}

func (f *faults) restoring() string {
	restoring := func(m *state.MemberView) bool { return m.DownReason == state.DownRestoring }
	if slices.ContainsFunc(f.view().Members, restoring) {
		return f.look.t("notice.restoring")
	}
	return ""
}

func (f *faults) noTarget() string {
	switch {
	case f.target() != raft.None:
		return ""
	case f.noQuorum() != "":
		return f.noQuorum()
	case f.opt.Buttons: // the device may have no keyboard
		return f.look.t("notice.nobody-leads-tap")
	}
	return f.look.t("notice.nobody-leads", "n", len(f.view().Members))
}

func (f *faults) targetDown() string {
	if reason := f.noTarget(); reason != "" {
		return reason
	}
	switch m := f.view().Members[f.target()-1]; {
	case m.DownReason == state.DownRestoring:
		return f.look.t("notice.member-restoring", "n", m.ID)
	case !m.Up:
		return f.look.t("notice.member-down", "n", m.ID)
	}
	return ""
}

// noCrashTarget returns the reason why the crash key is disabled, or "". Unless a member is selected, the key is
// disabled once the quorum is lost, because further crashes would change nothing.
func (f *faults) noCrashTarget() string {
	if f.display.member() == raft.None && f.noQuorum() != "" {
		return f.noQuorum()
	}
	return f.targetDown()
}

func (f *faults) noPowerTarget() string {
	if f.display.member() == raft.None && !f.fsyncOn() && f.powerTargets() != "" {
		return ""
	}
	return f.noCrashTarget()
}

func (f *faults) cannotCampaign() string {
	if reason := f.targetDown(); reason != "" {
		return reason
	}
	if m := f.view().Members[f.target()-1]; m.IsLeader() {
		return f.look.t("notice.leads-already", "n", m.ID)
	}
	return ""
}

func (f *faults) noneDown() string {
	if len(f.restartTargets()) == 0 {
		return cmp.Or(f.restoring(), f.look.t("notice.nobody-down"))
	}
	return ""
}

func (f *faults) noLeader() string {
	if f.view().Leader() == nil {
		return f.look.t("notice.no-leader")
	}
	return ""
}

func (f *faults) singleMember() string {
	if len(f.session.View().Members) < 2 {
		return f.look.t("notice.one-member")
	}
	return ""
}
