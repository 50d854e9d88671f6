package raft

import (
	"cmp"
	"slices"
)

// Rule identifies a rule of the Raft algorithm or of etcd's implementation. Package i18n holds the descriptions.
type Rule struct {
	ID     string // stable kebab-case identifier, referenced by lessons and switches
	Source string // citation, such as "Raft §5.4.2" or "etcd CheckQuorum"
}

// registry holds all rules. It is filled during package initialization and read-only afterwards.
var registry []*Rule

func rule(id, source string) *Rule {
	r := &Rule{ID: id, Source: source}
	registry = append(registry, r)
	return r
}

// AllRules returns every rule that a TraceEvent can cite, sorted by ID.
func AllRules() []*Rule {
	sorted := slices.Clone(registry)
	slices.SortFunc(sorted, func(a, b *Rule) int { return cmp.Compare(a.ID, b.ID) })
	return sorted
}

// Terms, timers and leadership.
var (
	ruleElectionTimeout   = rule("election-timeout", "Raft §5.2")
	ruleCampaignRequested = rule("campaign-asked", "etcd: Campaign")
	ruleNotElectable      = rule("not-electable", "etcd: promotable")
	ruleTimerLeader       = rule("timer-leader", "Raft §5.2")
	ruleTimerVote         = rule("timer-vote", "Raft §5.2")
	ruleTimerCampaign     = rule("timer-campaign", "Raft §5.2")
	ruleTimerTerm         = rule("timer-term", "etcd: reset")
	rulePreVoteFirst      = rule("pre-vote-first", "Raft thesis §9.6")
	ruleCandidateTerm     = rule("candidate-raises-term", "Raft §5.2")
	ruleMajorityElects    = rule("majority-elects", "Raft §5.2")
	ruleLostElection      = rule("lost-election", "etcd: VoteLost")
	ruleLostWaits         = rule("lost-election-waits", "Raft §5.2")
	ruleHigherTerm        = rule("higher-term", "Raft §5.1")
	ruleLowerTerm         = rule("lower-term", "Raft §5.1")
	ruleLowerTermResponse = rule("lower-term-answer", "etcd: CheckQuorum, PreVote")
	ruleLeaderOfTerm      = rule("leader-of-term", "Raft §5.2")
	ruleLeaderKnown       = rule("leader-known", "Raft §5.2")
	ruleCheckQuorum       = rule("check-quorum", "etcd: CheckQuorum, Raft thesis §6.2")
)

// Votes.
var (
	ruleVoteGranted     = rule("vote-granted", "Raft §5.2, §5.4.1")
	rulePreVoteGranted  = rule("pre-vote-granted", "Raft thesis §9.6")
	ruleVoteOnce        = rule("vote-once", "Raft §5.2")
	ruleVoteLeaderKnown = rule("vote-leader-known", "etcd: vote rule")
	ruleVoteLogTerm     = rule("vote-log-term", "Raft §5.4.1")
	ruleVoteLogLength   = rule("vote-log-length", "Raft §5.4.1")
	ruleVoteLease       = rule("vote-lease", "etcd: lease on votes, Raft §6")
	ruleVoteLowerTerm   = rule("vote-lower-term", "Raft §5.1")
	ruleVoteCounted     = rule("vote-counted", "Raft §5.2")
	ruleVoteOwn         = rule("vote-own-durable", "etcd: messages after append")
)

// Replication.
var (
	ruleLeaderAppends     = rule("leader-appends", "Raft §5.3")
	ruleNoop              = rule("leader-noop", "Raft §8, thesis §6.4")
	ruleForward           = rule("forward-to-leader", "etcd: MsgProp")
	ruleNoLeader          = rule("no-leader", "etcd: ErrProposalDropped")
	ruleLogMatching       = rule("log-matching", "Raft §5.3")
	ruleAppendBelowCommit = rule("append-below-commit", "etcd: append below commit")
	ruleAppendMissing     = rule("append-entry-missing", "Raft §5.3")
	ruleAppendTermDiffers = rule("append-term-differs", "Raft §5.3")
	ruleTruncate          = rule("truncate-on-conflict", "Raft §5.3")
	ruleBacktrack         = rule("backtrack", "Raft §5.3, etcd: reject hint")
	ruleStaleResponse     = rule("stale-answer", "etcd: flow control")
	ruleRejectedAgain     = rule("refuses-what-it-has", "our choice")
	ruleMatch             = rule("match", "Raft §5.3")
	ruleMatchOwn          = rule("match-own-durable", "etcd: messages after append, Raft thesis §10.2.1")
	ruleNeedsSnapshot     = rule("needs-snapshot", "Raft §7")
	ruleDurable           = rule("durable-first", "Raft figure 2, etcd: messages after append")
)

// Commitment.
var (
	ruleCommitMajority = rule("commit-majority", "Raft §5.3, §5.4.2")
	ruleCommitOldTerm  = rule("commit-own-term-only", "Raft §5.4.2")
	ruleCommitFollows  = rule("commit-follows-leader", "Raft §5.3")
)

