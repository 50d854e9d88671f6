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

// checks holds a function for each Kind that returns what is false about a situation, or "".
var checks = map[explain.Kind]func(w *oracle, m *explain.Situation) string{
	explain.NoLeader:            (*oracle).checkRace,
	explain.PreVote:             (*oracle).checkCampaign,
	explain.Campaign:            (*oracle).checkCampaign,
	explain.SplitVote:           (*oracle).checkSplit,
	explain.AlreadyVoted:        (*oracle).checkVoteUsed,
	explain.Elected:             (*oracle).checkElected,
	explain.Leading:             (*oracle).checkLeading,
	explain.SteppedDown:         (*oracle).checkFollows,
	explain.CheckQuorumFailed:   (*oracle).checkFollows,
	explain.LeaderWithoutQuorum: (*oracle).checkPowerless,
	explain.TwoLeaders:          (*oracle).checkTwo,
	explain.NoQuorum:            (*oracle).checkNoMajority,
	explain.WriteRequested:      (*oracle).checkAsked,
	explain.ProposalLost:        (*oracle).checkAstray,
	explain.Replicating:         (*oracle).checkStored,
	explain.CommitBlocked:       (*oracle).checkStuck,
	explain.PriorTermEntry:      (*oracle).checkOldTerm,
	explain.Committed:           (*oracle).checkCommitted,
	explain.Applied:             (*oracle).checkApplied,
	explain.WriteAcknowledged:   (*oracle).checkAnswer,
	explain.WriteTimedOut:       (*oracle).checkAnswer,
	explain.RequestRejected:     (*oracle).checkAnswer,
	explain.ReadTimedOut:        (*oracle).checkAnswer,
	explain.LogTruncated:        (*oracle).checkDropped,
	explain.EntryReplaced:       (*oracle).checkStays,
	explain.Partitioned:         (*oracle).checkCut,
	explain.Healed:              (*oracle).checkHealed,
	explain.Crashed:             (*oracle).checkDown,
	explain.PowerLost:           (*oracle).checkDown,
	explain.Restarted:           (*oracle).checkBack,
	explain.Paused:              (*oracle).checkPaused,
	explain.SnapshotSending:     (*oracle).checkSnapshot,
	explain.SnapshotInstalled:   (*oracle).checkInstalled,
	explain.LearnerAdded:        (*oracle).checkMember,
	explain.VoterAdded:          (*oracle).checkMember,
	explain.MemberRemoved:       (*oracle).checkMember,
	explain.ReadIndexPending:    (*oracle).checkReading,
	explain.FreshRead:           (*oracle).checkRead,
	explain.LocalRead:           (*oracle).checkRead,
	explain.StaleRead:           (*oracle).checkRead,
	explain.ConcurrentRead:      (*oracle).checkRead,
	explain.Fenced:              (*oracle).checkAnswer,
	explain.HistoricalRead:      (*oracle).checkPast,
	explain.ReadCompacted:       (*oracle).checkDeleted,
	explain.WatchCompacted:      (*oracle).checkDeleted,
	explain.WatchEvent:          (*oracle).checkSeen,
	explain.ClientPaused:        (*oracle).checkSleeps,
	explain.ClientResumed:       (*oracle).checkSleeps,
	explain.Deadlock:            (*oracle).checkDeadlock,
	explain.TwoLockHolders:      (*oracle).checkTwoHold,
	explain.LockExpired:         (*oracle).checkOverdue,
}

// check returns what is false about a situation and its tally, or "".
func (w *oracle) check(m *explain.Situation, seats *explain.Tally) string {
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
	if f := checks[m.Kind]; f != nil {
		if why := f(w, m); why != "" {
			return why
		}
	}
	for i := range seats.NumRows {
		if why := w.checkRow(m, &seats.Rows[i], seats.NumRows); why != "" {
			return why
		}
	}
	return ""
}

// checkRow checks that no member appears twice in a row and that its quorum is correct.
func (w *oracle) checkRow(m *explain.Situation, row *explain.TallyRow, rows int) string {
	taken := slices.Concat(row.Granted.All(), row.InFlight.All(), row.Opposed.All())
	slices.Sort(taken)
	switch {
	case len(taken) > row.Voters || len(slices.Compact(taken)) != len(taken):
		return "somebody has two seats, or none"
	case row.Quorum != row.Voters/2+1:
		return "the line is not behind the majority"
	case rows == 1 && (row.Voters != m.Voters || row.Quorum != m.Quorum):
		return "the seats say another majority than the words"
	}
	switch m.Kind {
	case explain.PreVote, explain.Campaign, explain.SplitVote, explain.Elected:
		return w.checkVotes(m, row, rows)
	case explain.Replicating, explain.CommitBlocked, explain.PriorTermEntry, explain.Committed, explain.Applied,
		explain.WriteAcknowledged:
		return w.checkCopies(m, row)
	}
	return ""
}

