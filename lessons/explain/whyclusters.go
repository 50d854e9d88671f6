package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
)

// clusters lists the members grouped by cluster ID.
func (q *explainer) clusters() {
	var seen []uint64
	for _, m := range q.g.View.Members {
		if slices.Contains(seen, m.ClusterID) {
			continue
		}
		seen = append(seen, m.ClusterID)
		who := q.pick(func(o *state.MemberView) bool { return o.ClusterID == m.ClusterID })
		if who.Len() > 0 {
			q.add(Neutral, InCluster, Evidence{Members: who, Text: short(api.FormatClusterID(m.ClusterID))})
		}
	}
}

// short abbreviates an ID to its first eight characters.
func short(id string) string {
	const most = 8
	if len(id) <= most {
		return id
	}
	return id[:most] + "…"
}

// bootstrapEvent returns the command with which the foreign member bootstrapped a new cluster, or 0.
func (q *explainer) bootstrapEvent() uint64 {
	for id := q.s.Pos; id > 0; id-- {
		e := q.event(id)
		if e == nil {
			return 0
		}
		if e.Kind == event.UserCommand && e.Note.Code == event.NewClusterBootstrapped &&
			e.Note.Member == q.a.Situation.Member {
			return id
		}
	}
	return 0
}
