package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/reply"
)

// Do executes a cluster command at the current position. If events are already recorded after that position, Do forks a
// new branch for the command, and those events remain on the old branch.
func (s *Session) Do(c control.Command) error {
	if err := s.admit(&c, false); err != nil {
		return err
	}
	past := s.pos < s.End()
	if past {
		if err := s.checkBranchLimit(); err != nil {
			return err
		}
	} else if err := s.prepare(); err != nil {
		return err
	}
	var e event.Event
	before := s.currentInstant()
	c.At = s.at
	if err := do(s.live, c, &e); err != nil {
		return s.commandFailed(err, &c)
	}
	if past {
		if err := s.forkForCommand(); err != nil {
			s.dropLive() // the cluster is one event ahead
			return errors.Join(err, s.moveTo(s.pos))
		}
	}
	s.cur.broken, s.cur.next = nil, 0
	*s.cur.events.next() = e
	s.unsaved = true
	s.count(command.SpecOf(c.Text).Name, e.InjectsFault(), 1)
	err := s.commitEvent(s.cur.events.next())
	s.checkBreakpoints(s.Event(s.pos))
	s.steps = steps{s.cur, s.detail, before, s.currentInstant()} // a step back returns to just before the command
	return err
}

// commandFailed handles the error of a command, which is usually invalid input and rarely a panic.
func (s *Session) commandFailed(err error, c *control.Command) error {
	broken := s.cur.broken
	err = s.stopped(err, fmt.Sprintf("executing the command %q", c.Text))
	s.cur.broken = broken // the branch can continue without the command
	return err
}

// forkForCommand forks a new branch for a command that was issued before the end of the current branch. The live
// cluster must already have executed the command.
func (s *Session) forkForCommand() error {
	if err := s.fork(""); err != nil {
		return err
	}
	return s.prepare()
}

// Exec parses and executes one line of the command language and returns its result.
func (s *Session) Exec(line string) (reply.Result, error) {
	call, err := command.Parse(line, len(s.live.PartialView().Members), s.live.PartialView().LeaderID())
	if err != nil || call == nil {
		return reply.Result{}, err
	}
	return s.Run(call)
}

// Run executes a parsed command. A command that would overwrite a file, or share values that external clients wrote,
// fails unless it is issued twice in a row.
func (s *Session) Run(c *command.Call) (reply.Result, error) {
	s.overwrite, s.overwriteLine = c.Text == s.overwriteLine, ""
	a, err := s.call(c)
	if errors.Is(err, errdefs.FileExists) || errors.Is(err, errdefs.SharesExternalValues) {
		s.overwriteLine = c.Text
	}
	if err != nil {
		return reply.Result{}, err
	}
	a.Event, a.At, a.Branch = s.pos, s.at, s.cur.name
	return a, nil
}

func (s *Session) call(c *command.Call) (reply.Result, error) {
	c.Resolve(s.Tick())
	if c.Command != nil {
		switch {
		case command.RestoreOf(c.Command) != nil:
			return s.restore(*c.Command)
		case command.DataDir(c.Command) != nil:
			return s.restartOn(*c.Command)
		}
		backup := command.SnapshotSaveOf(c.Command)
		if backup != nil {
			if err := s.options.Files.CheckWrite(backup.File, s.overwrite); err != nil {
				return reply.Result{}, err
			}
		}
		if err := s.Do(*c.Command); err != nil {
			return reply.Result{}, err
		}
		if backup != nil {
			s.expectBackup(backup.File)
		}
		return s.commandResult(), nil
	}
	if c.Spec != nil {
		s.count(c.Spec.Name, false, 1)
	}
	switch c.Action {
	case command.Step, command.Back, command.TickForward, command.TickBack, command.Next, command.Previous,
		command.RunFor, command.RunUntil, command.Goto:
		return s.travel(c)
	case command.Mark, command.Undo, command.Fork, command.SwitchBranch, command.DropBranch, command.Branches:
		return s.editHistory(c)
	}
	return s.manage(c)
}

// commandResult describes the client requests started by the command just executed.
func (s *Session) commandResult() reply.Result {
	asked, _ := s.live.PartialView().OpsInRange(s.Event(s.pos).StartedOps())
	if len(asked) == 0 {
		return reply.Result{}
	}
	first, last := asked[0], asked[len(asked)-1]
	a := reply.Result{Code: reply.Sent, Request: reply.Request{
		First: uint64(first.ID), Last: uint64(last.ID), Command: api.RequestName(first.Body), Key: escape(first.Key()),
	}}
	a.Request.RemovesOneOfTwo = s.removesOneOfTwo(first)
	for _, op := range asked {
		a.Request.Via = append(a.Request.Via, op.Via)
	}
	return a
}

