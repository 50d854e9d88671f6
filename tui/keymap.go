package tui

import (
	"cmp"
	"slices"

	"etcdscope/lessons/i18n"
)

// keyGroup is a section of the help. Its title is the message "key-group.GROUP".
type keyGroup string

const (
	lessonKeys  keyGroup = "lesson"
	twinKeys    keyGroup = "twin"
	viewKeys    keyGroup = "views"
	timeKeys    keyGroup = "time"
	faultKeys   keyGroup = "faults"
	messageKeys keyGroup = "messages"
	explainKeys keyGroup = "explain"
	historyKeys keyGroup = "history"
	programKeys keyGroup = "program"
)

// binding connects keys to an action. The key bar, the help and docs/keys.md are generated from the bindings. The
// texts are the messages "key.NAME" (help), "key.NAME.sign" (the key as displayed) and "key.NAME.bar" (key bar).
type binding struct {
	name  string
	keys  []string // key names, as in Bubble Tea
	group keyGroup

	// A binding's action is given by one of the next three fields; the first that is set is used.
	doKey   func(key string)
	do      func()
	command string // a command line with the placeholders of faults.expand; also shown in the help

	lockable bool // whether the binding is disabled while mode.locked returns a reason
	animated bool // whether the action is animated; if not, any playback is ended first

	active   func() bool   // reports whether the binding exists now; nil means always
	disabled func() string // returns the reason why the binding is disabled, or ""; may be nil
	offered  func() bool   // reports whether the key bar shows the binding; nil means always
	label    func() string // replaces the displayed key in the key bar; may be nil
}

func (b *binding) isActive() bool { return b.active == nil || b.active() }

func (b *binding) reason() string {
	if b.disabled == nil {
		return ""
	}
	return b.disabled()
}

func (b *binding) displayKey() string   { return i18n.Text("key." + b.name + ".sign")[i18n.English] }
func (b *binding) help() i18n.String    { return i18n.Text("key." + b.name) }
func (b *binding) barText() i18n.String { return i18n.Text("key." + b.name + ".bar") }

// inGroup assigns the bindings to a group and returns them.
func inGroup(g keyGroup, bindings ...binding) []binding {
	for i := range bindings {
		bindings[i].group = g
	}
	return bindings
}

// keyMap finds and runs the binding of a key.
type keyMap struct {
	*runs
	clock  *playClock
	exec   *executor
	faults *faults

	bindings []binding // in order of precedence
}

func (m *keyMap) bind(lists ...[]binding) { m.bindings = slices.Concat(lists...) }

// find returns the binding for a key, or nil. A disabled lesson binding gives way to a later binding for the same key.
// If there is no such binding, find returns the disabled one, so that the caller can show why the key is disabled.
func (m *keyMap) find(key string) *binding {
	var fallback *binding
	for i := range m.bindings {
		switch b := &m.bindings[i]; {
		case !slices.Contains(b.keys, key) || !b.isActive():
		case b.group == lessonKeys && b.reason() != "":
			fallback = cmp.Or(fallback, b)
		default:
			return b
		}
	}
	return fallback
}

// named returns the binding with the given name, or nil.
func (m *keyMap) named(name string) *binding {
	for i := range m.bindings {
		if m.bindings[i].name == name {
			return &m.bindings[i]
		}
	}
	return nil
}

// press runs a binding or, if the binding is disabled, shows the reason.
func (m *keyMap) press(b *binding, key string) {
	if reason := m.disabled(b); reason != "" {
		m.notices.warn(reason)
		return
	}
	if !b.animated {
		m.clock.endPlayback()
	}
	m.exec.byKey(func() {
		switch {
		case b.doKey != nil:
			b.doKey(key)
		case b.do != nil:
			b.do()
		default:
			m.exec.run(m.faults.expand(b.command))
		}
	})
}

// disabled returns the reason why b is disabled, or "".
func (m *keyMap) disabled(b *binding) string {
	if b.lockable {
		if reason := m.mode.locked(); reason != "" {
			return reason
		}
	}
	return b.reason()
}
