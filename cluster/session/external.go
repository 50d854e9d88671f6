package session

import (
	"bytes"
	"errors"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// externalState tracks external clients, such as etcdctl. Their requests enter the history as commands.
type externalState struct {
	notify    func(*api.Op) // nil if there is no subscriber
	on        *branch       // branch that recorded the last observed event, or nil
	last      uint64        // latest event with an external request or response
	maxRev    int64         // highest revision sent to a client, on any branch
	maxCallID int           // highest call ID, on any branch
	horizon   clock.Time    // see SetHorizon; 0 means no limit

	expiries []Expiry
}

// Subscribe registers f to receive the responses for external clients. f is called once per response, in order, when
// the event is first recorded and not on replay. f receives the operation's current state and must not call the
// session.
func (s *Session) Subscribe(f func(*api.Op)) { s.external.notify = f }

// Unsubscribe removes the function registered by Subscribe. If mayReconnect is true, ExternalHistoryIntact keeps
// tracking what the clients have observed.
func (s *Session) Unsubscribe(mayReconnect bool) {
	o := &s.external
	if o.notify, o.horizon = nil, 0; !mayReconnect {
		o.on, o.expiries = nil, nil
	}
}

// MaxCallID returns the highest call ID of an external client that the session has seen.
func (s *Session) MaxCallID() int {
	for _, o := range s.live.PartialView().Ops {
		s.external.maxCallID = max(s.external.maxCallID, o.Caller.RPC.ID)
	}
	return s.external.maxCallID
}

// SetHorizon stops commands from advancing virtual time past t; 0 removes the limit. External clients follow the wall
// clock and would lose their leases if time jumped ahead.
func (s *Session) SetHorizon(t clock.Time) { s.external.horizon = t }

// beyondHorizon checks whether time t can be reached under the limit set by SetHorizon. If t is past the horizon and no
// event is due before the horizon, it advances the time to the horizon and returns an error.
func (s *Session) beyondHorizon(t clock.Time) error {
	h := s.effort.horizon
	if h == 0 || t <= h || s.pos < s.End() || s.eventDue(h) {
		return nil
	}
	s.at = max(s.at, h)
	return &errdefs.CommandError{Reason: errdefs.CannotFastForward}
}

// NextEventTime returns the earliest time of the next event. It returns false if no event is scheduled.
func (s *Session) NextEventTime() (clock.Time, bool) {
	if e := s.cur.event(s.pos + 1); e != nil {
		return e.At, true
	}
	at, ok := s.live.Next()
	return max(at, s.cur.next), ok
}

// Processes returns the state of each member's process as seen from its client port.
func (s *Session) Processes() []state.Process { return s.live.Processes() }

// Metrics returns the counters of an existing member, for its /metrics endpoint.
func (s *Session) Metrics(id raft.ID) state.Metrics { return s.live.Metrics(id) }

// ExternalHistoryIntact reports whether the current branch contains all requests and responses that external clients
// have observed. After a rewrite of history has removed any of them, it returns false once, and the caller must then
// close the clients' connections.
func (s *Session) ExternalHistoryIntact() bool {
	responses := s.external.partOf(s.cur)
	if !responses {
		s.external.on, s.external.expiries = nil, nil
	}
	return responses
}

// partOf reports whether b contains every event that external clients have observed.
func (o *externalState) partOf(b *branch) bool {
	return o.on == nil || o.last <= b.end() && b.owner(o.last) == o.on
}

// LastUserCommand returns the command that Undo would revert, or nil.
func (s *Session) LastUserCommand() *event.Event { return s.Event(s.cur.lastCommand(s.pos, true)) }

// RewritesExternalHistory reports whether executing c would remove requests or responses that external clients have
// observed from the current history.
func (s *Session) RewritesExternalHistory(c *command.Call) bool {
	o := &s.external
	switch {
	case o.notify == nil:
		return false
	case c.Command != nil && c.Command.Kind == opcode.SetInitialState:
		return o.on != nil
	case c.Command != nil, c.Action == command.Fork:
		return o.on != nil && s.pos < o.last
	case c.Action == command.Undo:
		id := s.cur.lastCommand(s.pos, true)
		return o.on != nil && id != 0 && id <= o.last
	case c.Action == command.SwitchBranch:
		b := s.named(c.Name)
		return b != nil && !o.partOf(b)
	}
	return o.on != nil && (c.Action == command.Reset || c.Action == command.Recreate || c.Action == command.Load)
}

// notifyExternal passes the responses in a newly recorded event to the subscriber, and notes that external clients have
// observed the event.
func (s *Session) notifyExternal(e *event.Event) {
	o := &s.external
	if o.on != nil && e.Kind == event.UserCommand && e.Command().Kind == opcode.SetInitialState {
		// The command replaces the cluster's state, which invalidates everything that external clients have observed. A
		// placeholder branch makes ExternalHistoryIntact report a rewrite.
		o.on = &branch{}
	}
	if o.notify == nil {
		return
	}
	s.noteExpiries(e)
	responses := s.live.Clients().ExternalResponses(e)
	isRequest := e.Kind == event.UserCommand && e.Command().External()
	if (isRequest || len(responses) > 0) && o.partOf(s.cur) { // do not mask an earlier rewrite
		o.on, o.last = s.cur, e.ID
	}
	for _, op := range responses {
		o.maxRev, o.maxCallID = max(o.maxRev, op.Rev), max(o.maxCallID, op.Caller.RPC.ID)
		o.notify(op)
	}
}

const (
	// A restored revision is rounded up to a multiple of roundRevision, so that users can recognize it.
	roundRevision = 1000
	restoreTime   = 10 * clock.Second // how long to wait for a leader after a restore
)

// RestoreWithRevisionBump repairs the cluster after external clients have seen revisions that it no longer has. Like an
// operator using --bump-revision and --mark-compacted, it restores a snapshot of the current state at a revision above
// any that a client has seen. All pending calls of external clients are canceled. It waits for a leader and returns the
// new revision.
func (s *Session) RestoreWithRevisionBump() (int64, error) {
	var file bytes.Buffer
	revision, err := s.live.WriteSnapshot(&file)
	if err != nil {
		return 0, err
	}
	how := &control.Restore{
		File: command.RewindSnapshot, Snapshot: file.Bytes(), Nodes: s.lastVoter(), BumpRevision: 1, MarkCompacted: true,
	}
	// A restore adds the bump to the revision of the latest row in the backend, which can be older than the store's
	// revision.
	least, err := s.live.RestoredRevision(how)
	if err != nil {
		return 0, err
	}
	above := (max(s.external.maxRev, revision)/roundRevision + 1) * roundRevision
	how.BumpRevision += above - least
	for _, c := range []control.Command{
		{Kind: opcode.ExternalCall, Action: &command.ExternalCall{Verb: "cancel"}},
		{Kind: opcode.SnapshotRestore, Action: &command.Restore{Spec: how}},
	} {
		c.Text = command.Text(&c)
		if err := s.Do(c); err != nil {
			return 0, err
		}
	}
	return above, s.AwaitLeader(restoreTime)
}

// lastVoter returns the highest voter ID. A restored cluster of that size has a member at every voter's endpoint.
func (s *Session) lastVoter() int {
	v := s.live.PartialView()
	if conf := v.Conf(); conf != nil && len(conf.Voters) > 0 {
		return int(slices.Max(conf.Voters))
	}
	return v.Config.Nodes
}

// AwaitLeader runs the cluster until a leader is serving clients or timeout has elapsed in virtual time.
func (s *Session) AwaitLeader(timeout clock.Time) (err error) {
	for end := s.at + timeout; s.at < end && err == nil; {
		if l := s.live.PartialView().Leader(); l != nil && l.Serving {
			break
		}
		_, err = s.RunTo(s.at+s.config.Timing.Tick, 0)
	}
	if errors.Is(err, errdefs.Aborted) {
		return nil
	}
	return err
}
