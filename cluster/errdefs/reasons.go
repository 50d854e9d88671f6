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
	InvalidArgument   Reason = "misfit"
	ReversedRange     Reason = "backwards"
	TooManyArguments  Reason = "too-many-words"
	MutuallyExclusive Reason = "apart"
	RequiresOther     Reason = "together"
	BadNumber         Reason = "bad-number"
	BadName           Reason = "bad-name"
	NotADuration      Reason = "no-duration"
	TooLong           Reason = "too-long"
	Duplicate         Reason = "named-twice"
	LeaderUnknown     Reason = "nobody-leads"
	UnterminatedQuote Reason = "open-quote"
	BadEscape         Reason = "bad-escape"
	BadCharacter      Reason = "bad-sign"
	BadPredicate      Reason = "no-predicate"
	NotBoolean        Reason = "not-true-or-false"
	NotComparable     Reason = "no-comparison"
	TooComplex        Reason = "too-complex"
)

// Reasons that concern members and messages.
const (
	EmptyCommand         Reason = "asks-nothing"
	BadDuration          Reason = "bad-duration"
	BadLoss              Reason = "bad-loss"
	BadFlag              Reason = "bad-flag"
	BadSize              Reason = "bad-size"
	MemberRequired       Reason = "which-member"
	MembersRequired      Reason = "which-members"
	NoSuchMember         Reason = "no-such-member"
	MemberInInitialCheck Reason = "member-checks"
	MemberNotPaused      Reason = "member-awake"
	MemberPaused         Reason = "member-paused"
	MemberAlreadyPaused  Reason = "paused-before"
	MemberDown           Reason = "member-down"
	MemberRestoring      Reason = "member-restore"
	MemberIDTooLarge     Reason = "no-room-for"
	TooManyMembers       Reason = "no-room"
	TransfereeRequired   Reason = "which-leader"
	NoLeader             Reason = "no-leader"
	AlreadyLeader        Reason = "leads-already"
	EmptyGroup           Reason = "empty-group"
	TwoClusters          Reason = "two-clusters"
	MessageNotHeld       Reason = "message-moves"
	MessageHeld          Reason = "message-held"
	MessageGone          Reason = "message-gone"
)

// Reasons that concern disks and data directories.
const (
	DiskMemberRequired Reason = "whose-disk"
	DiskFaultRequired  Reason = "which-disk-fault"
	BadOffset          Reason = "bad-place"
	FilesInUse         Reason = "files-in-use"
	NoSuchFile         Reason = "no-such-file"
	NothingToFlip      Reason = "nothing-to-flip"
	OffsetBeyondEOF    Reason = "beyond-file"
	NoSnapshot         Reason = "no-snapshot"
	NoFiles            Reason = "no-files"
	DirectoryExists    Reason = "directory-taken"
)

// Reasons that concern clients and their requests.
const (
	EmptyKey            Reason = "empty-key"
	NoSuchLease         Reason = "no-such-lease"
	NoSuchWatch         Reason = "no-such-watch"
	NoSuchStream        Reason = "no-such-stream"
	NoSuchClient        Reason = "no-such-client"
	ClientNotStarted    Reason = "client-new"
	ClientNotPaused     Reason = "client-awake"
	ClientPaused        Reason = "client-paused"
	ClientAlreadyPaused Reason = "client-paused-before"
	NoPassword          Reason = "no-password"
	NoSuchLock          Reason = "no-such-claim"
	IsElection          Reason = "is-election"
	IsLock              Reason = "is-lock"
	NotEnqueued         Reason = "no-place-yet"
	NotHeld             Reason = "not-held"
	LockOfOtherClient   Reason = "claim-of-other"
)

// Reasons for rejecting an initial state that no execution of Raft can reach. Hint is the nearest reachable state.
const (
	StateUnreachable     Reason = "no-run"
	ConflictingEntry     Reason = "same-entry"
	StateTermsDecrease   Reason = "scene-terms-fall"
	StateTermAhead       Reason = "scene-term-ahead"
	StateCommitBeyondLog Reason = "scene-beyond-log"
	StateLogMismatch     Reason = "scene-mismatch"
	StateTwoLeaders      Reason = "scene-two-leaders"
	StateCommitConflict  Reason = "scene-commit-apart"
	StateNoQuorum        Reason = "scene-too-few"
	StateBadVote         Reason = "scene-vote"
	StateBadTerm         Reason = "scene-term"
	StateBadCommit       Reason = "scene-commit"
	StateMissingEntry    Reason = "scene-lacks"
	StateNoLeader        Reason = "scene-leader"
)

