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

// Crash is an error that describes a recovered panic.
type Crash struct {
	Cause  string
	Report string // the saved session, if any, with the panic and its stack trace
	stack  string
}

func (c *Crash) Error() string { return "panic: " + firstLine(c.Cause) }

// recoverCrash converts a panic into a *Crash in *err. It must be deferred.
func recoverCrash(err *error) {
	if cause := recover(); cause != nil {
		*err = newCrash(cause)
	}
}

func newCrash(cause any) *Crash {
	return &Crash{Cause: fmt.Sprint(cause), stack: string(debug.Stack())}
}

// NewCrash converts a value returned by recover into a Crash whose report includes the commands of s. s may be nil.
func NewCrash(s *Session, cause any) *Crash {
	c := newCrash(cause)
	c.Report = c.Cause + "\n" + c.stack
	if s == nil {
		return c
	}
	defer func() { _ = recover() }() // if s is corrupt, report only the stack
	c.Report = s.saved(c.Report)
	return c
}

// step calls Cluster.Step and recovers from a panic, after which c must not be used.
func step(c *cluster.Cluster, e *event.Event) (ok bool, err error) {
	defer recoverCrash(&err)
	return c.Step(e), nil
}

// do calls Cluster.Do and recovers from a panic.
func do(c *cluster.Cluster, cmd control.Command, e *event.Event) (err error) {
	defer recoverCrash(&err)
	return c.Do(cmd, e)
}

// clone calls Cluster.Clone and recovers from a panic.
func clone(c *cluster.Cluster) (copied *cluster.Cluster, err error) {
	defer recoverCrash(&err)
	return c.Clone()
}

// panicked records a panic at event id as a violation and rebuilds the cluster at the current position. The parameter
// what describes the operation that panicked.
func (s *Session) panicked(c *Crash, id uint64, what string) error {
	s.addViolation(Violation{Name: "panic", Kind: invariant.Panicked, Event: s.pos, Text: firstLine(c.Cause)})
	var err error = &errdefs.CommandError{Reason: errdefs.InternalError, N: int64(id), Detail: firstLine(c.Cause)}
	c.Report = s.saved(fmt.Sprintf("%s while %s after event %d\n%s", c.Cause, what, s.pos, c.stack))
	if s.options.OnCrash != nil {
		s.options.OnCrash(c)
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
