package tui

import (
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// asked opens a cluster with a leader after the given commands.
func asked(t *testing.T, lang i18n.Lang, w, h int, lines ...string) *user {
	t.Helper()
	o := Options{Config: config.Config{Seed: 7}, Lang: lang, Sessions: session.Options{Dir: t.TempDir()}}
	s, err := session.New(o.Config, o.Sessions)
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range append([]string{"run until has_quorum() and count(elected) > 0", "run 200ms"}, lines...) {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(err)
		}
	}
	o.Session = s
	out := open(t, o, w, h)
	out.text()
	return out
}

var (
	wrongSide = []string{"partition n1,n2 / n3,n4,n5", "put a 1 --via n2", "run 60ms"}
	overlap   = []string{
		"put x old", "run 200ms", "delay n2->n3 60ms", "get x --via n3 --tag r", "run 25ms", "put x new --by c2 --tag w",
		"run until resp(w).ok", "run until resp(r).ok",
	}
	oldLog = []string{"crash n1", "put a 1", "run 100ms", "restart n1", "crash n2", "run 150ms"}
)

// TestExplanations asks why a write is not committed, why a read may return an old value, and why there is no leader.
func TestExplanations(t *testing.T) {
	for _, test := range []struct {
		lines []string
		kind  explain.Kind
	}{{wrongSide, explain.CommitBlocked}, {overlap, explain.ConcurrentRead}, {oldLog, explain.NoLeader}} {
		for _, lang := range i18n.Langs() {
			s := asked(t, lang, 80, 24, test.lines...).press("w")
			if e := s.m.explanation(); e.why.Situation.Kind != test.kind || len(e.why.Evidence) == 0 {
				t.Fatalf("%v explains %v:\n%s", test.lines, e.why.Situation.Kind, s.text())
			}
			s.readsExplanation().size(120, 40)
			s.readsExplanation()
		}
	}
}

// readsExplanation fails unless the reason and every line of the evidence are on the screen in full.
func (s *user) readsExplanation() *user {
	s.t.Helper()
	e := s.m.explanation()
	text, lines := e.narrate(s.m.look.lang)
	if !e.rewound {
		s.reads(text.Reason)
	}
	s.text()
	in := s.m.display.focusedPanel().in
	side := frame.New(80, 40)
	in.Side(side, side.Bounds())
	for _, line := range lines {
		if !strings.Contains(squeeze(side.Plain()), squeeze(line.Text)) {
			s.t.Fatalf("the evidence lacks %q:\n%s", line.Text, side.Trimmed())
		}
	}
	return s.want(i18n.Text("screen.why").In(s.m.look.lang))
}

// reads is like want, but ignores spaces and line breaks.
func (s *user) reads(sentences ...string) *user {
	s.t.Helper()
	for _, sentence := range sentences {
		if !strings.Contains(squeeze(s.text()), squeeze(sentence)) {
			s.t.Fatalf("%q is not on the screen:\n%s", sentence, s.text())
		}
	}
	return s
}

func squeeze(s string) string { return strings.Join(strings.Fields(s), "") }

// TestWhyExplainsTheSelection selects an entry, a vote request, a request and an event.
func TestWhyExplainsTheSelection(t *testing.T) {
	s := asked(t, i18n.English, 120, 40, wrongSide...)
	s.m.display.selection = view.Selection{Kind: view.Entry, Member: 2, Index: 2}
	s.press("w").want("Entry 2 is not committed.").readsExplanation().press("esc")
	s.m.display.selection.Index = 1
	s.press("w").want("Entry 1 is committed.").press("esc")

	s.write("run until count(elected) > 1").write("put a 2 --via leader").write("run 300ms")
	s.m.display.selection.Index = 2 // the majority has committed another entry there
	s.press("w").want("Entry 2 is not committed.", "does not have this").press("esc")

	done := s.view().Ops[1]
	s.m.display.selection = requestSelection(done)
	if e := s.press("w").m.explanation(); e.instant.Pos > done.ReturnEvent || e.instant.Pos <= done.CallEvent {
		t.Errorf("the request of events %d to %d is explained at %d", done.CallEvent, done.ReturnEvent, e.instant.Pos)
	}
	s.press("esc").m.display.selection = view.Selection{Kind: view.Event, Event: done.CallEvent}
	if e := s.press("w").m.explanation(); e.instant.Pos != done.CallEvent {
		t.Errorf("event %d is explained at %d", done.CallEvent, e.instant.Pos)
	}

	s = asked(t, i18n.English, 120, 40, "crash leader")
	for !slices.ContainsFunc(s.view().InFlight, func(f transport.InFlight) bool { return f.Type == raft.MsgVote }) {
		s.write("step")
	}
	for s.press("m"); s.m.display.message().Type != raft.MsgVote; {
		s.press("m")
	}
	s.press("w").want("vote for").readsExplanation()
}

// TestWhyGoesBackAndReturns follows the causes to the root and checks that the session has not moved.
func TestWhyGoesBackAndReturns(t *testing.T) {
	s := asked(t, i18n.English, 80, 24, oldLog...)
	pos, at, before := s.m.session.Pos(), s.m.session.Now(), s.text()
	shows := func(want string) {
		t.Helper()
		if s.want("WHY?"); !strings.Contains(words(s.m), want) {
			t.Fatalf("the explanation lacks %q:\n%s", want, words(s.m))
		}
	}
	s.press("w")
	shows("log is behind")
	s.press("w").m.background.finish()
	shows("a command killed")
	s.press("w")
	shows("root cause")
	s.press("esc")
	if s.m.session.Pos() != pos || s.m.session.Now() != at || s.text() != before {
		t.Fatalf("the way back leads elsewhere:\n%s", s.text())
	}
	s.press("1", "w")
	shows("last heartbeat: n2")
}

// TestExplanationKeys checks that an explanation survives a change of view, leads to its causal chain, and closes on
// other keys.
func TestExplanationKeys(t *testing.T) {
	s := asked(t, i18n.English, 80, 24, wrongSide...).press("w")
	if _, ok := s.m.dialogs.Top().(*explanation); !ok {
		t.Fatal("there is no answer")
	}
	s.press("tab").text()
	causes := s.m.display.main.in.Causes
	if s.m.explanation() == nil || len(causes) == 0 || !slices.IsSorted(causes) {
		t.Fatalf("after tab the explanation highlights %v:\n%s", causes, s.text())
	}
	s.press("shift+tab", "W").text()
	in := &s.m.display.main.in
	if s.m.display.main.Current() != cue.Sequence || !slices.Equal(in.Causes, causes) ||
		in.Selection.Event != causes[len(causes)-1] {
		t.Fatalf("W shows %v with %v selected, want %v:\n%s", in.Causes, in.Selection, causes, s.text())
	}
	if s.press("esc"); !s.m.display.onCluster() || s.m.display.causes != nil {
		t.Fatalf("esc does not return from the causal chain:\n%s", s.text())
	}
	s.press("w", "0")
	if s.m.dialogs.Top() != nil || s.view().Links.At(2, 3).Cut {
		t.Fatal("the key 0 did not close the answer and heal the network")
	}
	s.press("w").write("run 10ms")
	if s.m.dialogs.Top() != nil {
		t.Fatal("the answer stayed although the world went on")
	}
}
