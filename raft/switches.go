package raft

// Switches disables individual Raft rules for teaching. The zero value enables them all. A node with a rule disabled
// never panics: if it reaches a state that is impossible in a correct cluster, it records a TraceViolation.
type Switches struct {
	// Elections.

	// NoPreVote disables pre-vote, regardless of Config.PreVote.
	NoPreVote bool `rule:"prevote" source:"Raft thesis §9.6"`
	// NoCheckQuorum disables the leader's quorum check, regardless of Config.CheckQuorum.
	NoCheckQuorum bool `rule:"checkquorum" source:"etcd: CheckQuorum, Raft thesis §6.2"`
	// NoVoteLease makes a member consider vote requests even while it hears from a leader.
	NoVoteLease bool `rule:"vote-lease" source:"Raft §6, etcd: CheckQuorum"`
	// FixedTimeout makes every election timeout exactly ElectionTick.
	FixedTimeout bool `rule:"random-timeout" source:"Raft §5.2"`
	// SmallQuorum makes half of the voters, rounded down, a quorum.
	SmallQuorum bool `rule:"majority" source:"Raft §5.2, §5.3"`
	// VoteTwice allows a member to vote more than once in a term.
	VoteTwice bool `rule:"vote-once" source:"Raft §5.2"`
	// VoteDespiteLeader allows a member to vote in a term whose leader it knows.
	VoteDespiteLeader bool `rule:"vote-leader-known" source:"etcd: vote rule"`
	// VoteForAnyLog skips the check that the candidate's log is up to date.
	VoteForAnyLog bool `rule:"log-check-on-vote" source:"Raft §5.4.1"`
	// VoteForLongestLog compares logs by length only, ignoring the last term.
	VoteForLongestLog bool `rule:"last-term-first" source:"Raft §5.4.1"`
	// LearnersRejectVotes makes learners reject vote requests.
	LearnersRejectVotes bool `rule:"learners-vote" source:"etcd: campaign_learner_must_vote"`
	// StayCandidate keeps a candidate that has lost in that role until its timer expires, as in the paper.
	StayCandidate bool `rule:"lost-election" source:"etcd: VoteLost"`
	// KeepTimerOnNewTerm leaves the election timer running when a member merely learns of a higher term. As in the
	// paper, only a granted vote, a message from the leader or the member's own campaign resets it.
	KeepTimerOnNewTerm bool `rule:"timer-term" source:"etcd: reset"`
	// CountOldVotes counts votes from earlier terms.
	CountOldVotes bool `rule:"votes-of-own-term" source:"Raft §5.1"`
	// IgnoreHigherTerm prevents a leader from stepping down when it sees a higher term.
	IgnoreHigherTerm bool `rule:"step-down" source:"Raft §5.1"`
	// AcceptLowerTerm makes a member accept messages from the leader of an earlier term.
	AcceptLowerTerm bool `rule:"ignore-lower-term" source:"Raft §5.1"`
	// ForgetVote omits the vote from the persisted HardState.
	ForgetVote bool `rule:"persist-vote" source:"Raft figure 2"`
	// ForgetTerm stops persisting both the term and the vote.
	ForgetTerm bool `rule:"persist-term" source:"Raft figure 2"`
	// VoteBeforeSync sends a vote before it is durable.
	VoteBeforeSync bool `rule:"vote-after-fsync" source:"Raft figure 2, etcd: messages after append"`
	// CampaignBeforeConfig allows a campaign while a committed configuration change is unapplied.
	CampaignBeforeConfig bool `rule:"campaign-needs-applied-config" source:"etcd: hasUnappliedConfChanges"`

	// Replication and commitment.

	// NoNoop stops a new leader from appending a no-op entry.
	NoNoop bool `rule:"noop" source:"Raft §8, thesis §6.4"`
	// CommitOldTerms commits entries from earlier terms by counting replicas.
	CommitOldTerms bool `rule:"commit-current-term-only" source:"Raft §5.4.2"`
	// AckBeforeSync acknowledges entries before they are durable.
	AckBeforeSync bool `rule:"ack-after-fsync" source:"Raft §5.3, thesis §3.8"`
	// CountBeforeSync makes a leader count its own replica before it is durable.
	CountBeforeSync bool `rule:"own-ack-after-fsync" source:"Raft thesis §10.2.1"`
	// ApplyBeforeSync applies committed entries before they are durable locally.
	ApplyBeforeSync bool `rule:"apply-after-fsync" source:"etcd: asynchronous storage writes"`
	// CountOldAcks counts acknowledgements from earlier terms.
	CountOldAcks bool `rule:"acks-of-own-term" source:"Raft §5.1"`
	// NoPrevCheck skips the check of the previous entry's term in a MsgApp.
	NoPrevCheck bool `rule:"prev-check" source:"Raft §5.3"`
	// TruncateAlways truncates the log after the last entry of every MsgApp.
	TruncateAlways bool `rule:"truncate-only-on-conflict" source:"Raft §5.3"`
	// KeepConflicts keeps entries that conflict with the leader's.
	KeepConflicts bool `rule:"truncate-conflicts" source:"Raft §5.3"`
	// CommitBeyondAppend caps a follower's commit index at its last index instead of the last entry of the MsgApp.
	CommitBeyondAppend bool `rule:"commit-within-append" source:"Raft §5.3, figure 2"`
	// CommitBeyondMatch sends the leader's commit index in heartbeats without capping it at the match index.
	CommitBeyondMatch bool `rule:"heartbeat-commit-within-match" source:"etcd: sendHeartbeat"`
	// DropTail makes a new leader remove its uncommitted entries.
	DropTail bool `rule:"leader-append-only" source:"Raft §5.3"`
	// NoBacktrack leaves the next index unchanged after a rejection.
	NoBacktrack bool `rule:"backtrack" source:"Raft §5.3"`
	// SlowBacktrack ignores the rejection hint and decrements the next index by one.
	SlowBacktrack bool `rule:"reject-hint" source:"Raft §5.3, etcd: RejectHint"`
	// NoProbeOnReject keeps a peer in StateReplicate after a rejection.
	NoProbeOnReject bool `rule:"probe-after-reject" source:"etcd: StateProbe"`
	// NoInflightLimit removes the limit on in-flight MsgApp messages.
	NoInflightLimit bool `rule:"inflight-limit" source:"etcd: MaxInflightMsgs"`
	// NoForwarding makes followers drop proposals instead of forwarding them.
	NoForwarding bool `rule:"forward-proposals" source:"etcd: DisableProposalForwarding"`

	// Snapshots.

	// InstallOldSnapshot installs a snapshot even if it is not ahead of the commit index.
	InstallOldSnapshot bool `rule:"ignore-old-snapshot" source:"etcd: restore"`
	// SnapshotDropsSuffix installs a snapshot even if the log already contains its last entry.
	SnapshotDropsSuffix bool `rule:"snapshot-keeps-suffix" source:"Raft §7"`
	// SnapshotNoConfig ignores the configuration in a received snapshot.
	SnapshotNoConfig bool `rule:"snapshot-config" source:"Raft §7"`
	// SnapshotToInactive sends snapshots to peers that have not been active recently.
	SnapshotToInactive bool `rule:"snapshot-only-to-active" source:"etcd: maybeSendSnapshot"`

	// Reads.

	// ReadWithoutQuorum makes a leader serve reads without confirming its leadership.
	ReadWithoutQuorum bool `rule:"read-index" source:"Raft §8, thesis §6.4"`
	// ReadBeforeOwnCommit serves reads before the first commit of the term.
	ReadBeforeOwnCommit bool `rule:"read-after-own-commit" source:"Raft §8, thesis §6.4"`
	// JoinRunningRound adds a read to a round whose heartbeats have already been sent.
	JoinRunningRound bool `rule:"read-opens-round" source:"Raft thesis §6.4, etcd: linearizableReadLoop"`

	// Membership and transfer.

	// OneStepChanges allows several voters to change at once without joint consensus.
	OneStepChanges bool `rule:"one-at-a-time" source:"Raft §6, thesis §4.1"`
	// ManyPendingChanges accepts a configuration change while another is pending.
	ManyPendingChanges bool `rule:"one-pending-change" source:"etcd: pendingConfIndex, Raft thesis §4.1"`
	// ChangeBeforeOwnCommit allows a configuration change before the leader has committed an entry in its term.
	ChangeBeforeOwnCommit bool `rule:"conf-needs-own-term-commit" source:"Ongaro 2015, etcd: pendingConfIndex"`
	// ConfigOnAppend makes a configuration take effect when it is appended, as in the paper.
	ConfigOnAppend bool `rule:"config-on-apply" source:"etcd: ApplyConfChange"`
	// LearnersCount includes learners in every quorum.
	LearnersCount bool `rule:"learners-do-not-count" source:"Raft thesis §4.2.1"`
	// TransferToLagging transfers leadership without waiting for the transferee to catch up.
	TransferToLagging bool `rule:"transfer-caught-up" source:"Raft thesis §3.10"`
	// ProposeInTransfer accepts proposals during a leadership transfer.
	ProposeInTransfer bool `rule:"no-proposals-in-transfer" source:"Raft thesis §3.10"`
}

// SetRules changes which rules are disabled. It does not undo the effects of the previous settings.
func (n *Node) SetRules(r Switches) {
	old := n.cfg.Rules
	n.cfg.Rules = r
	n.setConf(n.conf) // the definition of a quorum may have changed
	for i := range n.progress {
		n.limitInflight(&n.progress[i])
	}
	if r.ConfigOnAppend != old.ConfigOnAppend {
		n.toggleConfigOnAppend()
	}
}