// removesOneOfTwo reports whether op removes a voter from a cluster with two voters.
func (s *Session) removesOneOfTwo(op *api.Op) bool {
	conf := s.live.PartialView().Conf()
	leaves, ok := op.Body.(*api.MemberRemove)
	return ok && conf != nil && len(conf.Voters) == 2 && slices.Contains(conf.Voters, leaves.ID)
}

// escape returns key as a single line with non-printable characters escaped.
func escape(key []byte) string {
	quoted := strconv.Quote(string(key))
	if quoted == `"`+string(key)+`"` {
		return string(key)
	}
	return quoted[1 : len(quoted)-1]
}

// travel calls move with a fresh event budget, so that a long run through history can be interrupted.
func (s *Session) travel(c *command.Call) (reply.Result, error) {
	a := reply.Result{Code: reply.Moved}
	done, long, err := s.withBudget(func() error { return s.move(c, &a) })
	if long {
		a.Code, a.N = reply.Interrupted, done
	}
	return a, err
}

// move executes a command that changes the position in history.
func (s *Session) move(c *command.Call, a *reply.Result) (err error) {
	n := max(c.N, 1)
	switch c.Action {
	case command.Step:
		err = s.Forward(n)
	case command.Back:
		err = s.Back(n)
	case command.TickForward:
		err = s.AdvanceTicks(n)
	case command.TickBack:
		err = s.RewindTicks(n)
	case command.Next:
		err = s.NextMilestone()
	case command.Previous:
		err = s.PreviousMilestone()
	case command.RunFor:
		_, err = s.RunTo(s.at+c.Duration, 0)
	case command.RunUntil:
		var holds bool
		if holds, err = s.RunUntil(c.Until, c.Duration); err == nil && !holds {
			if a.Code = reply.ConditionNotMet; !c.AllowTimeout {
				err = s.unmet(c)
			}
		}
	case command.Goto:
		err = s.goTarget(c)
	}
	return err
}

// unmet returns the error for a condition that did not become true in time.
func (s *Session) unmet(c *command.Call) error {
	return &errdefs.CommandError{
		Reason: errdefs.ConditionTimeout, Text: c.Until.Source, Duration: cmp.Or(c.Duration, defaultRun),
		Detail: c.Until.FormatOperands(s.PredicateState()),
	}
}

// goTarget seeks to a mark, an event or a time. If the time is not recorded yet, it runs the cluster until then.
func (s *Session) goTarget(c *command.Call) error {
	name, event, isEvent, at := c.Target()
	switch {
	case isEvent:
		return s.Seek(event)
	case name == "":
		if at > s.timeOf(s.End()) {
			_, err := s.RunTo(at, 0)
			return err
		}
		return s.SeekTime(at)
	}
	m, ok := s.markNamed(name)
	if !ok && slices.Contains(s.trimmed, name) {
		return s.trimmedError(name)
	}
	if !ok {
		names := s.markNames()
		if len(names) == 0 {
			return &errdefs.CommandError{Reason: errdefs.NoMarks, Text: name}
		}
		return errdefs.UnknownName(errdefs.Mark, name, names)
	}
	return s.Seek(m.Event)
}

func (s *Session) markNames() (names []string) {
	for _, m := range s.Marks() {
		names = append(names, m.Name)
	}
	return names
}

// editHistory executes the commands for marks and branches.
func (s *Session) editHistory(c *command.Call) (reply.Result, error) {
	here := reply.Result{Code: reply.SwitchedBranch}
	switch c.Action {
	case command.Mark:
		return reply.Result{Code: reply.Marked, Text: s.SetMark(c.Name, "")}, nil
	case command.Undo:
		last := s.Event(s.cur.lastCommand(s.pos, true))
		if err := s.Undo(); err != nil {
			return reply.Result{}, err
		}
		return reply.Result{Code: reply.Undone, Text: last.CommandLine()}, nil
	case command.Fork:
		return here, s.Fork(c.Name)
	case command.SwitchBranch:
		return here, s.Switch(c.Name)
	case command.DropBranch:
		return reply.Result{Code: reply.BranchDeleted, Text: c.Name}, s.DropBranch(c.Name)
	}
	return reply.Result{Code: reply.BranchesListed, Branches: s.Branches()}, nil
}
