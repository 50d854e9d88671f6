package twin

import (
	"errors"
	"reflect"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// Twin is a second run that follows a session. It is not safe for concurrent use.
type Twin struct {
	left, right *session.Session
	change      config.Change // configuration difference of the right side; may be empty
	base        config.Config // configuration of the left side

	omitted   []*control.Command // commands of the left side that the right side does not get
	rightOnly []timedCommand     // commands for the right side only, in time order
	issued    []issuedCommand    // commands issued to the right side so far
	synced    syncPoint

	milestones [2]explain.Milestones
	readers    [2]explain.Reader
}

// New replays the history of s with the difference d. The caller must close the Twin.
func New(s *session.Session, d command.Difference) (*Twin, error) {
	t := &Twin{left: s, change: d.Change}
	for _, id := range d.Without {
		e := s.Event(id)
		if e == nil || !e.IsInput() && !session.IsChaosEvent(e) || id > s.Pos() {
			return nil, &errdefs.CommandError{Reason: errdefs.NotACommand, N: int64(id)}
		}
		t.omitted = append(t.omitted, e.Command())
	}
	if d.Command != nil {
		t.AddRightCommand(*d.Command)
	}
	if err := t.begin(); err != nil {
		return nil, errors.Join(err, t.Close())
	}
	return t, nil
}

// Exec executes the twin command c for the session s and its current twin t, which may be nil. It returns the twin to
// use from now on, or nil if there is none. If a new twin cannot be created, it returns t with the error.
func Exec(t *Twin, s *session.Session, c *command.Call) (*Twin, error) {
	switch {
	case c.Difference == nil && t == nil:
		return nil, &errdefs.CommandError{Reason: errdefs.NoTwin}
	case c.Name == undo:
		return t.undo()
	case c.Difference == nil:
		return nil, t.Close()
	case c.Difference.Command != nil && t != nil:
		t.AddRightCommand(*c.Difference.Command)
		return t, t.Follow()
	}
	next, err := New(s, *c.Difference)
	if err != nil {
		return t, err
	}
	if t != nil {
		err = t.Close()
	}
	return next, err
}

// begin restarts the right side and synchronizes it with the left.
func (t *Twin) begin() error {
	base := t.left.Config()
	other := base
	if x := t.change; x.Kind != "" {
		var err error
		if other, err = base.With(x); err != nil {
			return err
		}
		if reflect.DeepEqual(other, base) && !t.switched() {
			text := strings.TrimSpace(x.Kind + " " + strings.TrimSpace(x.Name+" "+x.Value))
			return &errdefs.CommandError{Reason: errdefs.TwinIdentical, Text: text}
		}
	}
	right, err := t.left.NewSibling(other)
	if err != nil {
		return err
	}
	t.base, t.right, t.issued, t.synced = base, right, nil, syncPoint{}
	return t.Follow()
}

// switched reports whether the user has toggled the rule in which the sides differ.
func (t *Twin) switched() bool {
	for _, e := range t.left.CommandEvents() {
		if t.skips(e) {
			return true
		}
	}
	return false
}

// skips reports whether the command e is withheld from the right side because it toggles the rule in which the sides
// differ.
func (t *Twin) skips(e *event.Event) bool {
	switches := func(x fault.Change) bool { return x.Rule == t.change.Name }
	return t.change.Kind == config.ChangeRule && slices.ContainsFunc(e.Changes, switches)
}

// Close closes the right side's session.
func (t *Twin) Close() error {
	if t.right == nil {
		return nil
	}
	err := t.right.Close()
	t.right = nil
	return err
}

// Left returns the original session.
func (t *Twin) Left() *session.Session { return t.left }

// Right returns the twin's session. The result is valid until the next call to Follow.
func (t *Twin) Right() *session.Session { return t.right }

// Config returns the configuration that the left side had when the twin started.
func (t *Twin) Config() *config.Config { return &t.base }

// Rejected returns the latest command and its error if the right side rejected it, and otherwise nil, nil.
func (t *Twin) Rejected() (*control.Command, error) {
	if n := len(t.issued); n > 0 && t.issued[n-1].err != nil {
		return t.issued[n-1].command, t.issued[n-1].err
	}
	return nil, nil
}

// Compare returns the situation on each side and the point at which the runs diverged, if that is known yet.
func (t *Twin) Compare() (c explain.Comparison) {
	var lost [2]explain.Situation
	var gone [2]bool
	for i, s := range t.sides() {
		t.milestones[i].InitialMembers = s.Config().Nodes
		t.milestones[i].Read(s.Event, s.Pos())
		sc := explain.Instant{
			View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event, Paused: true, Violation: t.Violation(i == 1),
		}
		c.Violated[i], c.Unnoticed[i] = sc.Violation.Name, sc.Violation.Name == "" && len(s.Violations()) > 0
		if c.Situations[i] = t.readers[i].Read(&sc); c.Situations[i].Kind == explain.Nothing {
			c.Situations[i] = bootstrapSituation(sc.View)
		}
		c.Leaderless[i] = len(t.omitted) > 0 && !t.readers[i].Connectivity().CanCommit
		lost[i], gone[i] = t.readers[i].LostWrite(&sc)
	}
	if c.LostInSecondRun = gone[1]; gone[0] != gone[1] {
		have, other := lost[0], t.right
		if c.LostInSecondRun {
			have, other = lost[1], t.left
		}
		if acknowledged(other.View(), have.Value) {
			c.Lost = have
		}
	}
	timing := t.base.Timing
	tolerance := clock.Time(timing.ElectionMin) * timing.Tick
	c.Divergence = explain.FindDivergence(&t.milestones[0], &t.milestones[1], t.left.Now(), tolerance)
	return c
}

// bootstrapSituation returns the situation before any member has applied the initial membership, which takes noticeable
// time with etcd's default timing.
func bootstrapSituation(v *state.View) explain.Situation {
	m := explain.Situation{Kind: explain.NoLeader, Voters: len(v.Members), Quorum: v.Config.Majority(len(v.Members))}
	for _, member := range v.Members {
		if member.Up {
			m.N++
		}
	}
	if m.N < m.Quorum {
		m.Kind = explain.NoQuorum
	}
	return m
}

// acknowledged reports whether a client has received a successful response for the write of value.
func acknowledged(v *state.View, value explain.Value) bool {
	return slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		return o.State == api.OpDone && explain.ValueOf(o) == value
	})
}

