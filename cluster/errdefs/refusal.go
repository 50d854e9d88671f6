// Package errdefs is why a command makes no sense: a code with what the sentence needs. Package i18n has the words.
package errdefs

import (
	"fmt"

	"etcdscope/cluster/clock"
	"etcdscope/raft"
)

// CommandError is why a command makes no sense. Each reason sets only what its sentence in package i18n needs.
type CommandError struct {
	Reason     Reason
	Member     raft.ID
	Client     int
	N, Of      int64
	Duration   clock.Time
	Text       string   // the word that is wrong
	Noun       Noun     // that Text should name
	Detail     string   // what etcd or a file says of it
	State      string   // of a lock or an election, such as "waiting"
	Known      []string // what would do instead of Text
	Suggestion string   // the one of them that was probably meant
	Hint       string   // what to write instead, such as "put KEY VALUE"

	Line   int // the line of a text of several lines, from 1; 0 when there is only one
	Column int // the sign in the line, from 1; 0 when the place is not known
}

// Error is for Go programmers; users read i18n.Refusal.
func (r *CommandError) Error() string {
	return fmt.Sprintf("refused: %s at %d:%d (member %d, client %d, %d of %d, %s %.60q, %.60q, %.200q)",
		r.Reason, r.Line, r.Column, r.Member, r.Client, r.N, r.Of, r.Noun, r.Text, r.Hint, r.Detail)
}

// Unwrap lets errors.Is find the reason.
func (r *CommandError) Unwrap() error { return r.Reason }

// Reason is a code such as "member-down".
type Reason string

func (r Reason) Error() string { return string(r) }

// The reasons to refuse a command.
const (
	EmptyCommand Reason = "asks-nothing" // the command Text
	BadDuration  Reason = "bad-duration"
	EmptyKey     Reason = "empty-key"
	BadLoss      Reason = "bad-loss"      // N percent
	NoSuchLease  Reason = "no-such-lease" // Text
	NoSuchWatch  Reason = "no-such-watch" // with the tag Text
	NoSuchStream Reason = "no-such-stream"

	MemberRequired       Reason = "which-member"
	MembersRequired      Reason = "which-members" // all would do as well
	NoSuchMember         Reason = "no-such-member"
	MemberInInitialCheck Reason = "member-checks" // its data before it takes part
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
	TwoClusters          Reason = "two-clusters" // with Member, the other cluster could elect a leader

	MessageNotHeld Reason = "message-moves" // number N
	MessageHeld    Reason = "message-held"
	MessageGone    Reason = "message-gone"

	DiskMemberRequired  Reason = "whose-disk"
	DiskFaultRequired   Reason = "which-disk-fault"
	BadOffset           Reason = "bad-place"
	FilesInUse          Reason = "files-in-use"
	NoSuchFile          Reason = "no-such-file"
	NothingToFlip       Reason = "nothing-to-flip"
	OffsetBeyondEOF     Reason = "beyond-file"    // byte N of Of
	NoSuchClient        Reason = "no-such-client" // Text; they go up to cN
	ClientNotStarted    Reason = "client-new"
	ClientNotPaused     Reason = "client-awake"
	ClientPaused        Reason = "client-paused"
	ClientAlreadyPaused Reason = "client-paused-before"
	NoPassword          Reason = "no-password"   // of the user Text
	NoSuchLock          Reason = "no-such-claim" // no lock and no election with the tag Text
	IsElection          Reason = "is-election"
	IsLock              Reason = "is-lock"
	NotEnqueued         Reason = "no-place-yet" // in the queue
	NotHeld             Reason = "not-held"     // but in another State
	LockOfOtherClient   Reason = "claim-of-other"

	BadFlag         Reason = "bad-flag" // a value that the flag Text does not take
	BadSize         Reason = "bad-size" // N members of at most Of
	NoSnapshot      Reason = "no-snapshot"
	NoFiles         Reason = "no-files"
	DirectoryExists Reason = "directory-taken"
)

// The reasons to refuse the logs of a scene: no run of Raft leads there. Write is the nearest right form.
const (
	StateUnreachable     Reason = "no-run"
	ConflictingEntry     Reason = "same-entry"         // N of term Of says two things
	StateTermsDecrease   Reason = "scene-terms-fall"   // at entry N, to term Of
	StateTermAhead       Reason = "scene-term-ahead"   // entry N is of term Of
	StateCommitBeyondLog Reason = "scene-beyond-log"   // entry N, where Of is the last
	StateLogMismatch     Reason = "scene-mismatch"     // before entry N of term Of, with Text
	StateTwoLeaders      Reason = "scene-two-leaders"  // of term Of, with Text
	StateCommitConflict  Reason = "scene-commit-apart" // entry N, with Text
	StateNoQuorum        Reason = "scene-too-few"      // members store entry N
	StateBadVote         Reason = "scene-vote"         // in term Of
	StateBadTerm         Reason = "scene-term"
	StateBadCommit       Reason = "scene-commit" // entry N
	StateMissingEntry    Reason = "scene-lacks"  // entry N: Text has a newer one
	StateNoLeader        Reason = "scene-leader" // of entry N, term Of
)

