package member

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/view"
)

// described is the maximum number of keys, and of watchers, that Describe lists.
const described = 20

// Describe implements [view.View]. It lists the steps of the highlighted request or task, and the content of each of
// the member's layers.
func (v *View) Describe(in *view.Input) []string {
	m := in.Member()
	if m == nil {
		return nil
	}
	if in.Auth {
		return describeAuth(in, m)
	}
	r := v.follow(in, m)
	role, _ := in.RoleLabel(m)
	lines := []string{api.MemberName(m.ID) + " " + role + ": " + view.ShortenValue(r.title, 200)}
	marks := [...]string{
		ahead: in.T("view.member.ahead"), done: in.T("view.member.done"),
		active: in.T("view.member.active"), failed: in.T("view.member.failed"),
	}
	if r.lossReport {
		marks[done], marks[failed] = in.T("view.member.kept"), in.T("view.member.lost")
	}
	for i := range r.steps {
		if s := &r.steps[i]; !r.idle {
			lines = append(lines, "  "+stepName(in, s)+": "+marks[s.status])
		}
	}
	lines = append(lines, cmp.Or(explanation(in, r, r.current()), downText(in, m, &v.wal)), i18n.DiskLabel(in.Lang, m))
	if log := &m.Raft; m.Up && in.Shows(view.Log) {
		lines = append(lines, in.T("view.member.text.log", "term", i18n.Number(log.Term), "last", i18n.Number(log.Last),
			"stable", i18n.Number(log.DurableIndex), "commit", i18n.Number(log.Commit), "applied", i18n.Number(log.Applied)))
	}
	if in.Shows(view.WAL) {
		for _, f := range m.Disk.Files {
			lines = append(lines, in.T("view.member.text.file", "name", view.ShortenValue(disk.ShortName(f.Name), 80),
				"written", apitext.Bytes(f.Written), "synced", apitext.Bytes(f.Synced)))
		}
	}
	lines = append(lines, describeStore(in, m)...)
	return slices.DeleteFunc(lines, func(line string) bool { return line == "" })
}

func describeStore(in *view.Input, m *state.MemberView) (lines []string) {
	if m.DB.Size > 0 && in.Shows(view.MVCC) {
		lines = append(lines, in.T("view.member.text.db", "rows", i18n.Number(m.DB.Rows),
			"index", i18n.Number(m.DB.ConsistentIndex), "size", apitext.Bytes(m.DB.Size)))
	}
	if store := m.Store; store != nil && in.Shows(view.MVCC) {
		lines = append(lines, in.T("view.member.text.store", "rev", i18n.Number(store.Revision),
			"keys", i18n.Number(store.Len()), "rows", i18n.Number(store.Pending-store.PendingRows)))
		for _, k := range store.Keys(described) {
			text := view.ShortenKey(k.Key, 60) + " " + in.T("view.member.text.deleted")
			if kv, ok := store.Get(k.Key, 0); ok {
				text = view.KeyValue(kv.Key, kv.Value, 100) + " rev " + i18n.Number(kv.ModRevision)
			}
			lines = append(lines, "  "+text)
		}
		lines = append(lines, plus(int64(store.Len()-described)))
	}
	if in.Shows(view.Watch) {
		for _, w := range m.Watchers[:min(len(m.Watchers), described)] {
			key := view.ShortenKey(watchedKeys(&w), 60)
			lines = append(lines, "watch "+key+": "+w.State.String()+", rev "+i18n.Number(w.Position))
		}
		lines = append(lines, plus(int64(len(m.Watchers)-described)))
	}
	return lines
}
