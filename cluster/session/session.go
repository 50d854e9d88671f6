package session

import (
	"errors"

	"etcdscope/cluster"
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/state"
)

// Options of a session; the zero value is good.
type Options struct {
	Dir     string // parent of the private temporary directory; "": the system's, memory-backed where there is one
	Budget  int64  // bytes for checkpoints; 0 means 64 MiB
	NoCheck bool   // do not watch the invariants: faster, for runs without a verdict
	Window  int    // how many events are remembered, at least; 0: 250,000; below 0: all, up to 5 million

	Files *Files // where the files are that commands name; nil: on the disk

	// Stop is asked before every event: an error ends what is going on, and one that is errdefs.BrokenOff ends it as if it
	// were done. A way through what is recorded is gone to its end. It may be nil.
	Stop func() error

	Crashed func(c *Crash) // is called after a panic that the session has survived; may be nil

	// Progress is called during long work, such as playing a recording, with the events done so far, and once at its end,
	// successful or not, with done equal to of. An error ends the work. It may be nil.
	Progress func(done, of uint64) error
}

const defaultBudget = 64 << 20

// maxEvents is how long a branch may become of which all events are remembered.
const maxEvents = 5_000_000

// Session is a cluster with a past. It is not safe for concurrent use.
//
// live is the world right after event pos of branch cur. Events up to cur.end() are known: going there replays
// them; going further records.
type Session struct {
	config   config.Config
	options  Options
	home     *home
	live     *cluster.Cluster
	pos      uint64
	at       clock.Time // how far virtual time has been taken; not before event pos, not behind the one after it
	cur      *branch
	branches []*branch // in the order they were made
	window   uint64    // how many events are remembered, at least
	weight   int       // bytes of the commands since the last heavy checkpoint
	lost     []string  // names of marks and branches that are forgotten
	stock    stock
	detail   event.Level
	unsaved  bool
	patience int         // events that one line may take; 0: as many as it wants
	effort   workBudget  // of the line that is carried out now
	scratch  event.Event // what a replay produces again
	scout    *scout      // nil: StoryAhead was not called since the last change
	steps    steps
	judged   func() invariant.World // what the invariants look at

	outside outside

	backups map[api.OpID]backup // files that wait for a database to arrive
	taken   string              // the last line, if it would have replaced a file
	insists bool                // the present line is that line again

	counted map[string]count // commands since BeginStep, by name
	answers map[string]string
	latest  string // the newest answer
}

// Violation is a broken promise: an invariant, or a panic of the program.
type Violation = invariant.Violation

// New starts a session at event 0.
func New(c config.Config, o Options) (*Session, error) {
	c, err := c.Complete()
	if err != nil {
		return nil, err
	}
	h, err := newHome(o.Dir)
	if err != nil {
		return nil, err
	}
	s := &Session{config: c, options: o, home: h, detail: event.LevelProtocol}
	s.stock.budget = o.Budget
	if o.Budget <= 0 {
		s.stock.budget = defaultBudget
	}
	s.setWindow()
	s.cur = &branch{name: "A"}
	s.branches = []*branch{s.cur}
	s.judged = func() invariant.World { return s.live }
	s.BeginStep()
	if err := s.moveTo(0); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Close releases everything.
func (s *Session) Close() error {
	problems := []error{s.recall()}
	if s.live != nil {
		problems = append(problems, s.live.Close())
		s.live = nil
	}
	for _, b := range s.branches {
		problems = append(problems, s.stock.clear(b))
	}
	if s.home != nil {
		problems = append(problems, s.home.leave())
		s.home = nil
	}
	return errors.Join(problems...)
}

// Config is the completed configuration.
func (s *Session) Config() config.Config { return s.config }

// View is the present.
func (s *Session) View() *state.View { return s.live.View() }

// Pos is the ID of the last event that has happened at the present moment; End is the last one recorded on
// this branch.
func (s *Session) Pos() uint64 { return s.pos }

// End is the ID of the last recorded event of the current branch.
func (s *Session) End() uint64 { return s.cur.end() }

// Now is how far virtual time has been taken: at least the time of the last event.
func (s *Session) Now() clock.Time { return s.at }

// Event returns a recorded event of the current branch, or nil. The same event of the same history is always the same
// pointer, and another history has other pointers behind its fork: comparing the pointer of one event shows cheaply
// whether everything up to it is unchanged.
func (s *Session) Event(id uint64) *event.Event { return s.cur.event(id) }

// Given lists the commands that led to the present moment, oldest first.
func (s *Session) Given() []*event.Event { return s.cur.commandsOf(nil, s.pos) }

// Detail is the level at which Forward and Back step; SetDetail changes it. The default is Protocol.
func (s *Session) Detail() event.Level { return s.detail }

// SetDetail changes the level at which Forward and Back step.
func (s *Session) SetDetail(l event.Level) { s.detail = l }

// Violations lists the invariants broken up to the present moment.
func (s *Session) Violations() []Violation { return s.cur.violationsUpTo(nil, s.pos) }

// Invariants is how many invariants are watched.
func (s *Session) Invariants() int {
	if s.options.NoCheck {
		return 0
	}
	return len(invariant.Names())
}

// EventHash is the cluster's fingerprint of history at the present moment.
func (s *Session) EventHash() uint64 { return s.live.EventHash() }

// StateHash is the cluster's fingerprint of the present state.
func (s *Session) StateHash() uint64 { return s.live.StateHash() }

// Unsaved says whether something would be lost by closing: commands were given or taken back since the last
// save.
func (s *Session) Unsaved() bool { return s.unsaved }

// Written says that what led to the present stands in a file already.
func (s *Session) Written() { s.unsaved = false }

// timeOf is the time of an event of the current branch; event 0 is the start.
func (s *Session) timeOf(id uint64) clock.Time { return s.cur.timeOf(id) }
