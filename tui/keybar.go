package tui

import (
	"cmp"
	"slices"

	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/view"
)

// keyBar shows the key bindings to the user, both in the last row of the window and in the help dialog.
type keyBar struct {
	*runs
	display *display
	clock   *playClock
	faults  *faults
	keys    *keyMap
}

// viewHints is the placeholder for the current view's hints in a list of binding names.
const viewHints = "hints"

// freePlayBar is the key bar of free play, in display order.
var freePlayBar = []string{
	"escape", "swap-twin", "end-twin", "poweroff", "crash", "put", "partition", "heal", "inject", "select", "why",
	"follow", "requests", viewHints, "next-view", "run", "next", "previous", "tick", "find", "glossary", "prompt", "help",
}

// These lists give the order in which entries are dropped when the key bar is too narrow. The tick, prompt and help
// keys are not listed and are never dropped.
var (
	optionalKeys = []string{"find", "glossary", "previous", "select"}
	commonKeys   = []string{
		"run", "next", "next-view", "inject", "partition", "end-twin", "put", "follow", "requests", "heal", "crash",
		"poweroff", "why",
	}
	essentialKeys = []string{"swap-twin", "escape", "replay-step", "show-me", "hint", "undo"}
)

func (k *keyBar) draw(r frame.Rect) {
	f, th := k.frame, &k.look.theme
	switch d := k.dialogs.Top().(type) {
	case nil:
		if k.clock.scripted() {
			f.TextIn(r, frame.Left, th.Faint, k.look.t("screen.playback-line"))
			screentext.AddKeyRegion(f, r, "enter")
			return
		}
		width := r.W
		if k.display.projector { // the audience does not need the keys
			width = min(width, max(MinWidth, width/2))
		}
		screentext.DrawKeyHints(f, r, th, k.fit(k.offers(), width))
	case *explanation:
		screentext.DrawKeyHints(f, r, th, screentext.FitKeyHints(d.offers(), r.W, "g", "W", "w"))
	case *dialog.List:
		screentext.DrawKeys(f, r.Inset(1, 0), th.Faint, k.look.t("screen.menu-line"))
	}
}

// fit drops key bar entries until the rest fit in width cells. In the cluster view, the view's own key hints are
// dropped before the fault injection keys. In other views, the first two hints are essential, so those two are dropped
// after the fault injection keys.
func (k *keyBar) fit(offers []screentext.KeyHint, width int) []screentext.KeyHint {
	var hints []string
	for _, o := range slices.Backward(offers) {
		if o.Name == "" {
			hints = append(hints, o.Label)
		}
	}
	minor := len(hints)
	if !k.display.onCluster() || k.display.focusedPanel().Inspecting() {
		minor = max(0, minor-2)
	}
	order := slices.Concat(optionalKeys, hints[:minor], commonKeys, hints[minor:], essentialKeys)
	if !k.clock.running { // while paused, keep the run key longer
		i := slices.Index(order, "run")
		order = slices.Delete(order, i, i+1)
		order = slices.Insert(order, slices.Index(order, "put")+1, "run")
	}
	return screentext.FitKeyHints(offers, width, order...)
}

// offers returns the key hints that currently apply.
func (k *keyBar) offers() (offers []screentext.KeyHint) {
	for _, name := range k.mode.keyBar() {
		if name == viewHints {
			offers = append(offers, k.hints()...)
			continue
		}
		if b := k.keys.named(name); b.isActive() && (b.offered == nil || b.offered()) && k.keys.disabled(b) == "" {
			offers = append(offers, k.offer(b))
		}
	}
	return offers
}

// hints returns the keys of the current view and of the inspector.
func (k *keyBar) hints() (offers []screentext.KeyHint) {
	p := k.display.focusedPanel()
	for _, h := range p.Hints(&p.in) {
		offers = append(offers, screentext.KeyHint{Key: h.Key, Label: cmp.Or(h.Label, h.Key), Text: h.Text})
	}
	switch {
	case p.Inspecting():
		return append(offers, screentext.KeyHint{Key: "enter", Label: "enter", Text: k.look.t("screen.close-inspector")})
	case k.display.selection.Kind != view.Nothing:
		inspect := screentext.KeyHint{Key: "enter", Label: "enter", Text: k.look.t("screen.inspect")}
		return slices.Insert(offers, 0, inspect)
	}
	return offers
}

func (k *keyBar) offer(b *binding) screentext.KeyHint {
	o := screentext.KeyHint{
		Name: b.name, Key: b.keys[0], Label: b.displayKey(), Disabled: k.keys.disabled(b) != "",
		Text: k.faults.expand(k.look.translate(b.barText())),
	}
	switch {
	case b.label != nil: // the label is a range of keys, so the hint is not clickable
		o.Key, o.Label = "", b.label()
	case b.name == "run" && k.clock.running:
		o.Text = k.look.t("screen.pause")
	}
	return o
}

// openHelp opens the help, which lists the keys by group. The current view's keys precede the global ones.
func (k *keyBar) openHelp() {
	k.redraw() // the hints depend on what was drawn
	help := &dialog.Help{Title: k.look.t("notice.keys"), Reopen: k.openHelp}
	for i := range k.keys.bindings {
		b := &k.keys.bindings[i]
		if !b.isActive() {
			continue
		}
		if b.name == "next-view" {
			tab := k.look.t("view." + k.display.main.Current() + ".tab")
			for _, h := range k.hints() {
				help.Add(k.look.t("screen.in-view", "view", tab), h.Label, h.Text)
			}
		}
		text := k.look.translate(b.help())
		if b.command != "" {
			text += "  :" + k.faults.expand(b.command)
		}
		help.Add(k.look.t("key-group."+string(b.group)), b.displayKey(), text)
	}
	help.Add(k.look.t("key-group."+string(programKeys)), k.look.t("notice.the-mouse"), k.look.t("notice.mouse"))
	k.dialogs.Open(help)
	k.dirty = true
}
