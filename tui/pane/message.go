package pane

import (
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// detail is how much of a message its label tells.
type detail uint8

const (
	full  detail = iota // n2▸x=9
	brief               // ▸x=9
	tiny                // ▸
	details
)

// label is how a message is written in each detail.
type label struct {
	msg   *transport.Message
	text  [details]string
	width [details]int
}

// labels keeps the labels of the messages in flight, in the order of the view's flights. A message is
// immutable, so its label is made once.
type labels struct {
	view    *state.View
	glyphs  *theme.Glyphs
	lang    i18n.Lang
	current []label
	before  []label
	buf     line
}

// sync makes current parallel to v.Flights.
func (l *labels) sync(v *state.View, g *theme.Glyphs, lang i18n.Lang) {
	if l.view == v && l.glyphs == g && l.lang == lang {
		return
	}
	l.before, l.current = l.current, l.before[:0]
	old := l.before
	if l.glyphs != g || l.lang != lang {
		old = nil
	}
	l.view, l.glyphs, l.lang = v, g, lang
	for i := range v.InFlight {
		m := v.InFlight[i].Message
		for len(old) > 0 && old[0].msg.ID < m.ID {
			old = old[1:]
		}
		if len(old) > 0 && old[0].msg == m {
			l.current = append(l.current, old[0])
			continue
		}
		l.current = append(l.current, l.make(m, g))
	}
}

func (l *labels) make(m *transport.Message, g *theme.Glyphs) label {
	out := label{msg: m}
	for d := full; d < details; d++ {
		l.buf = appendLabel(l.buf[:0], m, d, g, l.lang)
		out.text[d] = string(l.buf)
		out.width[d] = frame.Width(out.text[d])
	}
	return out
}

// isReply reports whether the message answers another one.
func isReply(t raft.MessageType) bool {
	switch t {
	case raft.MsgAppResp, raft.MsgVoteResp, raft.MsgHeartbeatResp, raft.MsgReadIndexResp, raft.MsgPreVoteResp:
		return true
	}
	return false
}

// messageWords say what a message wants, in the words of the stage. What an append brings says itself.
var messageWords = [...]i18n.Label{
	raft.MsgAppResp:        i18n.Got,
	raft.MsgVote:           i18n.VoteAsked,
	raft.MsgVoteResp:       i18n.Yes,
	raft.MsgSnap:           i18n.AllData,
	raft.MsgHeartbeat:      i18n.ILead,
	raft.MsgHeartbeatResp:  i18n.Here,
	raft.MsgTransferLeader: i18n.HandOver,
	raft.MsgTimeoutNow:     i18n.LeadNow,
	raft.MsgReadIndex:      i18n.ReadAsked,
	raft.MsgReadIndexResp:  i18n.ReadAt,
	raft.MsgPreVote:        i18n.WinAsked,
	raft.MsgPreVoteResp:    i18n.Yes,
}

// appendLabel appends the label of m: its sender, its direction, and what it wants or brings.
func appendLabel(b line, m *transport.Message, d detail, g *theme.Glyphs, l i18n.Lang) line {
	if d == full {
		b = b.member(m.From)
	}
	if isReply(m.Type) {
		b = b.glyph(g.Reply)
	} else {
		b = b.glyph(g.Request)
	}
	if d == tiny {
		return b
	}
	switch n := len(m.Entries); {
	case n > 0:
		b = b.text(payload(&m.Entries[0], 8, string(g.Ellipsis)))
		if n > 1 {
			b = b.text(" +").int(int64(n - 1))
		}
	case m.Type == raft.MsgApp || m.Type == raft.MsgProp:
		b = b.text(i18n.Say(l, i18n.CommitTo)).text(" ").num(uint64(m.Commit))
	case m.Reject:
		b = b.text(i18n.Say(l, i18n.No))
	case int(m.Type) < len(messageWords):
		b = b.text(i18n.Say(l, messageWords[m.Type]))
	}
	if m.Type == raft.MsgAppResp || m.Type == raft.MsgReadIndexResp {
		b = b.text(" ").num(uint64(m.Index))
	}
	if m.Duplicate {
		b = b.text(" ×2")
	}
	return b
}
