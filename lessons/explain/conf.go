package explain

import (
	"etcdscope/raft"
)

// confOf returns the Raft configuration in which the quorum for the situation m is counted. A candidate uses its own
// configuration, which may be older than the leader's.
func (g *Connectivity) confOf(m *Situation) *raft.ConfState {
	switch m.Kind {
	case PreVote, Campaign, SplitVote, Elected:
		if c := g.Member(m.Member); c != nil && len(c.Raft.Conf.Voters) > 0 {
			return &c.Raft.Conf
		}
	}
	return g.Conf
}
