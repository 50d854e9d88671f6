package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
)

// clusters shows which members belong together.
func (q *answerer) clusters() {
	var seen []uint64
	for _, m := range q.g.View.Members {
		if slices.Contains(seen, m.ClusterID) {
			continue
		}
		seen = append(seen, m.ClusterID)
		who := q.pick(func(o *state.MemberView) bool { return o.ClusterID == m.ClusterID })
		if who.Len() > 0 {
			q.add(Plain, InCluster, Evidence{Members: who, Text: short(api.FormatClusterID(m.ClusterID))})
		}
	}
}

// short is the beginning of an ID, enough to tell it from another one.
func short(id string) string {
	const most = 8
	if len(id) <= most {
		return id
	}
	return id[:most] + "…"
}

// begun is the command with which a stranger began another cluster.
func (q *answerer) begun() uint64 {
	for id := q.s.Pos; id > 0; id-- {
		e := q.event(id)
		if e == nil {
			return 0
		}
		if e.Kind == event.UserCommand && e.Note.Code == event.NewClusterBootstrapped && e.Note.Member == q.a.Situation.Who {
			return id
		}
	}
	return 0
}