// Labels names the left and the right run by their difference.
func (t *Twin) Labels(l i18n.Lang) [2]string {
	d := t.Difference()
	if len(d.Omitted) > 0 {
		return i18n.LabelsWithout(l, d.Omitted, d.CommandSummary())
	}
	return i18n.RunLabels(l, d.Change, d.CommandSummary(), t.left.View().Config, t.right.View().Config)
}

// Violation returns the first invariant violation on one side that a client could have noticed, or the zero Violation.
// Durability violations follow trivially from disabling fsync, so they count only once a write has been lost.
func (t *Twin) Violation(right bool) session.Violation {
	s, side := t.left, 0
	if right {
		s, side = t.right, 1
	}
	broken := s.Violations()
	if len(broken) == 0 {
		return session.Violation{}
	}
	i := slices.IndexFunc(broken, func(v session.Violation) bool {
		return v.Kind != invariant.CommitNotDurable && v.Kind != invariant.VoteNotPersisted &&
			v.Kind != invariant.EntriesNotPersisted
	})
	if i >= 0 {
		return broken[i]
	}
	v := s.View()
	if _, gone := t.readers[side].LostWrite(&explain.Instant{View: v, Now: v.At}); gone {
		return broken[0]
	}
	return session.Violation{}
}

// WithoutFsync returns the side on which the fsync rule is off, preferring the session s, or nil if there is none. t
// may be nil.
func (t *Twin) WithoutFsync(s *session.Session) *session.Session {
	switch {
	case !s.View().Config.On(config.RuleFsync):
		return s
	case t != nil && !t.right.View().Config.On(config.RuleFsync):
		return t.right
	}
	return nil
}

func (t *Twin) sides() [2]*session.Session { return [2]*session.Session{t.left, t.right} }