// checkVotes checks that each vote in a tally was counted, in that order, or is in flight.
func (w *oracle) checkVotes(m *explain.Situation, row *explain.TallyRow, rows int) string {
	b := ballot{m.Member, m.Term, m.Kind == explain.PreVote}
	at := 0
	for _, v := range w.votes[b] {
		if v.counted && at < row.Granted.Len() && row.Granted.All()[at] == v.from {
			at++
		}
	}
	switch counted := w.counted(b); {
	case at < row.Granted.Len():
		return "a seat is taken by somebody whose vote was not counted, or in another order"
	case rows == 1 && counted != row.Granted.Len():
		return fmt.Sprintf("%d votes were counted", counted)
	case m.Kind == explain.Elected && row.Granted.Len() < row.Quorum:
		return "elected without a majority"
	}
	for _, id := range row.InFlight.All() {
		if v := w.vote(b, id); v == nil || v.counted || v.lost {
			return fmt.Sprintf("the vote of n%d is not on its way", id)
		}
	}
	for _, id := range row.Opposed.All() {
		if w.vote(ballot{who: m.Peer, term: m.Term}, id) == nil {
			return fmt.Sprintf("n%d did not vote for the rival", id)
		}
	}
	return ""
}

// checkCopies checks that each member in a tally has the entry on disk.
func (w *oracle) checkCopies(m *explain.Situation, row *explain.TallyRow) string {
	for _, id := range slices.Concat(row.Granted.All(), row.InFlight.All()) {
		if !w.keeps(id, m.Index, m.Term) {
			return fmt.Sprintf("the disk of n%d does not have the entry", id)
		}
	}
	if m.Kind == explain.Committed && row.Granted.Len() < row.Quorum {
		return "committed without a majority"
	}
	return ""
}

func (w *oracle) checkRace(*explain.Situation) string {
	for id := range w.leads {
		if !w.view.Members[id-1].Paused {
			return fmt.Sprint("somebody leads: ", w.leads)
		}
	}
	return ""
}

func (w *oracle) checkCampaign(m *explain.Situation) string {
	if want := (ballot{m.Member, m.Term, m.Kind == explain.PreVote}); w.stands[m.Member] != want {
		return fmt.Sprint("it does not ask for that: ", w.stands[m.Member])
	}
	return ""
}

func (w *oracle) checkSplit(m *explain.Situation) string {
	w.split[m.Term] = true
	return w.checkCampaign(m)
}

func (w *oracle) checkElected(m *explain.Situation) string {
	if w.leads[m.Member] != m.Term {
		return fmt.Sprint("it does not lead that term: ", w.leads)
	}
	return ""
}

func (w *oracle) checkLeading(m *explain.Situation) string {
	if !w.leader(m.Member) || !w.decides(m.Member) {
		return fmt.Sprint("it does not lead a majority: ", w.leads)
	}
	return ""
}

func (w *oracle) checkFollows(m *explain.Situation) string {
	if w.leader(m.Member) {
		return "it leads again"
	}
	return ""
}

func (w *oracle) checkPowerless(m *explain.Situation) string {
	if !w.leader(m.Member) || w.obeyed(m.Member) {
		return "it does not lead, or a majority follows it"
	}
	return ""
}

// obeyed reports whether a quorum hears a leader and knows of no later term.
func (w *oracle) obeyed(id raft.ID) bool {
	n, voters := 0, w.view.Members[id-1].Raft.Conf.Voters
	for _, o := range voters {
		if w.hears(id, o) && w.view.Members[o-1].Raft.Term <= w.leads[id] {
			n++
		}
	}
	return 2*n > len(voters)
}

func (w *oracle) checkTwo(m *explain.Situation) string {
	if !w.leader(m.Member) || !w.leader(m.Peer) || !w.decides(m.Member) || w.obeyed(m.Peer) {
		return fmt.Sprint("they do not both lead, or another of them can commit: ", w.leads)
	}
	return ""
}

func (w *oracle) checkNoMajority(m *explain.Situation) string {
	if w.works() || m.N >= m.Quorum {
		return "a majority is there"
	}
	return ""
}

func (w *oracle) checkAsked(m *explain.Situation) string {
	for _, o := range w.view.Ops {
		if w.answers[o.ID] == nil && o.Client() == m.Client && string(o.Key()) == m.Value.Key {
			return ""
		}
	}
	return "no such client waits"
}

func (w *oracle) checkAstray(m *explain.Situation) string {
	for _, o := range w.view.Ops {
		if w.answers[o.ID] == nil && o.Client() == m.Client && explain.ValueOf(o) == m.Value && o.Index == 0 {
			return ""
		}
	}
	return "no client waits for such a write that is in no log"
}

func (w *oracle) checkStored(m *explain.Situation) string {
	switch {
	case !w.leader(m.Member) || !w.decides(m.Member):
		return "its leader does not lead a majority"
	case w.committed[m.Index] == m.Term:
		return "it is committed"
	}
	return ""
}

