package explain

import (
	"slices"

	"etcdscope/cluster/event"
)

// clusters shows which members belong together.
func (q *answerer) clusters() {
	var seen []uint64
	for _, m := range q.g.View.Members {
		if slices.Contains(seen, m.Cluster) {
			continue
		}
		seen = append(seen, m.Cluster)
		who := q.pick(func(o *event.MemberView) bool { return o.Cluster == m.Cluster })
		if who.Len() > 0 {
			q.add(Plain, InCluster, Evidence{Members: who, Text: short(event.ClusterName(m.Cluster))})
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
		if e.Kind == event.UserCommand && e.Note.Code == event.FoundsAnother && e.Note.Member == q.a.Situation.Who {
			return id
		}
	}
	return 0
}