// The reasons of a session, which refuses what would lead to no moment, no branch or no file.
const (
	BranchExists      Reason = "branch-taken"
	BranchInUse       Reason = "branch-in-use"
	BranchHasChildren Reason = "branch-has-others" // that grew from it
	BranchFull        Reason = "branch-full"       // with N events
	TooManyBranches   Reason = "no-room-for-branch"
	NothingToUndo     Reason = "nothing-to-undo"
	HistoryTrimmed    Reason = "forgotten"      // what came before event Of: the last N are remembered
	MarkTrimmed       Reason = "forgotten-name" // so is Text, which was there

	TimeTravelDisabled Reason = "no-jump" // of time, while a real program is connected
	NotServing         Reason = "no-ports"
	PortInUse          Reason = "port-taken"  // Text, because of Why
	NoCerts            Reason = "no-certs"    // in the folder Text, because of Why
	CertsExist         Reason = "certs-there" // the folder Text

	NoTwin        Reason = "no-twin"
	TwinIdentical Reason = "same-twin" // Text is no difference
	TwinTooLong   Reason = "long-twin"

	FutureEvent      Reason = "not-yet" // event N, where Of is the last one
	NoMarks          Reason = "no-marks"
	NoWrites         Reason = "no-writes"
	NoActivity       Reason = "quiet"  // no client writes and nothing breaks
	NoEvents         Reason = "silent" // nothing happens at all
	ConditionTimeout Reason = "unmet"  // the predicate Text, in the time For
	AssertionFailed  Reason = "untrue" // the predicate Text, now

	CannotRead          Reason = "cannot-read"     // the system's error follows
	CannotWrite         Reason = "cannot-write"    // here too
	FileExists          Reason = "file-taken"      // the same line, given once more, replaces it
	FileExistsNoReplace Reason = "file-in-the-way" // of a command of the shell: --replace replaces it
	NotRegularFile      Reason = "place-taken"     // by something that is no file
	FileNotFound        Reason = "no-file"
	IsDirectory         Reason = "no-file-but-directory"
	NotADatabase        Reason = "no-database"
	NotADataDir         Reason = "no-data-dir"
	OutsideScriptDir    Reason = "not-beside" // the script
	FileTooLong         Reason = "file-too-long"

	VersionMismatch  Reason = "other-version"     // wrote it
	ReplayDiverged   Reason = "plays-differently" // from event N on
	NotASession      Reason = "no-session"
	FileTruncated    Reason = "file-cut-off"
	ChecksumMismatch Reason = "file-changed" // has the checksum Text instead of Write
	InconsistentFile Reason = "contradiction"

	SimulatorCommand   Reason = "of-cluster" // the command Text, which a shell does not know
	ConfigConflict     Reason = "own-config" // in the saved session Text
	NotEmpty           Reason = "not-empty"  // the directory Text
	NeverTrue          Reason = "never-true" // the predicate Text
	OverrideHint       Reason = "anyway"     // stands behind what may be missed so
	InvariantsViolated Reason = "promises-broken"
	Aborted            Reason = "broken-off"
	OutOfMemory        Reason = "no-memory"      // beyond N MiB
	RecordingFailed    Reason = "film-failed"    // because of Why
	InternalError      Reason = "program-failed" // at event N, because of Why

	TooLongToSave       Reason = "too-long-to-save"
	TooManyCommands     Reason = "too-much-to-save" // it has N commands, of which a file holds Of
	TooLongToShare      Reason = "too-long-to-share"
	NotAShareCode       Reason = "no-code" // share codes begin with Text
	NoSiteURL           Reason = "no-page" // to which a link could lead
	CodeVersionMismatch Reason = "code-of-other-version"
	CodeTooLong         Reason = "code-too-long"
	CodeTruncated       Reason = "code-cut-off"
	CodeTrailingData    Reason = "code-continued"
	CodeCorrupt         Reason = "code-damaged"
)

// The reasons of a lesson, in which some commands have no place and questions come first.
const (
	AnswerRequired      Reason = "answer-first"
	NoQuestion          Reason = "no-question"
	Answered            Reason = "answered" // with Text, until the step begins anew
	EmptyAnswer         Reason = "empty-answer"
	NoSuchOption        Reason = "no-option"    // they go from a to Write
	BadLessonName       Reason = "lesson-name"  // Text cannot be one
	NotInStep           Reason = "not-in-step"  // the command Text
	OnlyInStep          Reason = "only-in-step" // the commands Known
	LeavesLesson        Reason = "leaves-lesson"
	NothingToUndoInStep Reason = "nothing-here" // in this step to undo
)
