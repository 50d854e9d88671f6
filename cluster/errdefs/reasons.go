package errdefs

// Reason identifies why a command was rejected. Its value is the suffix of the catalog key for the localized message.
// The table in messages.go shows what each reason means and which fields of CommandError it sets.
type Reason string

// Error returns the reason's identifier. It lets a Reason be the target of errors.Is.
func (r Reason) Error() string { return string(r) }

// Reasons that apply to any input.
const (
	Unknown           Reason = "unknown"
	Missing           Reason = "missing"
	InvalidArgument   Reason = "invalid-argument"
	ReversedRange     Reason = "reversed-range"
	TooManyArguments  Reason = "too-many-arguments"
	MutuallyExclusive Reason = "mutually-exclusive"
	RequiresOther     Reason = "requires-other"
	BadNumber         Reason = "bad-number"
	BadName           Reason = "bad-name"
	NotADuration      Reason = "not-a-duration"
	TooLong           Reason = "too-long"
	Duplicate         Reason = "duplicate"
	LeaderUnknown     Reason = "leader-unknown"
	UnterminatedQuote Reason = "unterminated-quote"
	BadEscape         Reason = "bad-escape"
	BadCharacter      Reason = "bad-character"
	BadPredicate      Reason = "bad-predicate"
	NotBoolean        Reason = "not-boolean"
	NotComparable     Reason = "not-comparable"
	TooComplex        Reason = "too-complex"
)

// Reasons that concern members and messages.
const (
	EmptyCommand            Reason = "empty-command"
	BadDuration             Reason = "bad-duration"
	BadLoss                 Reason = "bad-loss"
	BadFlag                 Reason = "bad-flag"
	FaultNotActive          Reason = "fault-not-active"
	NotRunning              Reason = "not-running"
	MemberStopping          Reason = "member-stopping"
	ElectionTimeoutTooShort Reason = "election-timeout-too-short"
	BadSize                 Reason = "bad-size"
	MemberRequired          Reason = "member-required"
	MembersRequired         Reason = "members-required"
	NoSuchMember            Reason = "no-such-member"
	MemberInInitialCheck    Reason = "member-in-initial-check"
	MemberNotPaused         Reason = "member-not-paused"
	MemberPaused            Reason = "member-paused"
	MemberAlreadyPaused     Reason = "member-already-paused"
	MemberDown              Reason = "member-down"
	MemberRestoring         Reason = "member-restoring"
	MemberIDTooLarge        Reason = "member-id-too-large"
	TooManyMembers          Reason = "too-many-members"
	TransfereeRequired      Reason = "transferee-required"
	NoLeader                Reason = "no-leader"
	AlreadyLeader           Reason = "already-leader"
	EmptyGroup              Reason = "empty-group"
	TwoClusters             Reason = "two-clusters"
	MessageNotHeld          Reason = "message-not-held"
	MessageHeld             Reason = "message-held"
	MessageGone             Reason = "message-gone"
)

// Reasons that concern disks and data directories.
const (
	DiskMemberRequired Reason = "disk-member-required"
	DiskFaultRequired  Reason = "disk-fault-required"
	BadOffset          Reason = "bad-offset"
	FilesInUse         Reason = "files-in-use"
	NoSuchFile         Reason = "no-such-file"
	NothingToFlip      Reason = "nothing-to-flip"
	OffsetBeyondEOF    Reason = "offset-beyond-eof"
	NoSnapshot         Reason = "no-snapshot"
	NoFiles            Reason = "no-files"
	DirectoryExists    Reason = "directory-exists"
)

// Reasons that concern clients and their requests.
const (
	EmptyKey            Reason = "empty-key"
	NoSuchLease         Reason = "no-such-lease"
	NoSuchWatch         Reason = "no-such-watch"
	NoSuchStream        Reason = "no-such-stream"
	NoSuchClient        Reason = "no-such-client"
	ClientNotStarted    Reason = "client-not-started"
	ClientNotPaused     Reason = "client-not-paused"
	ClientPaused        Reason = "client-paused"
	ClientAlreadyPaused Reason = "client-already-paused"
	NoPassword          Reason = "no-password"
	NoSuchLock          Reason = "no-such-lock"
	IsElection          Reason = "is-election"
	IsLock              Reason = "is-lock"
	NotEnqueued         Reason = "not-enqueued"
	NotHeld             Reason = "not-held"
	LockOfOtherClient   Reason = "lock-of-other-client"
)

// Reasons for rejecting an initial state that no execution of Raft can reach. Hint is the nearest reachable state.
const (
	StateUnreachable     Reason = "state-unreachable"
	ConflictingEntry     Reason = "conflicting-entry"
	StateTermsDecrease   Reason = "state-terms-decrease"
	StateTermAhead       Reason = "state-term-ahead"
	StateCommitBeyondLog Reason = "state-commit-beyond-log"
	StateLogMismatch     Reason = "state-log-mismatch"
	StateTwoLeaders      Reason = "state-two-leaders"
	StateCommitConflict  Reason = "state-commit-conflict"
	StateNoQuorum        Reason = "state-no-quorum"
	StateBadVote         Reason = "state-bad-vote"
	StateBadTerm         Reason = "state-bad-term"
	StateBadCommit       Reason = "state-bad-commit"
	StateMissingEntry    Reason = "state-missing-entry"
	StateNoLeader        Reason = "state-no-leader"
)

