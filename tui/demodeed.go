package tui

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// deed is the button for what a demo did beside booking seats, or nil.
func (m *Model) deed() *screentext.Choice {
	v, l := m.s.View(), m.lang
	switch holder, locks := lessons.Holder(v); {
	case !m.books():
	case holder != nil:
		who := m.names.Client(l, holder.Client())
		text := m.word("buttons.unlock", "key", frame.Safe(holder.LockName()))
		return &screentext.Choice{Text: text, Do: func() { m.unlock(who, holder) }}
	case locks:
		nobody := func() { m.say(m.word("play.nobody-holds")) }
		return &screentext.Choice{Text: m.word("buttons.no-lock"), Off: true, Do: nobody}
	default:
		return m.quickRead(v)
	}
	return nil
}

// quickRead is the button for a serializable read, if there was one: at the same member, until another is chosen.
func (m *Model) quickRead(v *state.View) *screentext.Choice {
	i := slices.IndexFunc(v.Ops, func(o *api.Op) bool { return o.IsGet() && o.Mode() == api.Local })
	if i < 0 {
		return nil
	}
	at := cmp.Or(m.serves(), v.Ops[i].Via)
	return &screentext.Choice{
		Text: m.word("buttons.only-at", "who", nameOf(at)),
		Do:   func() { m.command(lessons.NextRead(v, at) + " --serializable") },
	}
}

// unlock lets a client give its lock back.
func (m *Model) unlock(who string, lock *api.Op) {
	if m.command("unlock " + lock.Caller.Tag); !m.notice.bad {
		m.pressedFor = 0
		m.say(m.word("play.given-back", "client", who, "key", frame.Safe(lock.LockName())))
	}
}
