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
)

// outside is what the session knows of real programs. They ask by commands: see command.FromOutside.
type outside struct {
	hear    func(*api.Op) // nil: nobody is there
	on      *branch       // that holds the newest event in which one asked or was told something; nil: none was
	last    uint64        // that event
	known   int64         // the highest revision of which one has heard, in any past
	calls   int           // the highest number of a call, likewise
	horizon clock.Time    // 0: none

	expiries []Expiry
}

// Hear lets f hear what real programs are told: once and in order, in the event that brings it to them, and not when
// that is played again. It gets the request as it is then, and must not call the session.
func (s *Session) Hear(f func(*api.Op)) { s.outside.hear = f }

// Deafen ends Hear. If programs may come back, Told goes on to watch over what they know.
func (s *Session) Deafen(comeBack bool) {
	o := &s.outside
	if o.hear, o.horizon = nil, 0; !comeBack {
		o.on, o.expiries = nil, nil
	}
}

// Calls is the highest number that a call of a program has had, as far as anything remembers it.
func (s *Session) Calls() int {
	for _, o := range s.live.PartialView().Ops {
		s.outside.calls = max(s.outside.calls, o.Caller.RPC.ID)
	}
	return s.outside.calls
}

// SetHorizon keeps lines of the language from making anything happen later than t; 0 lets them. Programs live by the
// wall clock, and would lose their leases.
func (s *Session) SetHorizon(t clock.Time) { s.outside.horizon = t }

// beyondHorizon refuses to go on to a time when nothing happens before the horizon, which then is the present.
func (s *Session) beyondHorizon(t clock.Time) error {
	h := s.effort.horizon
	if h == 0 || t <= h || s.pos < s.End() || s.comes(h) {
		return nil
	}
	s.at = max(s.at, h)
	return &errdefs.CommandError{Reason: errdefs.CannotFastForward}
}

// Next is when the next event may happen at the earliest; it is false if none can without a command.
func (s *Session) Next() (clock.Time, bool) {
	if e := s.cur.event(s.pos + 1); e != nil {
		return e.At, true
	}
	at, ok := s.live.Next()
	return max(at, s.cur.next), ok
}

// Processes are the members as their ports show them.
func (s *Session) Processes() []state.Process { return s.live.Processes() }

// Told says whether everything that real programs have asked and were told is still part of history. It is false once
// after somebody has changed the past behind that: then their connections must break.
func (s *Session) Told() bool {
	told := s.outside.partOf(s.cur)
	if !told {
		s.outside.on, s.outside.expiries = nil, nil
	}
	return told
}

// partOf says whether a line of history has all that programs know.
func (o *outside) partOf(b *branch) bool {
	return o.on == nil || o.last <= b.end() && b.owner(o.last) == o.on
}

// Undoes is the command that Undo would take back, or nil.
func (s *Session) Undoes() *event.Event { return s.Event(s.cur.lastCommand(s.pos, true)) }

// Untells says whether Told would be false after a call.
func (s *Session) Untells(c *command.Call) bool {
	o := &s.outside
	switch {
	case o.hear == nil:
		return false
	case c.Command != nil && c.Command.Kind == opcode.SetInitialState:
		return o.on != nil
	case c.Command != nil, c.Action == command.Fork:
		return o.on != nil && s.pos < o.last
	case c.Action == command.Undo:
		id := s.cur.lastCommand(s.pos, true)
		return o.on != nil && id != 0 && id <= o.last
	case c.Action == command.Switch:
		b := s.named(c.Name)
		return b != nil && !o.partOf(b)
	}
	return o.on != nil && (c.Action == command.Reset || c.Action == command.Renew || c.Action == command.Load)
}

// tell lets real programs hear what a new event brings them, and notes that they know of it.
func (s *Session) tell(e *event.Event) {
	o := &s.outside
	if o.on != nil && e.Kind == event.UserCommand && e.Command().Kind == opcode.SetInitialState {
		o.on = &branch{} // another world: what they know is in no history
	}
	if o.hear == nil {
		return
	}
	s.noteExpiries(e)
	told := s.live.Clients().Told(e)
	asks := e.Kind == event.UserCommand && e.Command().External()
	if (asks || len(told) > 0) && o.partOf(s.cur) { // to be wrong about an older event comes first
		o.on, o.last = s.cur, e.ID
	}
	for _, op := range told {
		o.known, o.calls = max(o.known, op.Rev), max(o.calls, op.Caller.RPC.ID)
		o.hear(op)
	}
}

const (
	roundRevision = 1000              // a restored cluster begins at a multiple of it, which people can tell from others
	restoreTime   = 10 * clock.Second // how long it may take to have a leader
)

// RestoreAbove does what operators do when programs have seen more than the cluster holds: it restores a snapshot of
// the present with a revision above the highest that they know and all history compacted. No program is connected after
// that. It returns the revision when there is a leader, or when none comes.
func (s *Session) RestoreAbove() (int64, error) {
	var file bytes.Buffer
	revision, err := s.live.WriteSnapshot(&file)
	if err != nil {
		return 0, err
	}
	how := &control.Restore{
		File: command.PastFile, Snapshot: file.Bytes(), Nodes: s.lastVoter(), BumpRevision: 1, MarkCompacted: true,
	}
	least, err := s.live.RestoredRevision(how) // the tool counts from the newest row, which may be older than the revision
	if err != nil {
		return 0, err
	}
	above := (max(s.outside.known, revision)/roundRevision + 1) * roundRevision
	how.BumpRevision += above - least
	for _, c := range []control.Command{
		{Kind: opcode.ExternalCall, Action: &command.Outside{Deed: "cancel"}},
		{Kind: opcode.SnapshotRestore, Action: &command.Restore{How: how}},
	} {
		c.Text = command.Text(&c)
		if err := s.Do(c); err != nil {
			return 0, err
		}
	}
	return above, s.AwaitLeader(restoreTime)
}

// lastVoter is how many members a restored cluster needs, so that programs find one wherever they found a voter.
func (s *Session) lastVoter() int {
	v := s.live.PartialView()
	if conf := v.Conf(); conf != nil && len(conf.Voters) > 0 {
		return int(slices.Max(conf.Voters))
	}
	return v.Config.Nodes
}

// AwaitLeader lets time pass until a leader serves clients, at most for a while.
func (s *Session) AwaitLeader(most clock.Time) (err error) {
	for end := s.at + most; s.at < end && err == nil; {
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
