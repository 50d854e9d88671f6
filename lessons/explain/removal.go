package explain

import (
	"slices"

	"etcdscope/cluster/transport"
)

// removalUnknown detects the dead end of removing one of two voters. The removed member has applied its removal and
// exited for good, but the other never learned that the entry was committed, so it still needs both votes.
func (g *Connectivity) removalUnknown() (Situation, bool) {
	for _, m := range g.View.Members {
		r := &m.Raft
		if !g.Running(m.ID) || m.IsLeader() || len(r.Conf.Voters) != 2 || len(r.Conf.VotersOutgoing) > 0 ||
			r.Applied < r.Commit || len(m.Inbox) > 0 || g.View.IsRemoved(m.ID) {
			continue
		}
		self := slices.Index(r.Conf.Voters, m.ID)
		if self < 0 {
			continue
		}
		peer := g.Member(r.Conf.Voters[1-self])
		mayLearn := slices.ContainsFunc(g.View.InFlight, func(f transport.InFlight) bool {
			return f.To == m.ID && !f.Lost && f.Commit > r.Commit
		})
		if peer != nil && !peer.Up && g.View.IsRemoved(peer.ID) && !mayLearn && !g.CanCommit {
			return Situation{Kind: RemovalUnknown, Member: m.ID, Peer: peer.ID}, true
		}
	}
	return Situation{}, false
}
