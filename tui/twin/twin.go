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
)

// Twin is a run beside a session. It is not safe for concurrent use.
type Twin struct {
	left, right *session.Session
	change      config.Change // what the right side's configuration does otherwise; empty: nothing
	base        config.Config // of the left side

	alone []order // what only the right side is given, by time
	given []given // what it was given
	seen  seen

	milestones [2]explain.Milestones
	readers    [2]explain.Reader
}

// New runs beside a session what happened there, with one difference. The caller closes it.
func New(s *session.Session, d command.Difference) (*Twin, error) {
	t := &Twin{left: s, change: d.Change}
	if d.Command != nil {
		t.GiveRight(*d.Command)
	}
	if err := t.begin(); err != nil {
		return nil, errors.Join(err, t.Close())
	}
	return t, nil
}

// Order carries out the command twin beside a session that has the twin t, or nil. It returns the twin that runs from
// now on, or nil: after an error, that is still t.
func Order(t *Twin, s *session.Session, c *command.Call) (*Twin, error) {
	switch {
	case c.Difference == nil && t == nil:
		return nil, &errdefs.CommandError{Reason: errdefs.NoTwin}
	case c.Name == undo:
		return t.undo()
	case c.Difference == nil:
		return nil, t.Close()
	case c.Difference.Command != nil && t != nil:
		t.GiveRight(*c.Difference.Command)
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

// begin starts the right side anew and brings it to the present.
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
	t.base, t.right, t.given, t.seen = base, right, nil, seen{}
	return t.Follow()
}

// switched says whether the user switched the rule that the difference is about.
func (t *Twin) switched() bool {
	for _, e := range t.left.CommandEvents() {
		if t.skips(e) {
			return true
		}
	}
	return false
}

// skips says whether the right side is not given a command: its rule stays as the difference has it.
func (t *Twin) skips(e *event.Event) bool {
	switches := func(x fault.Change) bool { return x.Rule == t.change.Name }
	return t.change.Kind == config.ChangeRule && slices.ContainsFunc(e.Changes, switches)
}

// Close frees the right side.
func (t *Twin) Close() error {
	if t.right == nil {
		return nil
	}
	err := t.right.Close()
	t.right = nil
	return err
}

// Left is the session that the twin runs beside.
func (t *Twin) Left() *session.Session { return t.left }

// Right is the run beside the session. It stays the same only until Follow.
func (t *Twin) Right() *session.Session { return t.right }

// Config is the configuration of the left side when the twin began.
func (t *Twin) Config() *config.Config { return &t.base }

// Refused is the newest command if the right side refused it, and why.
func (t *Twin) Refused() (*control.Command, error) {
	if n := len(t.given); n > 0 && t.given[n-1].refused != nil {
		return t.given[n-1].command, t.given[n-1].refused
	}
	return nil, nil
}

// Compare says what both runs are about, and where they parted as far as that can be said by now.
func (t *Twin) Compare() (c explain.Comparison) {
	var lost [2]explain.Situation
	var gone [2]bool
	for i, s := range t.sides() {
		t.milestones[i].InitialMembers = s.Config().Nodes
		t.milestones[i].Read(s.Event, s.Pos())
		sc := explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event, Paused: true, Violation: t.Broke(i == 1)}
		c.Violated[i] = sc.Violation.Name
		if c.Situations[i] = t.readers[i].Read(&sc); c.Situations[i].Kind == explain.Nothing {
			c.Situations[i] = founding(sc.View)
		}
		lost[i], gone[i] = t.readers[i].Lost(&sc)
	}
	if c.InRight = gone[1]; gone[0] != gone[1] {
		have, other := lost[0], t.right
		if c.InRight {
			have, other = lost[1], t.left
		}
		if done(other.View(), have.Value) {
			c.Lost = have
		}
	}
	timing := t.base.Timing
	c.Divergence = explain.FindDivergence(&t.milestones[0], &t.milestones[1], t.left.Now(), clock.Time(timing.ElectionMin)*timing.Tick)
	return c
}

// founding is what a run is about before any member has applied the list of members. With etcd's times that takes a
// while.
func founding(v *state.View) explain.Situation {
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

// done says whether a client was told that a write is done.
func done(v *state.View, value explain.Value) bool {
	return slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
		return o.State == api.OpDone && explain.ValueOf(o) == value
	})
}

// Broke is the first promise broken on a side that a client can have noticed. That a member promises before its disk
// has stored is what its name says already, where the rule for it is off; it matters once a write is gone.
func (t *Twin) Broke(right bool) session.Violation {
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
	if _, gone := t.readers[side].Lost(&explain.Instant{View: v, Now: v.At}); gone {
		return broken[0]
	}
	return session.Violation{}
}

// Forgetful is the side that goes on without fsync, or nil: a power cut shows what that is for. Without a twin it can
// only be the session.
func (t *Twin) Forgetful(s *session.Session) *session.Session {
	switch {
	case !s.View().Config.On(config.RuleFsync):
		return s
	case t != nil && !t.right.View().Config.On(config.RuleFsync):
		return t.right
	}
	return nil
}

func (t *Twin) sides() [2]*session.Session { return [2]*session.Session{t.left, t.right} }
