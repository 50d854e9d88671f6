package explain_test

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// judges say what is false about a moment, or "".
var judges = map[explain.Kind]func(w *witness, m *explain.Situation) string{
	explain.NoLeader:            (*witness).judgeRace,
	explain.PreVote:             (*witness).judgeCampaign,
	explain.Campaign:            (*witness).judgeCampaign,
	explain.SplitVote:           (*witness).judgeSplit,
	explain.AlreadyVoted:        (*witness).judgeVoteUsed,
	explain.Elected:             (*witness).judgeElected,
	explain.Leading:             (*witness).judgeLeading,
	explain.SteppedDown:         (*witness).judgeFollows,
	explain.CheckQuorumFailed:   (*witness).judgeFollows,
	explain.LeaderWithoutQuorum: (*witness).judgePowerless,
	explain.TwoLeaders:          (*witness).judgeTwo,
	explain.NoQuorum:            (*witness).judgeNoMajority,
	explain.WriteRequested:      (*witness).judgeAsked,
	explain.ProposalLost:        (*witness).judgeAstray,
	explain.Replicating:         (*witness).judgeStored,
	explain.CommitBlocked:       (*witness).judgeStuck,
	explain.PriorTermEntry:      (*witness).judgeOldTerm,
	explain.Committed:           (*witness).judgeCommitted,
	explain.Applied:             (*witness).judgeApplied,
	explain.WriteAcknowledged:   (*witness).judgeAnswer,
	explain.WriteTimedOut:       (*witness).judgeAnswer,
	explain.RequestRejected:     (*witness).judgeAnswer,
	explain.ReadTimedOut:        (*witness).judgeAnswer,
	explain.LogTruncated:        (*witness).judgeDropped,
	explain.EntryReplaced:       (*witness).judgeStays,
	explain.Partitioned:         (*witness).judgeCut,
	explain.Healed:              (*witness).judgeHealed,
	explain.Crashed:             (*witness).judgeDown,
	explain.PowerLost:           (*witness).judgeDown,
	explain.Restarted:           (*witness).judgeBack,
	explain.Paused:              (*witness).judgePaused,
	explain.SnapshotSending:     (*witness).judgeSnapshot,
	explain.SnapshotInstalled:   (*witness).judgeInstalled,
	explain.LearnerAdded:        (*witness).judgeMember,
	explain.VoterAdded:          (*witness).judgeMember,
	explain.MemberRemoved:       (*witness).judgeMember,
	explain.ReadIndexPending:    (*witness).judgeReading,
	explain.FreshRead:           (*witness).judgeRead,
	explain.LocalRead:           (*witness).judgeRead,
	explain.StaleRead:           (*witness).judgeRead,
	explain.ConcurrentRead:      (*witness).judgeRead,
	explain.Fenced:              (*witness).judgeAnswer,
	explain.HistoricalRead:      (*witness).judgePast,
	explain.ReadCompacted:       (*witness).judgeDeleted,
	explain.WatchCompacted:      (*witness).judgeDeleted,
	explain.WatchEvent:          (*witness).judgeSeen,
	explain.ClientPaused:        (*witness).judgeSleeps,
	explain.ClientResumed:       (*witness).judgeSleeps,
	explain.Deadlock:            (*witness).judgeDeadlock,
	explain.TwoLockHolders:      (*witness).judgeTwoHold,
	explain.LockExpired:         (*witness).judgeOverdue,
}

// judge says what is false about a moment and its seats, or "".
func (w *witness) judge(m *explain.Situation, seats *explain.Tally) string {
	if w.wrong != "" {
		return w.wrong
	}
	for _, o := range w.view.Members {
		e, ok := o.Raft.Entry(o.Raft.Last)
		committed := ok && w.committed[e.Index] == e.Term
		if ok && e.Type == raft.EntryNormal && w.view.Committed(&e) != committed {
			return fmt.Sprintf("the view is wrong about whether entry %d of n%d is committed", e.Index, o.ID)
		}
	}
	if f := judges[m.Kind]; f != nil {
		if why := f(w, m); why != "" {
			return why
		}
	}
	for i := range seats.N {
		if why := w.judgeRow(m, &seats.Rows[i], seats.N); why != "" {
			return why
		}
	}
	return ""
}

