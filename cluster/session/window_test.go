package session

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/budget"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// TestWindow compares a run far longer than the window with one that retains all events.
func TestWindow(t *testing.T) {
	const window = 5000
	cfg := config.Config{Seed: 3, Nodes: 3}
	s, whole := begin(t, cfg, Options{Window: window}), begin(t, cfg, Options{Window: -1})
	for _, x := range []*Session{s, whole} {
		give(t, x, "run 1s", "put a 1", "mark early", "run 1s", "fork", "put b 2", "run 1s")
		for x.Pos() < 4*window {
			give(t, x, "put x 1", "run 4s", "crash leader", "run 3s", "restart all")
		}
		give(t, x, "run 1s")
	}
	oldest := s.Oldest()
	if kept := s.End() - oldest; kept < window || kept > 2*window || now(s) != now(whole) {
		t.Fatalf("%d events are retained, and the run is %x, want %x", kept, now(s), now(whole))
	}
	for id := oldest + 1; id <= s.End(); id += 13 {
		got, at := s.Event(id), whole.Event(id).At
		if got == nil || got.ID != id || got.At != at || s.timeOf(id) != at {
			t.Fatalf("event %d is %+v", id, got)
		}
	}
	if s.Event(oldest) != nil || s.Event(1) != nil || s.timeOf(oldest) != whole.timeOf(oldest) {
		t.Error("a trimmed event is still accessible")
	}
	for _, id := range []uint64{oldest, oldest + 1, s.End(), oldest + 777} {
		if err := errors.Join(s.Seek(id), whole.Seek(id)); err != nil || now(s) != now(whole) {
			t.Fatalf("event %d: %v, %x, want %x", id, err, now(s), now(whole))
		}
	}
}

// TestWindowEdge tries every way of moving into trimmed history.
func TestWindowEdge(t *testing.T) {
	s := begin(t, config.Config{Seed: 3, Nodes: 3}, Options{Window: 2000})
	give(t, s, "run 1s", "put a 1", "mark early", "run 1s", "fork second", "put b 2", "run 60s")
	for _, line := range []string{"goto 5", "goto 10ms", "goto early", "switch A", "undo"} {
		if _, err := s.Exec(line); !errors.Is(err, errdefs.HistoryTrimmed) && !errors.Is(err, errdefs.MarkTrimmed) {
			t.Errorf("%s: %v", line, err)
		}
	}
	give(t, s, "back 1000000")
	if s.Pos() != s.Oldest() || s.Pos() == 0 {
		t.Errorf("the way back ends at event %d, not %d", s.Pos(), s.Oldest())
	}
	for _, line := range []string{"back", "tickback", "previous"} {
		if _, err := s.Exec(line); !errors.Is(err, errdefs.HistoryTrimmed) {
			t.Errorf("%s at the oldest position: %v", line, err)
		}
	}
	give(t, s, "put c 3", "run 1s", "undo", "reset")
	if s.Pos() != 0 || s.Oldest() != 0 {
		t.Errorf("reset leads to event %d", s.Pos())
	}
}

// TestWindowSaved checks that a trimmed run loads to the same hash from a file and from a share code.
func TestWindowSaved(t *testing.T) {
	s := begin(t, config.Config{Seed: 3, Nodes: 3}, Options{Window: 2000})
	give(t, s, "put a 1", "run 20s", "put b 2", "run 40s", "put c 3", "run 1s", "fork", "crash n1", "run 3s", "mark late")
	var file bytes.Buffer
	if err := s.Save(&file); err != nil {
		t.Fatal(err)
	}
	c, err := s.Clone()
	if err != nil {
		t.Fatal(err)
	}
	closing(t, c)
	give(t, c, "run 30s", "back 5", "run 1s")
	give(t, s, "run 30s", "back 5", "run 1s")
	if now(c) != now(s) {
		t.Error("a clone went another way")
	}
	code, err := c.ShareCode()
	if err != nil {
		t.Fatal(err)
	}
	l, err := Load("saved", &file, Options{Dir: t.TempDir(), Window: 2000})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, l)
	shared, err := OpenShareCode(code, Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, shared)
	give(t, l, "run 30s", "back 5", "run 1s")
	if now(l) != now(s) || now(shared) != now(s) || l.Oldest() == 0 || shared.Oldest() != 0 {
		t.Errorf("saved %x and shared %x, want %x", now(l), now(shared), now(s))
	}
	if e := l.Event(l.End()); e == nil || e.Kind == event.UserCommand {
		t.Errorf("the end is %+v", e)
	}
}

// TestWindowOfLargeCommands checks that large rejected requests, which do not count toward the quota, do not exhaust
// memory.
func TestWindowOfLargeCommands(t *testing.T) {
	s := begin(t, config.Localhost(1, 1), Options{})
	give(t, s, "run 3s")
	put := &api.Put{PutOp: mvcc.PutOp{Key: []byte("x"), Value: make([]byte, 3<<20)}}
	large := control.Command{
		Kind: opcode.ClientPut, ClientAction: &control.ClientAction{Body: put}, Text: strings.Repeat("x", 3<<20),
	}
	for range 100 {
		if err := s.Do(large); err != nil {
			t.Fatal(err)
		}
		give(t, s, "run 1ms")
	}
	if kept := int64(len(s.CommandEvents())) * s.commandCost(&large); kept < budget.History/3 || kept > budget.History {
		t.Errorf("%d bytes of commands are retained", kept)
	}
	end := now(s)
	if err := errors.Join(s.Seek(s.Oldest()), s.Seek(s.End())); err != nil || now(s) != end {
		t.Errorf("the way through the retained history: %v", err)
	}
}
