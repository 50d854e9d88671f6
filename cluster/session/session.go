package session

import (
	"errors"

	"etcdscope/cluster"
	"etcdscope/cluster/api"
	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/state"
)

// Options configures a session. The zero value is valid.
type Options struct {
	Dir             string // parent of the temporary directory; defaults to the system's, in memory if possible
	CheckpointBytes int64  // memory for checkpoints in bytes; 0 means budget.Checkpoints
	HistoryBytes    int64  // memory for what the retained events keep alive; 0 means budget.History
	ClusterBytes    int64  // memory for the live cluster; 0 means budget.Cluster
	NoCheck         bool   // disables invariant checking, for speed
	Window          int    // minimum number of events retained; 0 means 250,000; negative means all, up to 5 million

	Files *Files // resolves file names in commands; nil means the real file system

	// CheckCancel, if not nil, is called before every event. If it returns an error, the running operation is canceled;
	// with errdefs.Aborted, a command returns reply.Interrupted instead of failing. A seek cannot be canceled.
	CheckCancel func() error

	OnCrash func(c *Crash) // if not nil, called after a recovered panic

	// Progress, if not nil, is called periodically during long operations such as Load, with the amount of work done and
	// the total amount. When the operation ends, even by failing, Progress is called once more with both amounts equal. If
	// it returns an error, the operation is canceled.
	Progress func(done, of uint64) error
}

// maxEvents is the maximum length of a branch when Options.Window is negative.
const maxEvents = 5_000_000

// Session is a simulated cluster with a recorded history. It is not safe for concurrent use.
//
// The live cluster is in the state right after event Pos of the current branch. Moving forward replays recorded events
// up to End and records new ones from there.
type Session struct {
	config       config.Config
	options      Options
	dir          *sharedDir
	live         *cluster.Cluster
	pos          uint64
	at           clock.Time // current virtual time, between events pos and pos+1
	cur          *branch
	branches     []*branch // in order of creation
	window       uint64    // minimum number of events retained
	historyBytes int64     // see Options.HistoryBytes
	memory       memory
	trimmed      []string // names of trimmed marks and branches
	cache        checkpointCache
	detail       event.Level
	unsaved      bool
	eventBudget  int         // events allowed per command line; 0 means no limit
	effort       workBudget  // budget of the running command
	scratch      event.Event // output buffer for replayed events
	lookahead    *lookahead  // nil until PeekMilestone needs it
	steps        steps
	breakpoints  breakpoints
	checkedState func() invariant.State // returns the state that the checker inspects

	external externalState

	backups       map[api.OpID]backup // pending snapshot saves
	overwriteLine string              // previous command line, if it must be repeated to take effect
	overwrite     bool                // whether the running command repeats that line

	counted map[string]count // commands since BeginLessonStep, by name
	answers map[string]string
	latest  string // most recent quiz answer
}

// Violation describes a violated invariant or a recovered panic.
type Violation = invariant.Violation

// New returns a session at event 0. The caller must close it.
func New(c config.Config, o Options) (*Session, error) {
	c, err := c.Complete()
	if err != nil {
		return nil, err
	}
	h, err := newSharedDir(o.Dir)
	if err != nil {
		return nil, err
	}
	s := &Session{config: c, options: o, dir: h, detail: event.LevelProtocol}
	s.cache.budget = o.CheckpointBytes
	if o.CheckpointBytes <= 0 {
		s.cache.budget = budget.Checkpoints
	}
	s.setWindow()
	s.cur = &branch{name: "A"}
	s.branches = []*branch{s.cur}
	s.checkedState = func() invariant.State { return s.live }
	s.BeginLessonStep()
	if err := s.moveTo(0); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Close closes all clusters and removes the temporary directory unless a clone still uses it.
func (s *Session) Close() error {
	problems := []error{s.closeLookahead()}
	if s.live != nil {
		problems = append(problems, s.live.Close())
		s.live = nil
	}
	for _, b := range s.branches {
		problems = append(problems, s.cache.clear(b))
	}
	if s.dir != nil {
		problems = append(problems, s.dir.release())
		s.dir = nil
	}
	return errors.Join(problems...)
}

// Config returns the configuration with defaults filled in.
func (s *Session) Config() config.Config { return s.config }

// View returns the state of the cluster at the current position.
func (s *Session) View() *state.View { return s.live.View() }

// Pos returns the current position: the ID of the last executed event.
func (s *Session) Pos() uint64 { return s.pos }

// End returns the ID of the last recorded event on the current branch.
func (s *Session) End() uint64 { return s.cur.end() }

// Now returns the current virtual time, which is at or after the time of event Pos.
func (s *Session) Now() clock.Time { return s.at }

// Event returns a recorded event of the current branch, or nil. The same event is always returned as the same pointer,
// and events recorded on different branches never share one. A caller can therefore compare pointers to find out
// whether the history up to an event is unchanged.
func (s *Session) Event(id uint64) *event.Event { return s.cur.event(id) }

// CommandEvents returns the command events up to the current position, oldest first.
func (s *Session) CommandEvents() []*event.Event { return s.cur.commandsOf(nil, s.pos) }

// Detail returns the event level at which Forward and Back step. The default is event.LevelProtocol.
func (s *Session) Detail() event.Level { return s.detail }

// SetDetail sets the event level at which Forward and Back step.
func (s *Session) SetDetail(l event.Level) { s.detail = l }

// Violations returns the violations up to the current position, oldest first.
func (s *Session) Violations() []Violation { return s.cur.violationsUpTo(nil, s.pos) }

// InvariantCount returns the number of invariants being checked.
func (s *Session) InvariantCount() int {
	if s.options.NoCheck {
		return 0
	}
	return len(invariant.Names())
}

// EventHash returns the hash of all events up to the current position.
func (s *Session) EventHash() uint64 { return s.live.EventHash() }

// StateHash returns the hash of the cluster's current state.
func (s *Session) StateHash() uint64 { return s.live.StateHash() }

// Unsaved reports whether commands were issued or undone since the last save.
func (s *Session) Unsaved() bool { return s.unsaved }

// MarkSaved clears the Unsaved flag, for example because the commands so far came from a file.
func (s *Session) MarkSaved() { s.unsaved = false }

// timeOf returns the time of an event on the current branch. Event 0 is the start.
func (s *Session) timeOf(id uint64) clock.Time { return s.cur.timeOf(id) }