// judgeRow holds what is true of all seats: no member sits twice, and the line stands behind the majority.
func (w *witness) judgeRow(m *explain.Situation, row *explain.Row, rows int) string {
	taken := slices.Concat(row.Yes.All(), row.Coming.All(), row.Rival.All())
	slices.Sort(taken)
	switch {
	case len(taken) > row.Of || len(slices.Compact(taken)) != len(taken):
		return "somebody has two seats, or none"
	case row.Need != row.Of/2+1:
		return "the line is not behind the majority"
	case rows == 1 && (row.Of != m.Voters || row.Need != m.Quorum):
		return "the seats say another majority than the words"
	}
	switch m.Kind {
	case explain.PreVote, explain.Campaign, explain.SplitVote, explain.Elected:
		return w.judgeVotes(m, row, rows)
	case explain.Replicating, explain.CommitBlocked, explain.PriorTermEntry, explain.Committed, explain.Applied, explain.WriteAcknowledged:
		return w.judgeCopies(m, row)
	}
	return ""
}

// judgeVotes compares seats with votes: each was counted, in this order, or is on its way.
func (w *witness) judgeVotes(m *explain.Situation, row *explain.Row, rows int) string {
	b := ballot{m.Who, m.Term, m.Kind == explain.PreVote}
	at := 0
	for _, v := range w.votes[b] {
		if v.counted && at < row.Yes.Len() && row.Yes.All()[at] == v.from {
			at++
		}
	}
	switch counted := w.counted(b); {
	case at < row.Yes.Len():
		return "a seat is taken by somebody whose vote was not counted, or in another order"
	case rows == 1 && counted != row.Yes.Len():
		return fmt.Sprintf("%d votes were counted", counted)
	case m.Kind == explain.Elected && row.Yes.Len() < row.Need:
		return "elected without a majority"
	}
	for _, id := range row.Coming.All() {
		if v := w.vote(b, id); v == nil || v.counted || v.lost {
			return fmt.Sprintf("the vote of n%d is not on its way", id)
		}
	}
	for _, id := range row.Rival.All() {
		if w.vote(ballot{who: m.Other, term: m.Term}, id) == nil {
			return fmt.Sprintf("n%d did not vote for the rival", id)
		}
	}
	return ""
}

// judgeCopies holds that a member with a seat has the entry on its disk.
func (w *witness) judgeCopies(m *explain.Situation, row *explain.Row) string {
	for _, id := range slices.Concat(row.Yes.All(), row.Coming.All()) {
		if !w.keeps(id, m.Index, m.Term) {
			return fmt.Sprintf("the disk of n%d does not have the entry", id)
		}
	}
	if m.Kind == explain.Committed && row.Yes.Len() < row.Need {
		return "committed without a majority"
	}
	return ""
}

func (w *witness) judgeRace(*explain.Situation) string {
	for id := range w.leads {
		if !w.view.Members[id-1].Paused {
			return fmt.Sprint("somebody leads: ", w.leads)
		}
	}
	return ""
}

func (w *witness) judgeCampaign(m *explain.Situation) string {
	if want := (ballot{m.Who, m.Term, m.Kind == explain.PreVote}); w.stands[m.Who] != want {
		return fmt.Sprint("it does not ask for that: ", w.stands[m.Who])
	}
	return ""
}

func (w *witness) judgeSplit(m *explain.Situation) string {
	w.split[m.Term] = true
	return w.judgeCampaign(m)
}

func (w *witness) judgeElected(m *explain.Situation) string {
	if w.leads[m.Who] != m.Term {
		return fmt.Sprint("it does not lead that term: ", w.leads)
	}
	return ""
}

func (w *witness) judgeLeading(m *explain.Situation) string {
	if !w.leader(m.Who) || !w.decides(m.Who) {
		return fmt.Sprint("it does not lead a majority: ", w.leads)
	}
	return ""
}

func (w *witness) judgeFollows(m *explain.Situation) string {
	if w.leader(m.Who) {
		return "it leads again"
	}
	return ""
}

func (w *witness) judgePowerless(m *explain.Situation) string {
	if !w.leader(m.Who) || w.obeyed(m.Who) {
		return "it does not lead, or a majority follows it"
	}
	return ""
}