// Reads.
var (
	ruleReadRound     = rule("read-round", "Raft §8, thesis §6.4")
	ruleReadConfirmed = rule("read-confirmed", "Raft §8, thesis §6.4")
	ruleReadWaits     = rule("read-waits", "Raft §8, thesis §6.4")
	ruleReadResponse  = rule("read-answered", "etcd: MsgReadIndexResp")
	ruleReadLease     = rule("read-lease", "Raft thesis §6.4.1, etcd: ReadOnlyLeaseBased")
	ruleReadSingle    = rule("read-single", "etcd: IsSingleton")
	ruleReadLost      = rule("read-lost", "Raft thesis §6.4")
)

// Ignored messages.
var (
	ruleWrongRecipient = rule("not-addressee", "etcd: Step")
	ruleUnknownPeer    = rule("unknown-peer", "etcd: ErrStepPeerNotFound")
	ruleWrongRole      = rule("wrong-role", "Raft §5.1")
	ruleMalformed      = rule("malformed-message", "etcdscope")
)

// Invariants that a correct cluster never violates. Where etcd panics, a node records one of these and continues.
var (
	ruleTwoLeaders        = rule("one-leader-per-term", "Raft §5.2")
	ruleCommitRange       = rule("commit-within-log", "etcd: commit out of range")
	ruleCommittedStays    = rule("committed-stays", "Raft §5.4")
	ruleAppliedRange      = rule("applied-within-handed-out", "etcd: applied out of range")
	ruleCommitBack        = rule("commit-never-moves-back", "Raft §5.4")
	ruleLeaderAppendOnly  = rule("leader-append-only", "Raft §5.3")
	ruleDiskKeeps         = rule("disk-keeps-committed", "Raft §5.3, thesis §3.8")
	ruleCompactRange      = rule("compact-within-applied", "etcd: Compact")
	ruleSnapshotOfApplied = rule("snapshot-of-applied", "Raft §7")
	ruleDurableRange      = rule("durable-within-handed-out", "etcd: Advance")
)

// Snapshots.
var (
	ruleCompact           = rule("compact", "Raft §7")
	ruleSnapshotActive    = rule("snapshot-only-to-active", "etcd: maybeSendSnapshot")
	ruleSnapshotOld       = rule("snapshot-old", "etcd: restore")
	ruleSnapshotNonMember = rule("snapshot-stranger", "etcd: restore")
	ruleSnapshotMatches   = rule("snapshot-matches", "Raft §7, etcd: restore")
	ruleSnapshotInstalled = rule("snapshot-installed", "Raft §7")
	ruleSnapshotConf      = rule("snapshot-config", "Raft §7")
	ruleSnapshotArrived   = rule("snapshot-arrived", "etcd: ReportSnapshot")
	ruleSnapshotFailed    = rule("snapshot-failed", "etcd: ReportSnapshot")
	ruleSnapshotCaughtUp  = rule("snapshot-caught-up", "etcd: StateSnapshot")
	ruleUnreachable       = rule("unreachable", "etcd: ReportUnreachable")
)

// Membership.
var (
	ruleConfOnApply      = rule("config-on-apply", "etcd: ApplyConfChange")
	ruleConfOnAppend     = rule("config-on-append", "Raft §6, thesis §4.1")
	ruleConfTruncated    = rule("config-truncated", "Raft §6")
	ruleConfPending      = rule("config-pending", "etcd: pendingConfIndex, Raft thesis §4.1")
	ruleConfOwnTerm      = rule("config-needs-own-term-commit", "Ongaro 2015")
	ruleConfLeaveFirst   = rule("config-leave-first", "etcd: confchange")
	ruleConfNotJoint     = rule("config-not-joint", "etcd: confchange")
	ruleConfImpossible   = rule("config-impossible", "etcd: confchange")
	ruleConfRejected     = rule("config-refused", "etcd: ValidateConfigurationChange")
	ruleConfUnapplied    = rule("config-unapplied", "etcd: hasUnappliedConfChanges")
	ruleAutoLeave        = rule("auto-leave", "etcd: AutoLeave")
	ruleRemovedLeader    = rule("removed-leader", "etcd: MsgProp")
	ruleStepDownRemoved  = rule("removed-steps-down", "Raft §6, etcd: StepDownOnRemoval")
	ruleUncommittedLimit = rule("uncommitted-limit", "etcd: MaxUncommittedEntriesSize")
)

// Leadership transfer.
var (
	ruleTransfer               = rule("transfer", "Raft thesis §3.10")
	ruleTimeoutNow             = rule("timeout-now", "Raft thesis §3.10")
	ruleTransferVoter          = rule("transfer-to-voter", "etcd: MsgTransferLeader")
	ruleTransferInProgress     = rule("transfer-runs", "etcd: MsgTransferLeader")
	ruleTransferOther          = rule("transfer-other", "etcd: MsgTransferLeader")
	ruleTransferSlow           = rule("transfer-timeout", "Raft thesis §3.10")
	ruleTransferGone           = rule("transfer-gone", "etcd: switchToConfig")
	ruleTransferDropsProposals = rule("transfer-refuses", "Raft thesis §3.10")
	ruleForgetLeader           = rule("forget-leader", "etcd: ForgetLeader")
	ruleForgetNothing          = rule("forget-nothing", "etcd: ForgetLeader")
)

// ruleSwitchedOff is cited for behavior that occurs only because a rule is disabled.
var ruleSwitchedOff = rule("rule-switched-off", "etcdscope")
