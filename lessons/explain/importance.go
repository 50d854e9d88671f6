package explain

// Telling is when a moment is said aloud, where there is no picture that shows it all the time.
type Telling uint8

// When a moment is said.
const (
	AtTheEnd Telling = iota // where a turn ends and nothing else was said
	AsNews                  // when an event brings it
	AsState                 // as soon as things stand so, whatever brought that
)

// importance is how much a moment matters: a column for each use.
type importance struct {
	rank     uint8   // the highest of what has just happened is the headline; 0: only while time stands on it
	decisive bool    // it changes what is true for good: it gets a band across the screen, and a film shows it longer
	telling  Telling // when it is said aloud
}

// blow is the rank of what takes members or links away.
const blow = 9

// table has every moment that matters beyond its own time.
var table = [kinds]importance{
	Race:         {telling: AsState},
	Campaign:     {telling: AsState},
	SplitVote:    {telling: AsState},
	VoteUsed:     {rank: 4, telling: AsNews},
	Elected:      {rank: 7, decisive: true, telling: AsNews},
	GivesWay:     {rank: 3, telling: AsNews},
	Resigns:      {rank: 6, telling: AsNews},
	Powerless:    {telling: AsState},
	SilentLeader: {telling: AsState},
	TwoLeaders:   {telling: AsState},
	NoMajority:   {telling: AsState},
	Stuck:        {telling: AsState},
	OldTerm:      {telling: AsState},
	Committed:    {rank: 6, decisive: true, telling: AsNews},
	Answered:     {rank: 4, telling: AsNews},
	NoAnswer:     {rank: 6, telling: AsNews},
	Unread:       {rank: 6, telling: AsNews},
	Refused:      {rank: 4, telling: AsNews},
	Dropped:      {rank: 8, decisive: true, telling: AsNews},
	Mismatch:     {rank: 4, telling: AsNews},
	Stays:        {rank: 8, decisive: true, telling: AsNews},
	Astray:       {telling: AsState},
	Unheard:      {telling: AsState},
	CutInTwo:     {rank: blow, decisive: true, telling: AsNews},
	Healed:       {rank: 3, telling: AsNews},
	Down:         {rank: blow, decisive: true, telling: AsNews},
	PowerLost:    {rank: blow, decisive: true, telling: AsNews},
	Stopped:      {rank: blow, decisive: true, telling: AsNews},
	Back:         {rank: 3, telling: AsNews},
	Blank:        {rank: 5, telling: AsNews},
	LostFiles:    {rank: blow, decisive: true, telling: AsNews},
	NobodyTells:  {rank: blow, decisive: true, telling: AsNews},
	NotAdded:     {rank: blow, decisive: true, telling: AsNews},
	HalfWrite:    {rank: 5, telling: AsNews},
	Stranger:     {telling: AsNews},
	Paused:       {rank: blow, telling: AsNews},
	Snapshot:     {telling: AsState},
	Installed:    {rank: 4, telling: AsNews},
	Learns:       {rank: 6, telling: AsNews},
	Votes:        {rank: 6, telling: AsNews},
	Leaves:       {rank: 6, telling: AsNews},
	NoJoin:       {rank: 6, telling: AsNews},
	NoLeave:      {rank: 6, telling: AsNews},
	NotReady:     {rank: 6, telling: AsNews},
	Joint:        {telling: AsState},
	FreshRead:    {rank: 5, telling: AsNews},
	LoneRead:     {telling: AsNews},
	OldValue:     {rank: 7, telling: AsNews},
	Overlap:      {rank: 6, telling: AsNews},
	PastRead:     {rank: 5, telling: AsNews},
	PastGone:     {rank: 7, telling: AsNews},
	Seen:         {rank: 5, telling: AsNews},
	TooLate:      {rank: 7, telling: AsNews},
	Compacted:    {rank: 4, telling: AsNews},
	Restored:     {rank: blow, telling: AsNews},
	LeaseEnds:    {rank: 4, telling: AsNews},
	Overdue:      {rank: 6, telling: AsNews},
	HasLock:      {rank: 4, telling: AsNews},
	TwoHold:      {rank: 4, telling: AsNews},
	Deadlock:     {telling: AsState},
	LosesLock:    {rank: 6, telling: AsNews},
	Fenced:       {rank: 7, telling: AsNews},
	Sleeps:       {rank: 7, telling: AsNews},
	Wakes:        {rank: 7, telling: AsNews},
	NoSpace:      {telling: AsState},
	DiskFails:    {rank: blow, telling: AsNews},
	LostWrite:    {decisive: true},
	BrokenRule:   {decisive: true},
	Unmet:        {rank: 6, telling: AsNews},
}

// Decisive says whether the moment is one that no viewer should miss: a leader is elected, a write is committed or
// dropped, a member is down, the network is cut, a promise is broken.
func (k Kind) Decisive() bool { return table[k].decisive }

// Telling says when the moment is said aloud.
func (k Kind) Telling() Telling { return table[k].telling }
