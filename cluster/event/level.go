package event

import "etcdscope/raft"

// Level is the importance of an event. Choosing a level shows the events of that level and above.
type Level uint8

// The levels, from the most detailed to the least.
const (
	LevelBytes    Level = iota // idle ticks, routine heartbeats, disk housekeeping
	LevelProtocol              // messages, writes, applies
	LevelSummary               // elections, commits, client responses, faults
)

// String returns the level's name as it appears in commands and JSON output.
func (s Level) String() string { return [...]string{"bytes", "protocol", "story"}[s] }

// MilestonePolicy determines whether a kind of Raft trace event is a milestone, at which "next" and "prev" stop.
type MilestonePolicy uint8

// The milestone policies.
const (
	MilestoneNever MilestonePolicy = iota
	MilestoneAlways
	MilestoneIfNew // a milestone unless it is routine or repeats another member's action
)

// traceLevels holds the level and the milestone policy for each kind of Raft trace event.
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
	raft.TraceCommit:            {LevelSummary, MilestoneIfNew}, // only on the leader; see traceLevel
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

// traceLevel returns the level of a trace event. A commit is less important on a follower, which merely learns of it.
func traceLevel(f *raft.TraceEvent) Level {
	if f.Kind == raft.TraceCommit && f.Total == 0 {
		return LevelProtocol
	}
	return traceLevels[f.Kind].level
}

// MilestonePolicyOf returns the policy for a kind of trace event.
func MilestonePolicyOf(k raft.TraceKind) MilestonePolicy { return traceLevels[k].stop }

// ComputeLevel returns the level that e should have, based on its kind and content.
func (e *Event) ComputeLevel() Level {
	if e.Lock != nil {
		return LevelSummary
	}
	if level, ok := e.storeLevel(); ok {
		return level
	}
	switch e.Kind {
	case UserCommand, ClientResponse, ClientTimeout, WatchEvent, SnapshotInstall, MemberStop, Shutdown:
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

// storeLevel returns the level of an event that concerns leases, alarms or maintenance. For other events ok is false.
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
