package tui

import (
	"bytes"
	"errors"
	"testing"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/session"
)

// TestClip checks that a clip starts before the leader crashes and holds everything that was seen, in the same view.
func TestClip(t *testing.T) {
	s := sandbox(t, 120, 40)
	s.write("run until count(elected) > 0").write("run 90ms").write("crash leader").write("run 300ms")
	s.m.opt.Record = func(Clip) (string, error) { return "", nil }
	s.write("show member").press("3", "R")
	got := s.m.effects.clip
	s.m.history.recorded("etcdscope-1.gif", nil)
	if got.View != cue.Member || got.Member != 3 {
		t.Errorf("the clip shows n%d in the view %s", got.Member, got.View)
	}
	s.want("etcdscope-1.gif shows what you just saw")

	seen, err := session.Load("souvenir", bytes.NewReader(got.SessionData), session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := seen.Close(); err != nil {
			t.Error(err)
		}
	}()
	if seen.StateHash() != s.m.session.StateHash() {
		t.Error("the clip ends elsewhere")
	}
	if err := seen.Seek(got.From); err != nil {
		t.Fatal(err)
	}
	if seen.View().Leader() == nil {
		t.Error("there is no leader when it begins")
	}
	fell := uint64(0)
	for id := got.From; id < s.m.session.Pos() && fell == 0; id++ {
		if e := s.m.session.Event(id); e.Kind == event.UserCommand && e.Command().Kind == opcode.Crash {
			fell = id
		}
	}
	if fell == 0 {
		t.Error("nobody sees the leader fall")
	}

	s.m.history.recorded("", errors.New("no space left on device"))
	s.want("no space left on device")
}