// Reasons that concern a session's history, branches and twin run.
const (
	BranchExists      Reason = "branch-exists"
	BranchInUse       Reason = "branch-in-use"
	BranchHasChildren Reason = "branch-has-children"
	BranchFull        Reason = "branch-full"
	TooManyBranches   Reason = "too-many-branches"
	NothingToUndo     Reason = "nothing-to-undo"
	HistoryTrimmed    Reason = "history-trimmed"
	MarkTrimmed       Reason = "mark-trimmed"
	NoTwin            Reason = "no-twin"
	TwinIdentical     Reason = "twin-identical"
	NotACommand       Reason = "not-a-command"
	TwinTooLong       Reason = "twin-too-long"
	FutureEvent       Reason = "future-event"
	NoMarks           Reason = "no-marks"
	NoWrites          Reason = "no-writes"
	NoActivity        Reason = "no-activity"
	NoEvents          Reason = "no-events"
	ConditionTimeout  Reason = "condition-timeout"
	AssertionFailed   Reason = "assertion-failed"
)

// Reasons that concern the gRPC server.
const (
	CannotFastForward Reason = "cannot-fast-forward"
	NotServing        Reason = "not-serving"
	PortInUse         Reason = "port-in-use"
	NoCerts           Reason = "no-certs"
	CertsExist        Reason = "certs-exist"
)

// Reasons that concern reading and writing files. CannotRead and CannotWrite are joined with the underlying error.
const (
	CannotRead          Reason = "cannot-read"
	CannotWrite         Reason = "cannot-write"
	FileExists          Reason = "file-exists"
	FileExistsNoReplace Reason = "file-exists-no-replace"
	CannotReplace       Reason = "cannot-replace"
	NotAFile            Reason = "not-a-file"
	IsDirectory         Reason = "is-directory"
	NotADatabase        Reason = "not-a-database"
	NotADataDir         Reason = "not-a-data-dir"
	OutsideScriptDir    Reason = "outside-script-dir"
	FileTooLong         Reason = "file-too-long"

	SharesExternalValues Reason = "shares-external-values"
)

// Reasons that concern saved sessions and share codes.
const (
	VersionMismatch     Reason = "version-mismatch"
	ReplayDiverged      Reason = "replay-diverged"
	NotASession         Reason = "not-a-session"
	FileTruncated       Reason = "file-truncated"
	ChecksumMismatch    Reason = "checksum-mismatch"
	InconsistentFile    Reason = "inconsistent-file"
	TooLongToSave       Reason = "too-long-to-save"
	HistoryGivenUp      Reason = "history-given-up"
	TooManyCommands     Reason = "too-many-commands"
	TooLongToShare      Reason = "too-long-to-share"
	NotAShareCode       Reason = "not-a-share-code"
	NoSiteURL           Reason = "no-site-url"
	CodeVersionMismatch Reason = "code-version-mismatch"
	CodeTooLong         Reason = "code-too-long"
	CodeTruncated       Reason = "code-truncated"
	CodeTrailingData    Reason = "code-trailing-data"
	CodeCorrupt         Reason = "code-corrupt"
)

// Reasons that searches and breakpoints report.
const (
	TooManyBreakpoints Reason = "too-many-breakpoints"
	TooFewMembers      Reason = "too-few-members"
	TooLargeToSearch   Reason = "too-large-to-search"
	NotFound           Reason = "not-found-in-runs"
	SearchOutdated     Reason = "search-outdated"
	NotHere            Reason = "not-here"
)

// Reasons that the command-line program reports.
const (
	SimulatorCommand   Reason = "simulator-command"
	ConfigConflict     Reason = "config-conflict"
	NotEmpty           Reason = "not-empty"
	NeverTrue          Reason = "never-true"
	OverrideHint       Reason = "override-hint"
	InvariantsViolated Reason = "invariants-violated"
	Aborted            Reason = "aborted"
	OutOfMemory        Reason = "out-of-memory"
	RecordingFailed    Reason = "recording-failed"
	InternalError      Reason = "internal-error"
)

// Reasons that apply during a lesson.
const (
	AnswerRequired      Reason = "answer-required"
	NoQuestion          Reason = "no-question"
	Answered            Reason = "answered"
	EmptyAnswer         Reason = "empty-answer"
	NoSuchOption        Reason = "no-such-option"
	BadLessonName       Reason = "bad-lesson-name"
	NotInStep           Reason = "not-in-step"
	OnlyInStep          Reason = "only-in-step"
	LeavesLesson        Reason = "leaves-lesson"
	NothingToUndoInStep Reason = "nothing-to-undo-in-step"
)
