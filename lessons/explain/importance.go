package explain

// Announcement specifies when a situation is announced in output that has no permanent banner, such as plain mode.
type Announcement uint8

// The announcement policies.
const (
	AnnounceAtEnd    Announcement = iota // at the end of a step, if nothing else was announced
	AnnounceOnEvent                      // when an event produces it
	AnnounceOnChange                     // whenever the state changes to it
)

// importance holds the presentation priorities of a Kind.
type importance struct {
	rank     uint8        // the highest-ranking recent situation is shown; 0 shows it only when paused on its event
	decisive bool         // whether it has a lasting effect; it is highlighted, and shown longer in playback
	telling  Announcement // when it is announced
}

// faultRank is the rank of situations that disable members or links.
const blow = 9

// table holds the importance of each Kind. Kinds that are not listed have the zero value.
var table = [kinds]importance{
	NoLeader:            {telling: AnnounceOnChange},
	Campaign:            {telling: AnnounceOnChange},
	SplitVote:           {telling: AnnounceOnChange},
	AlreadyVoted:        {rank: 4, telling: AnnounceOnEvent},
	Elected:             {rank: 7, decisive: true, telling: AnnounceOnEvent},
	SteppedDown:         {rank: 3, telling: AnnounceOnEvent},
	CheckQuorumFailed:   {rank: 6, telling: AnnounceOnEvent},
	LeaderWithoutQuorum: {telling: AnnounceOnChange},
	SilentLeader:        {telling: AnnounceOnChange},
	TwoLeaders:          {telling: AnnounceOnChange},
	NoQuorum:            {telling: AnnounceOnChange},
	CommitBlocked:       {telling: AnnounceOnChange},
	PriorTermEntry:      {telling: AnnounceOnChange},
	Committed:           {rank: 6, decisive: true, telling: AnnounceOnEvent},
	WriteAcknowledged:   {rank: 4, telling: AnnounceOnEvent},
	WriteTimedOut:       {rank: 6, telling: AnnounceOnEvent},
	ReadTimedOut:        {rank: 6, telling: AnnounceOnEvent},
	RequestRejected:     {rank: 4, telling: AnnounceOnEvent},
	LogTruncated:        {rank: 8, decisive: true, telling: AnnounceOnEvent},
	LogMismatch:         {rank: 4, telling: AnnounceOnEvent},
	EntryReplaced:       {rank: 8, decisive: true, telling: AnnounceOnEvent},
	ProposalLost:        {telling: AnnounceOnChange},
	AwaitingLeader:      {telling: AnnounceOnChange},
	Partitioned:         {rank: blow, decisive: true, telling: AnnounceOnEvent},
	Healed:              {rank: 3, telling: AnnounceOnEvent},
	Crashed:             {rank: blow, decisive: true, telling: AnnounceOnEvent},
	PowerLost:           {rank: blow, decisive: true, telling: AnnounceOnEvent},
	Stopped:             {rank: blow, decisive: true, telling: AnnounceOnEvent},
	Restarted:           {rank: 3, telling: AnnounceOnEvent},
	RestartedEmpty:      {rank: 5, telling: AnnounceOnEvent},
	AlreadyBootstrapped: {rank: blow, decisive: true, telling: AnnounceOnEvent},
	PeersUnreachable:    {rank: blow, decisive: true, telling: AnnounceOnEvent},
	NotAMember:          {rank: blow, decisive: true, telling: AnnounceOnEvent},
	WALRepaired:         {rank: 5, telling: AnnounceOnEvent},
	ClusterIDMismatch:   {telling: AnnounceOnEvent},
	Paused:              {rank: blow, telling: AnnounceOnEvent},
	SnapshotSending:     {telling: AnnounceOnChange},
	SnapshotInstalled:   {rank: 4, telling: AnnounceOnEvent},
	LearnerAdded:        {rank: 6, telling: AnnounceOnEvent},
	VoterAdded:          {rank: 6, telling: AnnounceOnEvent},
	MemberRemoved:       {rank: 6, telling: AnnounceOnEvent},
	AddRejected:         {rank: 6, telling: AnnounceOnEvent},
	RemoveRejected:      {rank: 6, telling: AnnounceOnEvent},
	LearnerNotReady:     {rank: 6, telling: AnnounceOnEvent},
	JointConsensus:      {telling: AnnounceOnChange},
	FreshRead:           {rank: 5, telling: AnnounceOnEvent},
	LocalRead:           {telling: AnnounceOnEvent},
	StaleRead:           {rank: 7, telling: AnnounceOnEvent},
	ConcurrentRead:      {rank: 6, telling: AnnounceOnEvent},
	HistoricalRead:      {rank: 5, telling: AnnounceOnEvent},
	ReadCompacted:       {rank: 7, telling: AnnounceOnEvent},
	WatchEvent:          {rank: 5, telling: AnnounceOnEvent},
	WatchCompacted:      {rank: 7, telling: AnnounceOnEvent},
	Compacted:           {rank: 4, telling: AnnounceOnEvent},
	Restored:            {rank: blow, telling: AnnounceOnEvent},
	LeaseExpired:        {rank: 4, telling: AnnounceOnEvent},
	LockExpired:         {rank: 6, telling: AnnounceOnEvent},
	LockAcquired:        {rank: 4, telling: AnnounceOnEvent},
	TwoLockHolders:      {rank: 4, telling: AnnounceOnEvent},
	Deadlock:            {telling: AnnounceOnChange},
	LockLost:            {rank: 6, telling: AnnounceOnEvent},
	Fenced:              {rank: 7, telling: AnnounceOnEvent},
	ClientPaused:        {rank: 7, telling: AnnounceOnEvent},
	ClientResumed:       {rank: 7, telling: AnnounceOnEvent},
	NoSpace:             {telling: AnnounceOnChange},
	DiskError:           {rank: blow, telling: AnnounceOnEvent},
	LostWrite:           {decisive: true},
	InvariantViolated:   {decisive: true},
	CompareFailed:       {rank: 6, telling: AnnounceOnEvent},
}

// Decisive reports whether k is a situation that viewers should not miss, such as an election, a commit, a truncation,
// a crash, a partition or an invariant violation.
func (k Kind) Decisive() bool { return table[k].decisive }

// Announcement returns when situations of kind k are announced.
func (k Kind) Telling() Announcement { return table[k].telling }
