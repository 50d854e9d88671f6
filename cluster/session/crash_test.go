package session

import (
	"errors"
	"strings"
	"testing"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/opcode"
)

// TestPanic injects a panic and expects a violation, a loadable report and a usable session.
func TestPanic(t *testing.T) {
	s := forked(t)
	seek(t, s, s.End())
	good := now(s)
	crash := &Crash{Cause: "index out of range\nmore", stack: "goroutine 1\nmain.go"}
	err := s.stopped(crash, "a test was run")
	s.cur.broken = err
	if err == nil || now(s) != good {
		t.Fatalf("after a panic: %v, %x, want %x", err, now(s), good)
	}
	v := s.Violations()
	var responses *errdefs.CommandError
	if len(v) != 1 || v[0].Name != "panic" || v[0].Text != "index out of range" ||
		!errors.As(err, &responses) || responses.Reason != errdefs.InternalError || responses.N != int64(s.Pos()+1) {
		t.Errorf("violations %v", v)
	}
	if err := s.Forward(1); err == nil {
		t.Error("the event that panics was recorded")
	}
	if err := s.Back(3); err != nil {
		t.Error(err)
	}
	if err := s.Do(control.Command{Kind: opcode.Heal, Action: &command.Heal{}, Text: "heal"}); err != nil {
		t.Error(err)
	}
	if err := s.Forward(10); err != nil {
		t.Errorf("another future: %v", err)
	}
	l, err := Load("report", strings.NewReader(crash.Report), Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, l)
	if now(l) != good {
		t.Errorf("the report loads at %x, want %x", now(l), good)
	}
}

// TestGuards checks that every panic in the cluster is returned as a Crash with its cause.
func TestGuards(t *testing.T) {
	var e event.Event
	_, stepped := step(nil, &e)
	for _, err := range []error{stepped, do(nil, control.Command{}, &e)} {
		var c *Crash
		if !errors.As(err, &c) || !strings.Contains(c.Cause, "nil pointer") || !strings.Contains(c.stack, "session.") {
			t.Errorf("%v", err)
		}
	}
}

// TestPanicInChecker checks that the run continues unchecked after the checker panics.
func TestPanicInChecker(t *testing.T) {
	s := begin(t, config.Config{Seed: 2, Nodes: 1}, Options{})
	healthy := s.checkedState
	s.checkedState = func() invariant.State { return nil }
	ok, err := s.RunTo(5_000_000, 0)
	if err == nil || ok || len(s.Violations()) != 1 {
		t.Fatalf("%v %v, violations %v", ok, err, s.Violations())
	}
	s.checkedState = healthy
	at := s.Pos()
	if ok, err := s.RunTo(5_000_000, 0); err != nil || !ok || s.Pos() <= at {
		t.Errorf("going on: %v %v, event %d", ok, err, s.Pos())
	}
	if err := s.Back(1); err != nil {
		t.Error(err)
	}
}
