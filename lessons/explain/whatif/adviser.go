package whatif

import (
	"errors"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// A remedy works if, within recoveryElections election timeouts, the cluster starts to work and then keeps working for
// stableElections of them, during which it responds to a write.
const (
	recoveryElections = 8
	stableElections   = 3
)

// probe is the write with which an Adviser tests a cluster. It is only ever sent to a copy of the run.
const probe = "put probe 1 --via leader --by c99 --tag " + probeTag

const probeTag = "whatif"

// Adviser looks for the least drastic remedy that works, by trying each on a copy of the run.
type Adviser struct {
	base   *session.Session // copy of the run at the time of the question; nil once the adviser is done
	broken raft.ID          // member to bring back, or raft.None for the cluster
	queue  []Remedy         // remedies that have not failed yet
	trying *attempt
	remedy Remedy
	freeAt clock.Time // time by which the disk operations that are in progress have ended
}

// attempt is the trial of one remedy.
type attempt struct {
	s          *session.Session
	commands   []string   // commands still to be issued
	issuedAt   clock.Time // time of the latest command
	sampleAt   clock.Time // time of the next check
	working    bool
	worksSince clock.Time
}

// NewAdviser prepares to find a remedy for the situation m at the current position of s. It returns nil if nothing
// needs one. If s is too large to copy, the adviser is done at once and has no remedy. The caller must call Step until
// the adviser is done, or Cancel.
func NewAdviser(s *session.Session, m *explain.Situation) (*Adviser, error) {
	broken, found := trouble(s.View(), m)
	if !found {
		return nil, nil
	}
	if s.Large() {
		return &Adviser{}, nil
	}
	base, err := s.Scratch(s.Pos(), false)
	if err != nil {
		return nil, err
	}
	v := s.View()
	return &Adviser{base: base, broken: broken, queue: remedies(v, broken), freeAt: disksFreeAt(v, s.Now())}, nil
}

// maxDiskWait is the longest time for which a trial waits for a disk operation.
const maxDiskWait = 30 * clock.Second

// disksFreeAt returns the time by which the disk operations that are in progress at the time now have ended. Repairing
// a slow disk does not shorten them, so a remedy cannot be judged earlier.
func disksFreeAt(v *state.View, now clock.Time) clock.Time {
	at := now
	for _, m := range v.Members {
		if m.Up {
			at = max(at, m.Disk.BusyUntil)
		}
		if m.Up && m.Disk.Slow() && m.Disk.Syncing {
			at = max(at, now+m.Disk.FsyncLatency)
		}
	}
	return min(at, now+maxDiskWait)
}

// Remedy returns the remedy that worked. Its Kind is empty until the adviser is done, and if it was canceled.
func (a *Adviser) Remedy() *Remedy { return &a.remedy }

// Step runs about the given number of events and reports whether the adviser is done. An error cancels it.
func (a *Adviser) Step(events int) (done bool, err error) {
	for a.base != nil && events > 0 && err == nil {
		switch {
		case a.trying != nil:
			s, before := a.trying.s, a.trying.s.Pos()
			err = a.continueAttempt(events)
			events -= 1 + int(s.Pos()-before)
		case len(a.queue) == 0:
			a.remedy.Kind = NoRemedy
			err = a.Cancel()
		default:
			events -= setupWork
			err = a.beginAttempt()
		}
	}
	if err != nil {
		err = errors.Join(err, a.Cancel())
	}
	return a.base == nil, err
}

func (a *Adviser) beginAttempt() error {
	s, err := a.base.Scratch(a.base.Pos(), false)
	if err == nil {
		a.trying = &attempt{s: s, commands: a.queue[0].Commands, issuedAt: s.Now(), sampleAt: s.Now()}
	}
	return err
}

// continueAttempt issues the next command of the remedy being tried, or runs the cluster up to the next check.
func (a *Adviser) continueAttempt(events int) error {
	t := a.trying
	if reached, err := t.s.RunTo(t.sampleAt, events); !reached || err != nil {
		return err
	}
	if len(t.commands) > 0 {
		err := t.issueNext()
		if rejected := (*errdefs.CommandError)(nil); errors.As(err, &rejected) {
			return a.discardAttempt()
		}
		return err
	}
	v, now := t.s.View(), t.s.Now()
	timing, wasWorking := &v.Config.Timing, t.working
	t.working, t.sampleAt = a.works(t.s), now+sampleInterval(timing)
	switch {
	case t.working && !wasWorking:
		t.worksSince = now
		_, err := t.s.Exec(probe)
		return err
	case t.working && now-t.worksSince >= stableElections*electionTime(timing):
		if op := v.OpByTag(probeTag); op == nil || op.State == api.OpPending || op.NoResponse() || outOfSpace(v) {
			return a.discardAttempt()
		}
		a.remedy = a.queue[0]
		a.remedy.After = t.worksSince - t.issuedAt
		if len(a.remedy.Commands) > 0 && a.remedy.Kind != NewCluster {
			a.remedy.Failing = failing(v)
		}
		return a.Cancel()
	case !t.working && now-max(t.issuedAt, a.freeAt) > recoveryElections*electionTime(timing):
		return a.discardAttempt()
	}
	return nil
}

// issueNext issues the next command. A wait is left to the caller, so that it is run in steps.
func (t *attempt) issueNext() error {
	line := t.commands[0]
	t.commands, t.issuedAt = t.commands[1:], t.s.Now()
	if wait, ok := waits[line]; ok {
		t.sampleAt += wait
		return nil
	}
	_, err := t.s.Exec(line)
	return err
}

// waits holds the commands of remedies that only let time pass.
var waits = map[string]clock.Time{"run 1s": clock.Second, "run 6s": 6 * clock.Second}

// works reports whether the remedy being tried has reached its goal in s.
func (a *Adviser) works(s *session.Session) bool {
	v, member := s.View(), a.broken
	switch a.queue[0].Kind {
	case Replace:
		member = raft.ID(len(a.base.View().Members) + 1)
	case NewCluster:
		member = raft.None
	}
	return workingLeader(v) != nil && (member == raft.None || takesPart(v, member))
}

func (a *Adviser) discardAttempt() error {
	s := a.trying.s
	a.trying, a.queue = nil, a.queue[1:]
	return s.Close()
}

// Cancel ends the search for a remedy and releases its copies of the run.
func (a *Adviser) Cancel() (err error) {
	if a.trying != nil {
		err = a.trying.s.Close()
	}
	if a.base != nil {
		err = errors.Join(err, a.base.Close())
	}
	a.trying, a.base = nil, nil
	return err
}

// quickWork is the number of events that Advise may run.
const quickWork = 12_000

// Advise returns a remedy for the situation m at the current position of s, if one can be found within a few frames'
// time. Otherwise the result has an empty Kind.
func Advise(s *session.Session, m *explain.Situation) (Remedy, error) {
	a, err := NewAdviser(s, m)
	switch {
	case err != nil:
		return Remedy{}, err
	case a == nil:
		return Remedy{Kind: Unneeded}, nil
	}
	_, err = a.Step(quickWork)
	return a.remedy, errors.Join(err, a.Cancel())
}
