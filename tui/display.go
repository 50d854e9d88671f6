package tui

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/screen"
	"etcdscope/tui/view"
	"etcdscope/tui/view/views"
)

// panel pairs a screen with the input from which the screen was last drawn. A twin run (two runs shown side by side)
// has one panel per run.
type panel struct {
	*screen.Screen
	in screen.Input
}

func newPanel() panel { return panel{Screen: screen.New(views.All()...)} }

// display tracks the current view and selection.
type display struct {
	*runs
	main  panel
	right panel // the twin's panel

	selection view.Selection
	causes    []uint64 // highlighted causal chain, in ascending order
	projector bool
	largeLogs bool
	auth      bool   // whether the member view shows users, roles and permissions
	dragging  bool   // whether the mouse was pressed on the timeline
	returnTo  string // view that esc returns to after a jump to another view, or ""

	restoredView string // view in which free play began, or "" if the view is not to be saved
}

// reset resets the display for a new session, except for projector mode.
func (d *display) reset() {
	d.main = newPanel()
	d.largeLogs, d.auth, d.returnTo = false, false, ""
	d.deselect()
}

func (d *display) deselect() { d.selection, d.causes = view.Selection{}, nil }

// show switches to the view with the given name, which may be an alias from cue.Screens.
func (d *display) show(name string) {
	d.largeLogs, d.auth, d.returnTo = name == cue.Logs, name == cue.Auth, ""
	if name = cue.ViewOf(name); d.mode.hidesView(name) {
		d.notices.warn(d.mode.locked())
		return
	}
	d.main.Show(name)
}

// jump switches to another view and selects s. It remembers the previous view so that esc can return there.
func (d *display) jump(name string, s view.Selection) {
	from := d.returnTo
	if from == "" && d.main.Current() != name {
		from = d.main.Current()
	}
	d.show(name)
	d.selection, d.returnTo = s, from
}

// cycle switches to the next or, if step is negative, the previous view that is not hidden.
func (d *display) cycle(step int) {
	names := d.main.Names()
	at := slices.Index(names, d.main.Current())
	for range names {
		if at = (at + step + len(names)) % len(names); !d.mode.hidesView(names[at]) {
			d.show(names[at])
			return
		}
	}
}

func (d *display) toggleInspector() {
	p := d.focusedPanel()
	p.Inspect(!p.Inspecting())
}

// onCluster reports whether the cluster view is shown.
func (d *display) onCluster() bool { return d.main.Current() == cue.Cluster }

// toggleMember switches between the cluster view and the member view.
func (d *display) toggleMember() {
	if d.onCluster() {
		d.show(cue.Member)
	} else {
		d.show(cue.Cluster)
	}
}

// openList opens a dialog that lists the views.
func (d *display) openList() {
	look := &d.look
	list := &dialog.List{Title: look.t("notice.views"), Reopen: d.openList}
	for i, name := range d.main.Names() {
		if name == d.main.Current() {
			list.Selected = i
		}
		list.Choices = append(list.Choices, dialog.Choice{
			Name: look.t("view." + name + ".tab"), Note: look.t("view-summary." + name), Do: func() { d.show(name) },
		})
	}
	d.dialogs.Open(list)
}

// back undoes the most recent step of navigation and reports whether there was one.
func (d *display) back() bool {
	switch p := d.focusedPanel(); {
	case p.Inspecting():
		p.Inspect(false)
	case d.returnTo != "":
		d.show(d.returnTo)
		d.deselect()
	case d.selection != view.Selection{} || d.causes != nil:
		d.deselect()
	default:
		return false
	}
	return true
}

// member returns the selected member, or raft.None if that member does not exist in the run that has the focus.
func (d *display) member() raft.ID {
	if int(d.selection.Member) > len(d.focused().View().Members) {
		return raft.None
	}
	return d.selection.Member
}

func (d *display) selectMember(id raft.ID) {
	d.selection = view.Selection{Kind: view.Member, Member: id}
}

// message returns the selected message if it is still in flight, or nil.
func (d *display) message() *transport.InFlight {
	flights := d.session.View().InFlight
	if i := slices.IndexFunc(flights, func(f transport.InFlight) bool { return f.ID == d.selection.Message }); i >= 0 {
		return &flights[i]
	}
	return nil
}

// BannerText returns the banner's sentence about the current situation in the given language.
func (a *App) BannerText(l i18n.Lang) string {
	return a.display.main.Sentence(l, a.display.main.in.Names)
}

func (d *display) focusedPanel() *panel {
	if d.rightFocused {
		return &d.right
	}
	return &d.main
}

// panelAt focuses and returns the panel that is drawn in column x.
func (d *display) panelAt(x int) *panel {
	if d.hasTwin() && !d.narrow() {
		d.rightFocused = x >= d.w/2
	}
	return d.focusedPanel()
}

// selectedRequest returns the selected client request, or nil.
func (d *display) selectedRequest() *api.Op {
	if s := d.selection; s.Kind == view.Request {
		for _, op := range slices.Backward(d.focused().View().Ops) {
			if op.ID == s.Op {
				return op
			}
		}
	}
	return nil
}
