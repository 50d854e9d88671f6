package explain

import (
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// MemberSituation returns the situation that describes one member, for use with Explain.
func MemberSituation(v *state.View, id raft.ID) Situation {
	g := ConnectivityOf(v)
	m := g.Member(id)
	if m == nil || g.Conf == nil {
		return Situation{}
	}
	out := Situation{Member: id, Term: m.Raft.Term, Quorum: g.Quorum, Voters: g.Voters}
	switch {
	case !m.Up:
		out.Kind = downKind(m)
		// A member that failed with an error or has no files may have lost its persisted state.
		out.Uncertain = out.Kind == Crashed && (m.DownWithError() || len(m.Disk.Files) == 0)
	case m.Paused:
		out.Kind = Paused
	case m.IsLeader():
		if quiet, ok := g.SilentLeader(); ok && quiet.Member == id {
			return g.withQuorum(quiet)
		}
		out.Kind = Leading
	case m.Raft.Role == raft.Candidate:
		out.Kind = Campaign
	case m.Raft.Role == raft.PreCandidate:
		out.Kind = PreVote
	case g.IsLearner(id):
		out.Kind = LearnerAdded
	default:
		out.Kind, out.Peer = AwaitingHeartbeat, m.Raft.Lead
		if lead := g.Member(out.Peer); lead != nil && g.ReceivesHeartbeats(m, lead) {
			out.Kind = Following
		}
	}
	return out
}

// MessageSituation returns the situation that explains why a message was sent.
func MessageSituation(v *state.View, m *transport.Message) Situation {
	g := ConnectivityOf(v)
	out := Situation{
		Kind: Leading, Member: m.From, Peer: m.To, Term: m.Term, Event: m.SendEvent, At: m.SentAt, Quorum: g.Quorum,
		Voters: g.Voters,
	}
	switch m.Type {
	case raft.MsgVote:
		out.Kind = Campaign
	case raft.MsgPreVote:
		out.Kind = PreVote
	case raft.MsgVoteResp, raft.MsgPreVoteResp:
		if out.Kind = VoteGranted; m.Reject {
			out.Kind = VoteRejected
		}
	case raft.MsgHeartbeatResp:
		out.Kind = Following
	case raft.MsgSnap:
		out.Kind, out.Member = SnapshotSending, m.To
	case raft.MsgApp:
		for i := range m.Entries {
			out.carries(v, &m.Entries[i])
		}
	case raft.MsgAppResp:
		out.Kind = Following
		if from := g.Member(m.From); from != nil {
			if e, ok := from.Raft.Entry(m.Index); ok {
				out.carries(v, &e)
			}
		}
	}
	return out
}

// carries turns the situation m into a Replicating situation if the entry e contains a client write.
func (m *Situation) carries(v *state.View, e *raft.Entry) {
	value := new(Reader).WriteOf(v, e)
	if value.IsZero() {
		return
	}
	if m.Kind == Following {
		m.Member = m.Peer // the leader that receives the acknowledgment
	}
	m.Kind, m.Value, m.Index, m.Term = Replicating, value, e.Index, e.Term
}
