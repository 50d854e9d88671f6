package event

import "etcdscope/raft"

// Level is how much an event matters to a learner; a level shows itself and all above it.
type Level uint8

// The levels of detail, finest first.
const (
	LevelBytes    Level = iota // idle ticks, folded heartbeats, disk bookkeeping
	LevelProtocol              // messages, writes, applies
	LevelSummary               // elections, commits, client answers, faults
)

// String is the word that the command detail takes.
func (s Level) String() string { return [...]string{"bytes", "protocol", "story"}[s] }

// MilestonePolicy says whether the commands next and prev stop at a fact.
type MilestonePolicy uint8

// When they stop.
const (
	MilestoneNever  MilestonePolicy = iota
	MilestoneAlways                 // whatever else happens
	MilestoneIfNew                  // unless it is routine, or another member has done the same before
)

// traceLevels say how much a fact of Raft matters: the level of detail from which on it is seen, and if next and prev stop
// at it.
var traceLevels = [...]struct {
	level Level
	stop  MilestonePolicy
}{
	raft.TraceTimeout:           {LevelSummary, MilestoneNever},
	raft.TraceTimerReset:        {LevelBytes, MilestoneNever},
	raft.TracePreCandidate:      {LevelSummary, MilestoneIfNew},
	raft.TraceCandidate:         {LevelSummary, MilestoneIfNew},
	raft.TraceElected:           {LevelSummary, MilestoneAlways},
	raft.TraceStepDown:          {LevelSummary, MilestoneIfNew},
	raft.TraceTerm:              {LevelProtocol, MilestoneNever},
	raft.TraceLeaderKnown:       {LevelSummary, MilestoneNever},
	raft.TraceVoteGranted:       {LevelSummary, MilestoneNever},
	raft.TraceVoteRejected:      {LevelSummary, MilestoneNever},
	raft.TraceVoteCounted:       {LevelProtocol, MilestoneNever},
	raft.TraceProposed:          {LevelSummary, MilestoneIfNew},
	raft.TraceForwarded:         {LevelSummary, MilestoneNever},
	raft.TraceDropped:           {LevelSummary, MilestoneNever},
	raft.TraceAppended:          {LevelProtocol, MilestoneNever},
	raft.TraceTruncated:         {LevelSummary, MilestoneAlways},
	raft.TraceAppendRejected:    {LevelSummary, MilestoneNever},
	raft.TraceMatch:             {LevelProtocol, MilestoneNever},
	raft.TraceBacktrack:         {LevelProtocol, MilestoneNever},
	raft.TraceCommit:            {LevelSummary, MilestoneIfNew}, // by the leader: followers only hear of it
	raft.TraceIgnored:           {LevelProtocol, MilestoneNever},
	raft.TraceReadIndex:         {LevelProtocol, MilestoneNever},
	raft.TraceDurable:           {LevelBytes, MilestoneNever},
	raft.TraceQuorumLost:        {LevelSummary, MilestoneNever},
	raft.TraceCommitHeld:        {LevelProtocol, MilestoneNever},
	raft.TraceViolation:         {LevelSummary, MilestoneAlways},
	raft.TraceSnapshotSent:      {LevelSummary, MilestoneNever},
	raft.TraceSnapshotInstalled: {LevelSummary, MilestoneNever},
	raft.TraceSnapshotRejected:  {LevelProtocol, MilestoneNever},
	raft.TraceCompacted:         {LevelProtocol, MilestoneNever},
	raft.TraceProgress:          {LevelProtocol, MilestoneNever},
	raft.TraceConfig:            {LevelSummary, MilestoneNever},
	raft.TraceConfRejected:      {LevelSummary, MilestoneNever},
	raft.TraceTransfer:          {LevelSummary, MilestoneNever},
	raft.TraceCandidateWaiting:  {LevelSummary, MilestoneIfNew},
}

// traceLevel is the level of detail from which on a fact is seen.
func traceLevel(f *raft.TraceEvent) Level {
	if f.Kind == raft.TraceCommit && f.Of == 0 {
		return LevelProtocol
	}
	return traceLevels[f.Kind].level
}

// MilestonePolicyOf says whether next and prev stop at a fact.
func MilestonePolicyOf(k raft.TraceKind) MilestonePolicy { return traceLevels[k].stop }

// ComputeLevel is how much e matters.
func (e *Event) ComputeLevel() Level {
	if e.Lock != nil {
		return LevelSummary
	}
	if level, ok := e.storeLevel(); ok {
		return level
	}
	switch e.Kind {
	case UserCommand, ClientResponse, ClientTimeout, WatchEvent, SnapshotInstall, MemberStop:
		return LevelSummary
	}
	if e.DiskFailed || e.Kind == RestoreStep && e.Payload == Count(RestoreSteps) {
		return LevelSummary
	}
	for i := range e.Trace {
		if traceLevel(&e.Trace[i]) == LevelSummary {
			return LevelSummary
		}
	}
	switch e.Kind {
	case Tick:
		return e.tickLevel()
	case Deliver, Handle, Lost:
		if e.Msg.Routine {
			return LevelBytes
		}
	case WALWrite:
		if e.WALSave().Last == 0 {
			return LevelBytes
		}
	case BatchDone:
		if e.Note.Code == IndexAheadOfData {
			return LevelSummary
		}
		return LevelBytes
	case FsyncStart, BatchStart, WatchSync:
		return LevelBytes
	}
	return LevelProtocol
}

func (e *Event) tickLevel() Level {
	for _, m := range e.Sent {
		if !m.Routine {
			return LevelProtocol
		}
	}
	return LevelBytes
}

// storeLevel is how much an event beside Raft matters; ok is false for all others.
func (e *Event) storeLevel() (s Level, ok bool) {
	switch e.Kind {
	case LeaseExpire, AutoCompact, InitialCheck:
		return LevelSummary, true
	case Apply:
		return LevelSummary, e.Applied().LeasesExpired || e.Note.Code == LessorPromoted || e.ChangesAlarm()
	case ClientResponse:
		return LevelProtocol, len(e.Leases) > 0 && e.Err == ""
	}
	switch e.Note.Code {
	case CompactionDone, DefragStarted, DefragDone, HashMismatch:
		return LevelSummary, true
	}
	return LevelProtocol, false
}
