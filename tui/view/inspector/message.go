package inspector

import (
	"fmt"

	"etcdscope/cluster/apitext"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// searchedEvents is the maximum number of events searched to find a selected message that is no longer in flight.
const searchedEvents = 5000

func (s *sheet) message(sel view.Selection) bool {
	m, flight := findMessage(s.in, sel)
	if m == nil {
		return false
	}
	name := view.MessageName(m.Type)
	if view.IsResponse(m.Type) {
		name = s.in.T("inspector.message.response", "name", name)
	}
	s.title, s.hue = fmt.Sprintf("%s %s → %s", name, memberName(m.From), memberName(m.To)), s.c.Follower
	s.field("Type", m.Type, fmt.Sprint("#", m.ID))
	s.field("term", m.Term, "Term")
	s.arguments(m)
	s.heading(s.in.T("inspector.message.network"))
	s.field(s.in.T("inspector.message.sent"), m.SentAt, "")
	switch {
	case flight == nil:
		return true
	case flight.Held:
		s.text(s.c.Candidate.Text, s.in.T("inspector.message.held"))
	case flight.Lost:
		s.text(s.c.Fault.Text, s.in.T("inspector.message.lost"))
	default:
		s.field(s.in.T("inspector.message.arrives"), flight.DeliverAt, "")
	}
	voter := s.in.View.Member(uint64(m.To))
	if (m.Type == raft.MsgVote || m.Type == raft.MsgPreVote) && voter != nil && voter.Up {
		s.heading(s.in.T("inspector.message.would-vote", "who", memberName(m.To)))
		s.conditions(i18n.Conditions(s.in.Lang, raft.WhyVoteRejected(&voter.Raft, m.Message)))
	}
	return true
}

// arguments lists the fields of a message under their names in the Raft paper, with the corresponding raftpb.Message
// field names as notes.
func (s *sheet) arguments(m *transport.Message) {
	switch m.Type {
	case raft.MsgApp:
		s.field("leaderId", memberName(m.From), "From")
		s.field("prevLogIndex", m.Index, "Index")
		s.field("prevLogTerm", m.LogTerm, "LogTerm")
		s.field("leaderCommit", m.Commit, "Commit")
		s.entries(m.Entries)
	case raft.MsgAppResp:
		s.outcome("success", m.Reject)
		if !m.Reject {
			s.field("Index", m.Index, s.in.T("inspector.message.match"))
			break
		}
		s.field("Index", m.Index, s.in.T("inspector.message.rejected-index"))
		s.field("RejectHint", m.RejectHint, s.in.T("inspector.message.hint"))
		s.field("LogTerm", m.LogTerm, s.in.T("inspector.message.hint-term"))
	case raft.MsgVote, raft.MsgPreVote:
		s.field("candidateId", memberName(m.From), "From")
		s.field("lastLogIndex", m.Index, "Index")
		s.field("lastLogTerm", m.LogTerm, "LogTerm")
		if m.Transfer {
			s.field("Context", "CampaignTransfer", "")
		}
	case raft.MsgVoteResp, raft.MsgPreVoteResp:
		s.outcome("voteGranted", m.Reject)
	case raft.MsgHeartbeat:
		s.field("leaderCommit", m.Commit, "Commit")
	case raft.MsgSnap:
		s.field("lastIncludedIndex", m.Snapshot.Meta.Index, "Snapshot.Metadata.Index")
		s.field("lastIncludedTerm", m.Snapshot.Meta.Term, "Snapshot.Metadata.Term")
		s.field("data[]", apitext.Bytes(m.Size), "bbolt")
	case raft.MsgProp:
		s.entries(m.Entries)
	case raft.MsgReadIndexResp:
		s.field("readIndex", m.Index, "Index")
	}
	if m.Context != 0 {
		s.field("Context", m.Context, s.in.T("inspector.message.context"))
	}
}

func (s *sheet) outcome(name string, reject bool) {
	style := s.c.Committed.Text
	if reject {
		style = s.c.Fault.Text
	}
	s.styled(name, style, !reject, fmt.Sprint("Reject: ", reject))
}

func (s *sheet) entries(entries []raft.Entry) {
	s.field("entries[]", len(entries), "Entries")
	shown, countRest := limited(s, entries)
	for i := range shown {
		e := &shown[i]
		position := ""
		if e.Index != 0 { // a forwarded proposal has no index or term yet
			position = s.in.T("inspector.entry.position", "index", i18n.Number(e.Index), "term", i18n.Number(e.Term)) + "  "
		}
		s.indented(2, s.c.Text, position+view.EntryLabel(e, 80))
	}
	countRest()
}

// findMessage returns the selected message and, if it has not arrived yet, its in-flight state.
func findMessage(in *view.Input, sel view.Selection) (*transport.Message, *transport.InFlight) {
	for i := range in.View.InFlight {
		if f := &in.View.InFlight[i]; f.ID == sel.Message {
			return f.Message, f
		}
	}
	// A duplicated message is not recorded in the event that duplicated it. Search for the event that delivers the
	// duplicate instead, which may be after the current position.
	for id := sel.Event; id != 0 && id <= max(in.End, in.Pos) && id-sel.Event < searchedEvents; id++ {
		if m := messageIn(in, id, sel.Message); m != nil {
			return m, nil
		}
	}
	for id := in.Pos; id > in.Oldest && in.Pos-id < searchedEvents; id-- {
		if m := messageIn(in, id, sel.Message); m != nil {
			return m, nil
		}
	}
	return nil, nil
}

func messageIn(in *view.Input, eventID, messageID uint64) *transport.Message {
	e := recorded(in, eventID)
	if e == nil {
		return nil
	}
	if e.Msg != nil && e.Msg.ID == messageID {
		return e.Msg
	}
	for _, m := range e.Sent {
		if m.ID == messageID {
			return m
		}
	}
	return nil
}
