package pane

import (
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/block"
)

// storage says what is below the keys: what of them is on disk, and how much room and history there is.
func (p *MVCC) storage(l *block.List, s *Input, m *state.MemberView) {
	t, v := s.Theme, m.Store
	fact := func(label, words i18n.String, args ...string) {
		l.Fact(block.Detail, t.Text, s.tell(label), s.tell(words, args...))
	}
	for _, a := range m.Alarms {
		p.buf = p.buf[:0].text(a.Kind.String()).text(" ").member(a.Member)
		l.Fact(block.Proof, t.Warn, s.say("store.alarm"), string(p.buf))
	}
	words := i18n.Text("store.has")
	switch {
	case m.BackendBusy:
		words = i18n.Text("store.writes")
	case v.Pending > 0:
		words = i18n.Text("store.waits")
	}
	fact(i18n.Text("store.disk"), words, "rev", i18n.Number(v.CommittedRevision))
	p.buf = p.buf[:0].size(v.Size)
	if m.Quota > 0 {
		p.buf = p.buf.text(" / ").size(m.Quota)
	}
	size := string(p.buf)
	p.buf = p.buf[:0]
	for _, bucket := range v.Buckets() {
		if bucket.Rows == 0 {
			continue
		}
		if len(p.buf) > 0 {
			p.buf = p.buf.text(", ")
		}
		p.buf = p.buf.text(string(bucket.Name)).text(" ").int(bucket.Rows)
	}
	if len(p.buf) == 0 {
		p.buf = p.buf.text("0")
	}
	fact(i18n.Text("store.file"), i18n.Text("store.size"), "size", size, "rows", string(p.buf))
	if m.Defrag.Total > 0 {
		n, of := i18n.Number(int64(m.Defrag.Rows)), i18n.Number(int64(m.Defrag.Total))
		fact(i18n.Text("store.defrag"), i18n.Text("store.rewrites"), "n", n, "of", of)
	}
	if v.Compacting > 0 {
		n, of := i18n.Number(max(0, v.CompactingNext)), i18n.Number(v.Compacting)
		fact(i18n.Text("store.compact"), i18n.Text("store.deletes"), "n", n, "of", of)
	} else if v.CompactRevision > 0 {
		fact(i18n.Text("store.compact"), i18n.Text("store.done"), "n", i18n.Number(v.CompactRevision))
	}
}
