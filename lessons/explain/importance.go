package explain

// Announcement specifies when a situation is announced in output that has no permanent banner, such as plain mode.
type Announcement uint8

// The announcement policies.
const (
	AnnounceAtEnd    Announcement = iota // at the end of a step, if nothing else was announced
	AnnounceOnEvent                      // when an event produces the situation
	AnnounceOnChange                     // whenever the cluster enters the situation
)

// importance holds the presentation priorities of a Kind.
type importance struct {
	rank     uint8        // priority among recent situations; if 0, shown only when paused on its event
	decisive bool         // whether the situation is highlighted, and shown longer in playback
	announce Announcement // when the situation is announced
}

// faultRank is the rank of situations that disable members or links.
const faultRank = 9

// table holds the importance of each Kind. Kinds that are not listed have the zero value.
var table = [kinds]importance{
	NoLeader:            {announce: AnnounceOnChange},
	Campaign:            {announce: AnnounceOnChange},
	SplitVote:           {announce: AnnounceOnChange},
	AlreadyVoted:        {rank: 4, announce: AnnounceOnEvent},
	Elected:             {rank: 7, decisive: true, announce: AnnounceOnEvent},
	SteppedDown:         {rank: 3, announce: AnnounceOnEvent},
	CheckQuorumFailed:   {rank: 6, announce: AnnounceOnEvent},
	LeaderWithoutQuorum: {announce: AnnounceOnChange},
	SilentLeader:        {announce: AnnounceOnChange},
	TwoLeaders:          {announce: AnnounceOnChange},
	NoQuorum:            {announce: AnnounceOnChange},
	CommitBlocked:       {announce: AnnounceOnChange},
	PriorTermEntry:      {announce: AnnounceOnChange},
	Committed:           {rank: 6, decisive: true, announce: AnnounceOnEvent},
	WriteAcknowledged:   {rank: 4, announce: AnnounceOnEvent},
	WriteTimedOut:       {rank: 6, announce: AnnounceOnEvent},
	ReadTimedOut:        {rank: 6, announce: AnnounceOnEvent},
	RequestRejected:     {rank: 4, announce: AnnounceOnEvent},
	LogTruncated:        {rank: 8, decisive: true, announce: AnnounceOnEvent},
	LogMismatch:         {rank: 4, announce: AnnounceOnEvent},
	EntryReplaced:       {rank: 8, decisive: true, announce: AnnounceOnEvent},
	ProposalLost:        {announce: AnnounceOnChange},
	AwaitingLeader:      {announce: AnnounceOnChange},
	Partitioned:         {rank: faultRank, decisive: true, announce: AnnounceOnEvent},
	Healed:              {rank: 3, announce: AnnounceOnEvent},
	Crashed:             {rank: faultRank, decisive: true, announce: AnnounceOnEvent},
	PowerLost:           {rank: faultRank, decisive: true, announce: AnnounceOnEvent},
	Stopped:             {rank: faultRank, decisive: true, announce: AnnounceOnEvent},
	Restarted:           {rank: 3, announce: AnnounceOnEvent},
	RestartedEmpty:      {rank: 5, announce: AnnounceOnEvent},
	AlreadyBootstrapped: {rank: faultRank, decisive: true, announce: AnnounceOnEvent},
	PeersUnreachable:    {rank: faultRank, decisive: true, announce: AnnounceOnEvent},
	NotAMember:          {rank: faultRank, decisive: true, announce: AnnounceOnEvent},
	WALRepaired:         {rank: 5, announce: AnnounceOnEvent},
	ClusterIDMismatch:   {announce: AnnounceOnEvent},
	Paused:              {rank: faultRank, announce: AnnounceOnEvent},
	SnapshotSending:     {announce: AnnounceOnChange},
	SnapshotInstalled:   {rank: 4, announce: AnnounceOnEvent},
	LearnerAdded:        {rank: 6, announce: AnnounceOnEvent},
	VoterAdded:          {rank: 6, announce: AnnounceOnEvent},
	MemberRemoved:       {rank: 6, announce: AnnounceOnEvent},
	AddRejected:         {rank: 6, announce: AnnounceOnEvent},
	RemoveRejected:      {rank: 6, announce: AnnounceOnEvent},
	LearnerNotReady:     {rank: 6, announce: AnnounceOnEvent},
	JointConsensus:      {announce: AnnounceOnChange},
	FreshRead:           {rank: 5, announce: AnnounceOnEvent},
	LocalRead:           {announce: AnnounceOnEvent},
	StaleRead:           {rank: 7, announce: AnnounceOnEvent},
	ConcurrentRead:      {rank: 6, announce: AnnounceOnEvent},
	HistoricalRead:      {rank: 5, announce: AnnounceOnEvent},
	ReadCompacted:       {rank: 7, announce: AnnounceOnEvent},
	WatchEvent:          {rank: 5, announce: AnnounceOnEvent},
	WatchCompacted:      {rank: 7, announce: AnnounceOnEvent},
	Compacted:           {rank: 4, announce: AnnounceOnEvent},
	Restored:            {rank: faultRank, announce: AnnounceOnEvent},
	LeaseExpired:        {rank: 4, announce: AnnounceOnEvent},
	LockExpired:         {rank: 6, announce: AnnounceOnEvent},
	LockAcquired:        {rank: 4, announce: AnnounceOnEvent},
	TwoLockHolders:      {rank: 4, announce: AnnounceOnEvent},
	Deadlock:            {announce: AnnounceOnChange},
	LockLost:            {rank: 6, announce: AnnounceOnEvent},
	Fenced:              {rank: 7, announce: AnnounceOnEvent},
	ClientPaused:        {rank: 7, announce: AnnounceOnEvent},
	ClientResumed:       {rank: 7, announce: AnnounceOnEvent},
	NoSpace:             {announce: AnnounceOnChange},
	DiskError:           {rank: faultRank, announce: AnnounceOnEvent},
	LostWrite:           {decisive: true},
	InvariantViolated:   {decisive: true},
	ShutDown:            {rank: faultRank, decisive: true, announce: AnnounceOnEvent},
	RemovalUnknown:      {announce: AnnounceOnChange},
	CompareFailed:       {rank: 6, announce: AnnounceOnEvent},
}

// IsDecisive reports whether k is a situation that viewers should not miss, such as an election, a commit, a
// truncation, a crash, a partition or an invariant violation.
func (k Kind) IsDecisive() bool { return table[k].decisive }

// Announcement returns when situations of kind k are announced.
func (k Kind) Announcement() Announcement { return table[k].announce }
