package stage

import (
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// word is what a message wants, if it belongs to what the headline speaks of.
func (p *Stage) word(s *Input, m *transport.Message) string {
	say := func(l i18n.Label) string { return i18n.Say(s.Lang, l) }
	of := &p.moment
	switch m.Type {
	case raft.MsgVote:
		if (of.Kind == explain.Campaign || of.Kind == explain.SplitVote) && (m.From == of.Who || m.From == of.Other) {
			return say(i18n.VoteAsked)
		}
	case raft.MsgPreVote:
		if of.Kind == explain.PreVote && m.From == of.Who {
			return say(i18n.WinAsked)
		}
	case raft.MsgVoteResp, raft.MsgPreVoteResp:
		if asking(of.Kind) && (m.To == of.Who || m.To == of.Other) {
			return answer(s, !m.Reject)
		}
	case raft.MsgApp:
		if carries(m, of) {
			return write(s.Lang, of.Value)
		}
	case raft.MsgAppResp:
		if writing(of.Kind) && m.To == of.Who && !m.Reject && m.Index >= of.Index {
			return say(i18n.Got) + " " + write(s.Lang, of.Value)
		}
	case raft.MsgSnap:
		return say(i18n.AllData)
	case raft.MsgHeartbeat:
		switch {
		case of.Kind == explain.ReadIndexPending && m.Context != 0:
			return say(i18n.StillLead)
		case s.Cue != nil && s.Cue.Pulse:
			return say(i18n.ILead)
		}
	case raft.MsgHeartbeatResp:
		if of.Kind == explain.ReadIndexPending && m.Context != 0 {
			return say(i18n.Yes)
		}
	}
	return ""
}

func answer(s *Input, yes bool) string {
	if yes {
		return i18n.Say(s.Lang, i18n.Yes)
	}
	return i18n.Say(s.Lang, i18n.No)
}

func asking(k explain.Kind) bool {
	return k == explain.PreVote || k == explain.Campaign || k == explain.SplitVote
}

func writing(k explain.Kind) bool {
	return k == explain.Replicating || k == explain.CommitBlocked || k == explain.PriorTermEntry
}

// carries says whether a message brings the write of a moment.
func carries(m *transport.Message, of *explain.Situation) bool {
	if !writing(of.Kind) || m.From != of.Who {
		return false
	}
	for i := range m.Entries {
		if m.Entries[i].Index == of.Index && m.Entries[i].Term == of.Term {
			return true
		}
	}
	return false
}
