package session

import (
	"errors"
	"fmt"
	"runtime/debug"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
)

// Crash is a panic of the program, caught.
type Crash struct {
	Cause  string
	Report string // the session as Save writes it, headed by the panic with its stack; without a session, only the panic
	stack  string
}

func (c *Crash) Error() string { return "panic: " + firstLine(c.Cause) }

// rescue turns a panic into an error; it must be deferred.
func rescue(err *error) {
	if cause := recover(); cause != nil {
		*err = newCrash(cause)
	}
}

func newCrash(cause any) *Crash {
	return &Crash{Cause: fmt.Sprint(cause), stack: string(debug.Stack())}
}

// Caught makes an error of what recover returned to a program that shows s. The report holds the session's commands; s
// may be nil.
func Caught(s *Session, cause any) *Crash {
	c := newCrash(cause)
	c.Report = c.Cause + "\n" + c.stack
	if s == nil {
		return c
	}
	defer func() { _ = recover() }() // if the session itself is broken, the report is the stack alone
	c.Report = s.saved(c.Report)
	return c
}

// step is Cluster.Step that survives a panic. After a panic c must not be used any more.
func step(c *cluster.Cluster, e *event.Event) (ok bool, err error) {
	defer rescue(&err)
	return c.Step(e), nil
}

// do is Cluster.Do that survives a panic.
func do(c *cluster.Cluster, cmd control.Command, e *event.Event) (err error) {
	defer rescue(&err)
	return c.Do(cmd, e)
}

// clone is Cluster.Clone that survives a panic.
func clone(c *cluster.Cluster) (copied *cluster.Cluster, err error) {
	defer rescue(&err)
	return c.Clone()
}

// panicked makes a violation of a panic at event id and comes back to the present moment, on a healthy world.
// what says what was being done.
func (s *Session) panicked(c *Crash, id uint64, what string) error {
	s.addViolation(Violation{Name: "panic", Breach: invariant.Panicked, Event: s.pos, Text: firstLine(c.Cause)})
	var err error = &errdefs.CommandError{Reason: errdefs.InternalError, N: int64(id), Detail: firstLine(c.Cause)}
	c.Report = s.saved(fmt.Sprintf("%s while %s after event %d\n%s", c.Cause, what, s.pos, c.stack))
	if s.options.Crashed != nil {
		s.options.Crashed(c)
	}
	s.dropLive()
	if back := s.moveTo(s.pos); back != nil {
		return errors.Join(err, back)
	}
	return err
}

func (s *Session) addViolation(v Violation) {
	b := s.cur.owner(v.Event)
	if len(b.violations) >= maxViolations {
		return
	}
	b.violations = append(b.violations, v)
	b.auto = append(b.auto, Mark{Name: v.Name, Kind: "violation", Event: v.Event, At: s.timeOf(v.Event)})
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
