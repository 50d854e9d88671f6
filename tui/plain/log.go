package plain

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// log prints the latest entries of a member's log. Without a member, it compares all logs.
func (t *repl) log(of string) {
	if of == "" && t.selected != raft.None {
		of = i18n.Member(t.selected)
	}
	if of == "" || t.detail < event.LevelSummary {
		t.look("logs " + of)
		return
	}
	if t.lesson != nil && slices.Contains(t.lesson.View().Hidden, "logs") {
		t.printError(lessons.ErrUnanswered)
		return
	}
	m := t.findMember(of)
	if m == nil {
		return
	}
	r := &m.Raft
	if r.Last < r.First {
		t.say("plain.log-empty", "who", i18n.Member(m.ID))
		return
	}
	t.say("plain.log-ends", "who", i18n.Member(m.ID), "last", r.Last)
	for i := max(r.First, r.Last-min(r.Last, firstLines-1)); i <= r.Last; i++ {
		if e, ok := r.Entry(i); ok {
			t.entry(r, &e)
		}
	}
}

// entry prints what a log entry writes and its state on the member.
func (t *repl) entry(r *raft.View, e *raft.Entry) {
	what := i18n.Value(t.lang(), t.reader.EntryEffect(t.s.View(), r, e))
	if what == "" {
		what = t.text("entry.own")
	}
	state := t.text("entry.stored")
	switch {
	case e.Index <= r.Applied && !t.reader.TookEffect(t.s.View(), e):
		state = t.text("entry.changed-nothing")
	case e.Index <= r.Applied:
		state = t.text("entry.applied")
	case e.Index <= r.Commit:
		state = t.text("entry.committed")
	case e.Index > r.DurableIndex:
		state = t.text("entry.not-on-disk")
	case t.s.View().Committed(e):
		state = t.text("entry.not-known-here")
	}
	t.say("plain.entry", "index", e.Index, "what", what, "state", state)
}
