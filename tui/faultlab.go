package tui

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/monitor"
	"etcdscope/tui/view"
)

// The keys of the fault lab.
const (
	faultMenuKey = "I"
	workloadKey  = "O"
	chaosKey     = "*"
)

// faultLab implements the fault menu, the keys for workload and chaos, and the panel of active faults.
type faultLab struct {
	noHooks
	*runs
	display *display
	clock   *playClock
	exec    *executor
	faults  *faults
}

func (l *faultLab) bindings() []binding {
	return inGroup(faultKeys,
		binding{name: "inject", keys: keys(faultMenuKey), lockable: true, do: l.openMenu, offered: l.idle},
		binding{name: "workload", keys: keys(workloadKey), lockable: true, command: "workload", do: func() {
			l.toggle("workload", l.session.View().Workload)
		}},
		binding{name: "chaos", keys: keys(chaosKey), lockable: true, command: "chaos", do: func() {
			l.toggle("chaos", l.session.View().Chaos)
		}},
	)
}

// idle reports whether there is nothing for the panel to show. Otherwise the panel names the key of the menu.
func (l *faultLab) idle() bool {
	v := l.session.View()
	return v.Workload == "" && v.Chaos == "" && len(v.Faults()) == 0
}

// toggle starts a generator with its defaults, or stops it if it is running.
func (l *faultLab) toggle(name, running string) {
	if running != "" {
		name += " off"
	}
	l.run(name)
}

// run executes commands as one undoable action. A generator does nothing while time stands still, so starting or
// stopping one also resumes the clock.
func (l *faultLab) run(lines ...string) {
	from, before := l.session.Pos(), l.session.View()
	if !l.runAll(lines...) {
		return
	}
	l.exec.batch = issuedSince(l.session, from)
	if v := l.session.View(); v.Workload != before.Workload || v.Chaos != before.Chaos {
		l.clock.resume()
	}
}

// runAll executes commands until one fails, and reports whether none did.
func (l *faultLab) runAll(lines ...string) bool {
	l.notices.clear()
	for _, line := range lines {
		if l.exec.byKey(func() { l.exec.run(line) }); l.notices.failed {
			return false
		}
	}
	return true
}

// openMenu opens the fault menu at the tab for the selection.
func (l *faultLab) openMenu() {
	sel := l.display.selection
	m := &dialog.FaultMenu{
		View: l.session.View, Run: l.run, TearWAL: l.tearWAL, Member: l.faults.target(), Message: sel.Message,
		Edit: func(line string) { l.prompt.Start(""); l.prompt.Set(line) },
	}
	if f := l.display.message(); f != nil {
		m.Tab, m.Member, m.Peer = dialog.FaultTab(fault.Message), f.From, f.To
	}
	if op := l.display.selectedRequest(); op != nil {
		m.Tab, m.Client = dialog.FaultTab(fault.Client), op.Client()
	}
	if sel.Kind == view.WALRecord && !l.display.onCluster() { // the cluster view does not show the selected record
		m.Tab = dialog.FaultTab(fault.Disk)
	}
	l.dialogs.Open(m)
}

// tearWAL cuts a member's power while it writes a WAL record of several sectors, and then inspects that record.
func (l *faultLab) tearWAL(id raft.ID) {
	who, from := memberName(id), l.session.Pos()
	if !l.session.View().Members[id-1].Up {
		l.notices.warn(l.look.t("notice.member-down", "n", id))
		return
	}
	ok := l.runAll("run until size(leaders()) > 0 max 30s", "put torn x --val-size 700 --via leader") &&
		l.runToWALWrite(id, l.session.Event(l.session.Pos()).Op) && l.runAll("disk tear "+who+" wal 1", "poweroff "+who)
	if l.exec.batch = issuedSince(l.session, from); !ok {
		return
	}
	disk := &l.session.View().Members[id-1].Disk
	for i := range disk.Records {
		r := &disk.Records[i]
		if stored, found := disk.Frame(r); found && stored.State == wal.Torn {
			l.display.jump(cue.Member, view.Selection{Kind: view.WALRecord, Member: id, File: r.File, Offset: r.Offset})
			l.display.focusedPanel().Inspect(true)
			l.notices.info(l.look.t("fault-menu.torn", "who", who))
			return
		}
	}
}

// runToWALWrite runs until a member has written the entry of a request to its WAL, and reports whether it did so before
// the request timed out.
func (l *faultLab) runToWALWrite(id raft.ID, request api.OpID) bool {
	s := l.session
	defer l.clock.sync()
	for end := s.Now() + s.View().Config.Timing.Request; s.Now() < end; {
		if _, err := s.RunTo(end, 1); err != nil {
			l.notices.report(err)
			return false
		}
		if e := s.Event(s.Pos()); e.Kind == event.WALWrite && e.Member == id {
			ops, _ := s.View().OpsInRange(api.OpRange{First: request, Last: request})
			if len(ops) > 0 && ops[0].Index != 0 && e.WALSave().Last >= ops[0].Index {
				return true
			}
		}
	}
	l.notices.warn(l.look.t("fault-menu.no-write", "who", memberName(id)))
	return false
}

// drawFooter draws the active faults and the charts. Lessons and presentations describe their faults themselves, and
// on a projector the view needs the row.
func (l *faultLab) drawFooter(r frame.Rect) frame.Rect {
	s, _ := l.clock.shownSession()
	v := s.View()
	if generating := v.Workload != "" || v.Chaos != ""; !generating && (!l.inFreePlay() || l.display.projector) {
		return r
	}
	p := monitor.Panel{
		Frame: l.frame, View: v, Theme: &l.look.theme, Lang: l.look.lang,
		MenuKey: faultMenuKey, WorkloadKey: workloadKey, ChaosKey: chaosKey, HideKeys: l.externalText,
	}
	return p.Draw(r)
}

// click removes the active fault that was clicked, and reports whether one was.
func (l *faultLab) click(hit frame.Hit) bool {
	groups := l.session.View().Faults().Groups()
	if hit.ID != monitor.RegionFault || hit.N >= len(groups) || l.mode.locked() != "" || l.clock.player.Playing() {
		return false
	}
	l.run(groups[hit.N].Repair())
	return true
}