// Reasons that concern a session's history, branches and twin run.
const (
	BranchExists      Reason = "branch-taken"
	BranchInUse       Reason = "branch-in-use"
	BranchHasChildren Reason = "branch-has-others"
	BranchFull        Reason = "branch-full"
	TooManyBranches   Reason = "no-room-for-branch"
	NothingToUndo     Reason = "nothing-to-undo"
	HistoryTrimmed    Reason = "forgotten"
	MarkTrimmed       Reason = "forgotten-name"
	NoTwin            Reason = "no-twin"
	TwinIdentical     Reason = "same-twin"
	TwinTooLong       Reason = "long-twin"
	FutureEvent       Reason = "not-yet"
	NoMarks           Reason = "no-marks"
	NoWrites          Reason = "no-writes"
	NoActivity        Reason = "quiet"
	NoEvents          Reason = "silent"
	ConditionTimeout  Reason = "unmet"
	AssertionFailed   Reason = "untrue"
)

// Reasons that concern the gRPC server.
const (
	CannotFastForward Reason = "no-jump"
	NotServing        Reason = "no-ports"
	PortInUse         Reason = "port-taken"
	NoCerts           Reason = "no-certs"
	CertsExist        Reason = "certs-there"
)

// Reasons that concern reading and writing files. CannotRead and CannotWrite are joined with the underlying error.
const (
	CannotRead          Reason = "cannot-read"
	CannotWrite         Reason = "cannot-write"
	FileExists          Reason = "file-taken"
	FileExistsNoReplace Reason = "file-in-the-way"
	CannotReplace       Reason = "place-taken"
	NotAFile            Reason = "no-file"
	IsDirectory         Reason = "no-file-but-directory"
	NotADatabase        Reason = "no-database"
	NotADataDir         Reason = "no-data-dir"
	OutsideScriptDir    Reason = "not-beside"
	FileTooLong         Reason = "file-too-long"
)

// Reasons that concern saved sessions and share codes.
const (
	VersionMismatch     Reason = "other-version"
	ReplayDiverged      Reason = "plays-differently"
	NotASession         Reason = "no-session"
	FileTruncated       Reason = "file-cut-off"
	ChecksumMismatch    Reason = "file-changed"
	InconsistentFile    Reason = "contradiction"
	TooLongToSave       Reason = "too-long-to-save"
	TooManyCommands     Reason = "too-much-to-save"
	TooLongToShare      Reason = "too-long-to-share"
	NotAShareCode       Reason = "no-code"
	NoSiteURL           Reason = "no-page"
	CodeVersionMismatch Reason = "code-of-other-version"
	CodeTooLong         Reason = "code-too-long"
	CodeTruncated       Reason = "code-cut-off"
	CodeTrailingData    Reason = "code-continued"
	CodeCorrupt         Reason = "code-damaged"
)

// Reasons that the command-line program reports.
const (
	SimulatorCommand   Reason = "of-cluster"
	ConfigConflict     Reason = "own-config"
	NotEmpty           Reason = "not-empty"
	NeverTrue          Reason = "never-true"
	OverrideHint       Reason = "anyway"
	InvariantsViolated Reason = "promises-broken"
	Aborted            Reason = "broken-off"
	OutOfMemory        Reason = "no-memory"
	RecordingFailed    Reason = "film-failed"
	InternalError      Reason = "program-failed"
)

// Reasons that apply during a lesson.
const (
	AnswerRequired      Reason = "answer-first"
	NoQuestion          Reason = "no-question"
	Answered            Reason = "answered"
	EmptyAnswer         Reason = "empty-answer"
	NoSuchOption        Reason = "no-option"
	BadLessonName       Reason = "lesson-name"
	NotInStep           Reason = "not-in-step"
	OnlyInStep          Reason = "only-in-step"
	LeavesLesson        Reason = "leaves-lesson"
	NothingToUndoInStep Reason = "nothing-here"
)