func (w *oracle) checkStuck(m *explain.Situation) string {
	switch {
	case !w.leader(m.Member) || w.decides(m.Member):
		return "its leader reaches a majority"
	case w.committed[m.Index] == m.Term:
		return "it is committed"
	}
	return ""
}

func (w *oracle) checkOldTerm(m *explain.Situation) string {
	if n := w.copies(m); w.leads[m.Member] <= m.Term || w.committed[m.Index] == m.Term || n < m.Quorum {
		return fmt.Sprintf("it is of this term, or committed, or has %d copies", n)
	}
	return ""
}

// copies returns the number of disks that store the entry of a situation.
func (w *oracle) copies(m *explain.Situation) (n int) {
	for _, o := range w.view.Members {
		if w.keeps(o.ID, m.Index, m.Term) {
			n++
		}
	}
	return n
}

func (w *oracle) checkCommitted(m *explain.Situation) string {
	if n := w.copies(m); w.committed[m.Index] != m.Term || n < m.Quorum {
		return fmt.Sprintf("no leader has committed it, or %d copies are too few", n)
	}
	return ""
}

func (w *oracle) checkApplied(m *explain.Situation) string {
	if !w.applied[holding{m.Member, m.Index, m.Term}] {
		return "it has not applied it"
	}
	return ""
}

// checkAnswer compares a situation with the response in its event.
func (w *oracle) checkAnswer(m *explain.Situation) string {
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

func (w *oracle) checkStays(m *explain.Situation) string {
	switch {
	case w.committed[m.Index] != m.Term:
		return "what stays was not committed"
	case m.Value == m.Replacement:
		return "what was dropped is what stays"
	}
	return ""
}

func (w *oracle) checkDropped(m *explain.Situation) string {
	x, ok := w.view.Members[m.Member-1].Raft.Entry(m.Index)
	switch {
	case !w.had[holding{m.Member, m.Index, m.Term}]:
		return "its log never had it"
	case ok && x.Term == m.Term:
		return "its log has it"
	case w.committed[m.Index] == m.Term:
		return "it was committed"
	}
	return ""
}

// conf returns the configuration of the member with the highest applied index.
func (w *oracle) conf() *raft.ConfState {
	best := w.view.Members[0]
	for _, m := range w.view.Members {
		if m.Raft.Applied > best.Raft.Applied {
			best = m
		}
	}
	return &best.Raft.Conf
}

// cuts returns the number of member pairs that are disconnected by their links.
func (w *oracle) cuts() (n int) {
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

func (w *oracle) checkCut(*explain.Situation) string {
	for _, a := range w.view.Members {
		for _, b := range w.view.Members {
			if a != b && w.view.Links.At(a.ID, b.ID).Cut {
				return ""
			}
		}
	}
	return "no link is cut"
}

func (w *oracle) checkHealed(*explain.Situation) string {
	if n := w.cuts(); n > 0 {
		return fmt.Sprintf("%d links are cut", n)
	}
	return ""
}

func (w *oracle) checkDown(m *explain.Situation) string {
	if w.view.Members[m.Member-1].Up {
		return "it is up"
	}
	return ""
}

func (w *oracle) checkBack(m *explain.Situation) string {
	if o := w.view.Members[m.Member-1]; !o.Up || w.leader(m.Member) || w.stands[m.Member] != (ballot{}) {
		return "it is down, or no follower any more"
	} else if o.Incarnation < 2 {
		return "it never ran before"
	}
	return ""
}

func (w *oracle) checkVoteUsed(m *explain.Situation) string {
	if v := w.view.Members[m.Member-1].Raft; v.Term == m.Term && (v.Vote == m.Peer || v.Vote == raft.None) {
		return "its vote was free, or is that candidate's"
	}
	return ""
}

func (w *oracle) checkPaused(m *explain.Situation) string {
	if o := w.view.Members[m.Member-1]; !o.Up || !o.Paused {
		return "it runs, or is down"
	}
	return ""
}

func (w *oracle) checkSnapshot(m *explain.Situation) string {
	flies := func(f transport.InFlight) bool { return f.Type == raft.MsgSnap && f.To == m.Member }
	if !slices.ContainsFunc(w.view.InFlight, flies) {
		return "no snapshot is on its way"
	}
	return ""
}

func (w *oracle) checkInstalled(m *explain.Situation) string {
	if w.installed[m.Member] == 0 {
		return "it has installed nothing"
	}
	return ""
}

func (w *oracle) checkMember(m *explain.Situation) string {
	c := w.conf()
	votes, learns := slices.Contains(c.Voters, m.Member), slices.Contains(c.Learners, m.Member)
	if votes != (m.Kind == explain.VoterAdded) || learns != (m.Kind == explain.LearnerAdded) {
		return fmt.Sprintf("the configuration is %+v", *c)
	}
	return ""
}

func (w *oracle) checkReading(m *explain.Situation) string {
	if !w.leader(m.Member) {
		return "it does not lead"
	}
	return w.checkAsked(m)
}

// checkRead compares the result of a read with the writes that completed before it was called.
func (w *oracle) checkRead(m *explain.Situation) string {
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