// obeyed says whether a majority hears a leader and knows of no newer term.
func (w *witness) obeyed(id raft.ID) bool {
	n, voters := 0, w.view.Members[id-1].Raft.Conf.Voters
	for _, o := range voters {
		if w.hears(id, o) && w.view.Members[o-1].Raft.Term <= w.leads[id] {
			n++
		}
	}
	return 2*n > len(voters)
}

func (w *witness) judgeTwo(m *explain.Situation) string {
	if !w.leader(m.Who) || !w.leader(m.Other) || !w.decides(m.Who) || w.obeyed(m.Other) {
		return fmt.Sprint("they do not both lead, or another of them can commit: ", w.leads)
	}
	return ""
}

func (w *witness) judgeNoMajority(m *explain.Situation) string {
	if w.works() || m.N >= m.Quorum {
		return "a majority is there"
	}
	return ""
}

func (w *witness) judgeAsked(m *explain.Situation) string {
	for _, o := range w.view.Ops {
		if w.answers[o.ID] == nil && o.Client() == m.Client && string(o.Key()) == m.Value.Key {
			return ""
		}
	}
	return "no such client waits"
}

func (w *witness) judgeAstray(m *explain.Situation) string {
	for _, o := range w.view.Ops {
		if w.answers[o.ID] == nil && o.Client() == m.Client && explain.ValueOf(o) == m.Value && o.Index == 0 {
			return ""
		}
	}
	return "no client waits for such a write that is in no log"
}

func (w *witness) judgeStored(m *explain.Situation) string {
	switch {
	case !w.leader(m.Who) || !w.decides(m.Who):
		return "its leader does not lead a majority"
	case w.committed[m.Index] == m.Term:
		return "it is committed"
	}
	return ""
}

func (w *witness) judgeStuck(m *explain.Situation) string {
	switch {
	case !w.leader(m.Who) || w.decides(m.Who):
		return "its leader reaches a majority"
	case w.committed[m.Index] == m.Term:
		return "it is committed"
	}
	return ""
}

func (w *witness) judgeOldTerm(m *explain.Situation) string {
	if n := w.copies(m); w.leads[m.Who] <= m.Term || w.committed[m.Index] == m.Term || n < m.Quorum {
		return fmt.Sprintf("it is of this term, or committed, or has %d copies", n)
	}
	return ""
}

// copies is on how many disks the entry of a moment is.
func (w *witness) copies(m *explain.Situation) (n int) {
	for _, o := range w.view.Members {
		if w.keeps(o.ID, m.Index, m.Term) {
			n++
		}
	}
	return n
}

func (w *witness) judgeCommitted(m *explain.Situation) string {
	if n := w.copies(m); w.committed[m.Index] != m.Term || n < m.Quorum {
		return fmt.Sprintf("no leader has committed it, or %d copies are too few", n)
	}
	return ""
}

func (w *witness) judgeApplied(m *explain.Situation) string {
	if !w.applied[holding{m.Who, m.Index, m.Term}] {
		return "it has not applied it"
	}
	return ""
}

// judgeAnswer compares a moment with the answer that its event brought.
func (w *witness) judgeAnswer(m *explain.Situation) string {
	e := w.events[m.Event]
	answer := w.answers[e.Op]
	switch {
	case answer == nil:
		return "the client was told nothing"
	case (*answer == "") != (m.Kind == explain.WriteAcknowledged):
		return fmt.Sprintf("the client was told %q", *answer)
	}
	return ""
}

func (w *witness) judgeStays(m *explain.Situation) string {
	switch {
	case w.committed[m.Index] != m.Term:
		return "what stays was not committed"
	case m.Value == m.Instead:
		return "what was dropped is what stays"
	}
	return ""
}

func (w *witness) judgeDropped(m *explain.Situation) string {
	x, ok := w.view.Members[m.Who-1].Raft.Entry(m.Index)
	switch {
	case !w.had[holding{m.Who, m.Index, m.Term}]:
		return "its log never had it"
	case ok && x.Term == m.Term:
		return "its log has it"
	case w.committed[m.Index] == m.Term:
		return "it was committed"
	}
	return ""
}

// conf is the configuration of the member that has applied most.
func (w *witness) conf() *raft.ConfState {
	best := w.view.Members[0]
	for _, m := range w.view.Members {
		if m.Raft.Applied > best.Raft.Applied {
			best = m
		}
	}
	return &best.Raft.Conf
}

