package pane

import (
	"bytes"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/block"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/watch"
)

// watchStates say how far a watch is.
var watchStates = [...]string{
	"watch-state.synced", "watch-state.unsynced", "watch-state.victim", "watch-state.cancelled",
}

// follow fills the table of watchers: what each follows, and how much of it it has.
func (p *MVCC) follow(s *Input, m *state.MemberView) {
	t, all := s.Theme, &p.watchers
	all.Plain = true
	all.Begin(t, false, block.Column{}, block.Column{}, block.Column{}, block.Column{Grow: true})
	for i := range m.Watchers {
		w := &m.Watchers[i]
		st, sign := watcherLook(t, w.State)
		all.Row(i)
		all.Sign(st, sign, "")
		all.Bytes(t.Text, p.buf[:0].text(s.say("key-table.watcher")).num(uint64(w.ID)))
		p.buf = appendRange(p.buf[:0], s.lang(), w, string(t.Glyph.Ellipsis))
		all.Bytes(t.Text, p.buf)
		behind := i18n.Number(max(0, m.Store.Revision+1-w.NextRev))
		p.buf = p.buf[:0].text(s.say(watchStates[min(int(w.State), len(watchStates)-1)], "n", behind))
		if w.Queued > 0 {
			p.buf = p.buf.text(s.say("key-table.queue")).count(w.Queued, w.Buffer)
		}
		all.Bytes(t.Text, p.buf)
	}
}

func watcherLook(t *theme.Theme, state watch.State) (frame.Style, rune) {
	switch state {
	case watch.Synced:
		return t.WatchSynced, t.Glyph.WatchSynced
	case watch.Unsynced:
		return t.WatchUnsynced, t.Glyph.WatchUnsynced
	case watch.Victim:
		return t.WatchVictim, t.Glyph.WatchVictim
	}
	return t.WatchCancelled, t.Glyph.WatchCancelled
}

// appendRange writes a watcher's range as etcdctl is told it: one key, a prefix, all from a key on, or two ends.
func appendRange(b line, l i18n.Lang, at *watch.Watcher, tail string) line {
	key := frame.Truncate(clip(at.Key), keyCells, tail)
	switch {
	case at.End == nil:
		return b.text(key)
	case len(at.End) == 0:
		return b.text(i18n.Text("key-table.from").With(l, "key", key))
	case isPrefix(at.Key, at.End):
		return b.text(i18n.Text("key-table.prefix").With(l, "key", key))
	}
	return b.text("[").text(key).text(", ").text(frame.Truncate(clip(at.End), keyCells, tail)).text(")")
}

// isPrefix reports whether end is the first key behind all keys that begin with key.
func isPrefix(key, end []byte) bool {
	n := len(end) - 1
	if n < 0 || n >= len(key) || key[n] == 0xff || end[n] != key[n]+1 {
		return false
	}
	for _, c := range key[n+1:] {
		if c != 0xff {
			return false
		}
	}
	return bytes.Equal(key[:n], end[:n])
}
