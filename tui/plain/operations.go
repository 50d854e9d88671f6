package plain

import (
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// reportOperations prints the conditions in progress: alarms, leadership transfers, membership changes and disk faults.
func (t *repl) reportOperations(v *state.View) {
	if m := v.Leader(); m != nil {
		t.leading(m)
	}
	for _, m := range v.Members {
		t.faults(m)
	}
}

// faults prints the disk faults of m.
func (t *repl) faults(m *state.MemberView) {
	for i := range m.Disk.Faults {
		t.say("plain.disk", "who", i18n.Member(m.ID), "fault", &m.Disk.Faults[i])
	}
}

// leading prints the operations in progress on the leader m.
func (t *repl) leading(m *state.MemberView) {
	r, who := &m.Raft, i18n.Member(m.ID)
	for _, a := range m.Alarms {
		t.say("plain.alarm", "who", i18n.Member(a.Member), "kind", a.Kind)
	}
	if m.Auth != nil && m.Auth.Enabled {
		var users []string
		for _, u := range m.Auth.Users {
			users = append(users, u.Name)
		}
		t.say("plain.users", "list", strings.Join(users, t.text("word.list-comma")))
	}
	if r.Transferee != raft.None {
		t.say("plain.hands-over", "who", who, "other", i18n.Member(r.Transferee))
	}
	if r.Conf.Joint() {
		t.say("plain.voters-change",
			"who", i18n.MemberList(t.lang(), r.Conf.Voters),
			"other", i18n.MemberList(t.lang(), r.Conf.VotersOutgoing))
	}
	if e, ok := r.PendingChange(); ok {
		t.say("plain.change-pending", "index", e.Index)
	}
	for i := range r.Progress {
		if p := &r.Progress[i]; p.State == raft.StateSnapshot {
			t.say("plain.gets-snapshot", "who", i18n.Member(p.ID))
		}
	}
	if n := r.Reads.Pending + r.Reads.Waiting; n > 0 {
		t.say("plain.reads-wait", "who", who, "n", n)
	}
}
