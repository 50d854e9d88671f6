package explain

// Announcement is when a moment is said aloud, where there is no picture that shows it all the time.
type Announcement uint8

// When a moment is said.
const (
	AnnounceAtEnd    Announcement = iota // where a turn ends and nothing else was said
	AnnounceOnEvent                      // when an event brings it
	AnnounceOnChange                     // as soon as things stand so, whatever brought that
)

// importance is how much a moment matters: a column for each use.
type importance struct {
	rank     uint8        // the highest of what has just happened is the headline; 0: only while time stands on it
	decisive bool         // it changes what is true for good: it gets a band across the screen, and a film shows it longer
	telling  Announcement // when it is said aloud
}

// blow is the rank of what takes members or links away.
const blow = 9

// table has every moment that matters beyond its own time.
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

// Decisive says whether the moment is one that no viewer should miss: a leader is elected, a write is committed or
// dropped, a member is down, the network is cut, a promise is broken.
func (k Kind) Decisive() bool { return table[k].decisive }

// Telling says when the moment is said aloud.
func (k Kind) Telling() Announcement { return table[k].telling }
