package stage

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// lock is what a client says of a lock. Where the clients use several, it names the last of its own, as many
// as two clients have room for in a ring of a width.
func lock(s *Input, o *api.Op, width int) string {
	other := func(x *api.Op) bool { return x.Kind() == opcode.ClientLock && x.LockName() != o.LockName() }
	switch {
	case !claims(o):
		return ""
	case slices.ContainsFunc(s.View.Ops, other):
		return namedLocks(s, o.Client(), width/2)
	case o.HoldsLock():
		return i18n.Say(s.Lang, i18n.MyLock)
	}
	return i18n.Say(s.Lang, i18n.WantLock)
}

// claims says whether an operation is a lock that its client has or waits for.
func claims(o *api.Op) bool {
	return o.Kind() == opcode.ClientLock && (o.HoldsLock() || o.Contender.Active() && o.Contender.State != api.LockReleasing)
}

func namedLocks(s *Input, client, room int) string {
	var said []string
	for _, o := range s.View.Ops {
		if o.Client() != client || !claims(o) {
			continue
		}
		text := i18n.Text("side.wants-lock")
		if o.HoldsLock() {
			text = i18n.Text("side.has-lock")
		}
		said = append(said, text.In(s.Lang, "key", i18n.Key(shown(explain.Value{Key: o.LockName()}))))
	}
	if both := strings.Join(said[max(0, len(said)-2):], i18n.Text("side.and")[s.Lang]); frame.Width(both)+2 <= room {
		return both
	}
	return said[len(said)-1]
}

// leaseLeft is how long the only lease still lives, in a demo and behind it. Only a leader counts that.
func leaseLeft(s *Input, m *state.MemberView) string {
	if !s.Demo && !s.byLink() || !m.IsLeader() {
		return ""
	}
	all := m.LeaseList(s.View.At)
	if len(all) != 1 || slices.ContainsFunc(s.View.Ops, claims) {
		return ""
	}
	return i18n.Text("side.lease").In(s.Lang, "n", strconv.FormatInt(all[0].Remaining, 10))
}