// cuts is how many pairs of members cannot talk because of their links.
func (w *witness) cuts() (n int) {
	c := w.conf()
	all := slices.Concat(c.Voters, c.VotersOutgoing, c.Learners)
	for _, a := range all {
		for _, b := range all {
			if a != b && w.view.Links.At(a, b).Cut {
				n++
			}
		}
	}
	return n
}

func (w *witness) judgeCut(*explain.Situation) string {
	for _, a := range w.view.Members {
		for _, b := range w.view.Members {
			if a != b && w.view.Links.At(a.ID, b.ID).Cut {
				return ""
			}
		}
	}
	return "no link is cut"
}

func (w *witness) judgeHealed(*explain.Situation) string {
	if n := w.cuts(); n > 0 {
		return fmt.Sprintf("%d links are cut", n)
	}
	return ""
}

func (w *witness) judgeDown(m *explain.Situation) string {
	if w.view.Members[m.Who-1].Up {
		return "it is up"
	}
	return ""
}

func (w *witness) judgeBack(m *explain.Situation) string {
	if o := w.view.Members[m.Who-1]; !o.Up || w.leader(m.Who) || w.stands[m.Who] != (ballot{}) {
		return "it is down, or no follower any more"
	} else if o.Incarnation < 2 {
		return "it never ran before"
	}
	return ""
}

func (w *witness) judgeVoteUsed(m *explain.Situation) string {
	if v := w.view.Members[m.Who-1].Raft; v.Term == m.Term && (v.Vote == m.Other || v.Vote == raft.None) {
		return "its vote was free, or is that candidate's"
	}
	return ""
}

func (w *witness) judgePaused(m *explain.Situation) string {
	if o := w.view.Members[m.Who-1]; !o.Up || !o.Paused {
		return "it runs, or is down"
	}
	return ""
}

func (w *witness) judgeSnapshot(m *explain.Situation) string {
	flies := func(f transport.InFlight) bool { return f.Type == raft.MsgSnap && f.To == m.Who }
	if !slices.ContainsFunc(w.view.InFlight, flies) {
		return "no snapshot is on its way"
	}
	return ""
}

func (w *witness) judgeInstalled(m *explain.Situation) string {
	if w.installed[m.Who] == 0 {
		return "it has installed nothing"
	}
	return ""
}

func (w *witness) judgeMember(m *explain.Situation) string {
	c := w.conf()
	votes, learns := slices.Contains(c.Voters, m.Who), slices.Contains(c.Learners, m.Who)
	if votes != (m.Kind == explain.VoterAdded) || learns != (m.Kind == explain.LearnerAdded) {
		return fmt.Sprintf("the configuration is %+v", *c)
	}
	return ""
}

func (w *witness) judgeReading(m *explain.Situation) string {
	if !w.leader(m.Who) {
		return "it does not lead"
	}
	return w.judgeAsked(m)
}

// judgeRead compares what a read brought with what was written before it was asked for.
func (w *witness) judgeRead(m *explain.Situation) string {
	e := w.events[m.Event]
	i := slices.IndexFunc(w.view.Ops, func(o *api.Op) bool { return o.ID == e.Op })
	if i < 0 {
		return ""
	}
	o := w.view.Ops[i]
	if s := o.KVOp().Range.Options; s.Rev != 0 && s.Rev != o.Rev || o.End() != nil || s.KeysOnly || s.CountOnly {
		return "it did not ask for the newest value of a key"
	}
	switch old := o.Rev < w.asked[o.ID]; {
	case old != (m.Kind == explain.StaleRead):
		return fmt.Sprintf("revision %d was read when %d was written", o.Rev, w.asked[o.ID])
	case !old && (o.Mode() == api.Local || o.LeaseRead) != (m.Kind == explain.LocalRead):
		return "nobody was asked whether it is the newest value"
	case m.Kind == explain.FreshRead && slices.ContainsFunc(w.view.Ops, func(p *api.Op) bool {
		return p.Kind() == opcode.ClientPut && p.State == api.OpDone && p.ReturnEvent < e.ID && p.Rev > o.Rev &&
			string(p.Key()) == string(o.Key())
	}):
		return "a newer value was written meanwhile"
	}
	return ""
}
