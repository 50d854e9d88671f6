package plain

import (
	"etcdscope/cluster/event"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// narrator records what has been narrated, so that each situation is reported only once.
type narrator struct {
	reader       explain.Reader
	said         map[writeOutcome]bool
	lastState    string            // latest printed description of the steady state
	silentLeader explain.Situation // latest reported silent leader
	split        bool              // whether the latest steady state was a split vote
	spoke        bool              // whether anything was narrated for the current command
	ends         bool              // whether "next" should stop here; false if only a campaign was narrated
	warned       bool              // whether a violation was reported for the current command
	sent         bool              // whether the user has already been told what to type next
	violated     map[string]bool   // names of the invariants known to be violated
	lost         explain.Situation // latest reported lost write
	topic        topic
	finding      string       // latest printed cause, which the next steps of the same explanation do not repeat
	remedy       string       // latest remedy printed as advice
	last         *event.Event // latest narrated event
}

// writeOutcome identifies a narrated outcome of a write. Several members may report the same outcome in separate
// events.
type writeOutcome struct {
	kind  explain.Kind
	value explain.Value
	term  raft.Term
	index raft.Index
}

// topic is the situation that "why" explains next.
type topic struct {
	situation explain.Situation
	at        uint64 // event after which the situation holds
	aside     bool   // whether to restate the situation, because another question intervened
}

// resetNarration forgets what was narrated. It is called after the user seeks back or switches runs.
func (t *repl) resetNarration() {
	t.narrator = narrator{said: map[writeOutcome]bool{}, violated: map[string]bool{}, last: t.s.Event(t.s.Pos())}
	for _, v := range t.s.Violations() {
		t.violated[v.Name] = true
	}
}

// instant returns the current state for package explain.
func (t *repl) instant() *explain.Instant {
	v := t.s.View()
	return &explain.Instant{View: v, Now: v.At, Pos: t.s.Pos(), Event: t.s.Event, Paused: true}
}

// narrate narrates the events after the event before.
func (t *repl) narrate(before uint64) {
	t.replayEvents(before, t.narrateEvent)
	t.last = t.s.Event(t.s.Pos())
}

// replayEvents replays the events after the event before, and calls visit at each key event. If the cluster is too
// large to be replayed on the side, it visits only the last event.
func (t *repl) replayEvents(before uint64, visit func(*event.Event)) {
	pos, before := t.s.Pos(), max(before, t.s.Oldest())
	if t.s.Large() {
		if e := t.s.Event(pos); e != nil && pos > before {
			visit(e)
		}
		return
	}
	t.printError(t.s.WithReplay(before, func() error {
		for id := before + 1; id <= pos; id++ {
			if e := t.s.Event(id); e.Level >= event.LevelSummary || e.Milestone {
				if _, err := t.s.RunToEvent(id, e.At, 0); err != nil {
					return err
				}
				visit(e)
			}
		}
		return nil
	}))
}

// narrateEvent narrates the effect of e and the resulting state.
func (t *repl) narrateEvent(e *event.Event) {
	if e.Generated() { // only chaos issues commands that are key events
		t.spoke = true
		t.say("plain.chaos-does", "command", e.CommandLine())
	}
	sc := t.instant()
	if m := t.reader.Read(sc); m.Event == e.ID && m.Kind.Announcement() == explain.AnnounceOnEvent {
		t.once(&m)
		if m.Kind == explain.Partitioned {
			t.sides()
		}
	}
	t.printResponses() // print them now, so that they precede later events
	if e.Lock != nil && e.Lock.Election {
		t.spoke, t.ends = true, true
		t.sentence(i18n.ForScreenReader(t.names().LockTransition(t.lang(), e.Lock)))
	}
	t.warn(sc)
	if quiet, ok := t.reader.Connectivity().SilentLeader(); ok && quiet != t.silentLeader {
		t.silentLeader = quiet
		t.announce(t.situationText(&quiet), &quiet)
	}
	switch m := t.reader.SteadyState(sc); {
	case m.Kind == explain.SilentLeader: // already reported above
	case m.Kind.Announcement() == explain.AnnounceOnChange:
		t.reportState(&m)
	case m.Kind == explain.Leading: // the election has been reported
		t.lastState = t.situationText(&m)
	}
}

// maxSaid is the number of narrated outcomes that are remembered.
const maxSaid = 4096

// once narrates m. Each outcome of a write is narrated only once.
func (t *repl) once(m *explain.Situation) {
	if m.Index > 0 {
		e := writeOutcome{m.Kind, m.Value, m.Term, m.Index}
		if t.said[e] {
			return
		}
		if len(t.said) == maxSaid {
			clear(t.said)
		}
		t.said[e] = true
	}
	t.announce(t.situationText(m), m)
}

// reportState prints the steady state m if it differs from the one printed last.
func (t *repl) reportState(m *explain.Situation) {
	text, again := t.situationText(m), t.split && m.Kind == explain.NoLeader // the retry was already announced
	if text != t.lastState && !again {
		t.announce(text, m)
	}
	t.lastState, t.split = text, m.Kind == explain.SplitVote
}

// situationText returns the sentence that describes m.
func (t *repl) situationText(m *explain.Situation) string {
	return i18n.ForScreenReader(t.names().Situation(t.lang(), m).Text)
}

// names returns the lesson's names for its clients, or nil.
func (t *repl) names() i18n.Names {
	if t.lesson == nil {
		return i18n.Names{}.With(t.s.View())
	}
	return t.lesson.Lesson().Clients.With(t.s.View())
}

// announce prints text and makes m the topic of the next "why".
func (t *repl) announce(text string, m *explain.Situation) {
	t.sentence(i18n.ForScreenReader(text))
	t.spoke, t.ends = true, t.ends || m.Kind != explain.Campaign
	if !t.warned || m.Kind == explain.LostWrite || m.Kind == explain.InvariantViolated { // a violation takes precedence
		t.topic, t.finding = topic{situation: *m, at: t.s.Pos()}, ""
	}
}

// sides prints the members on each side of a partition, and which side has a quorum.
func (t *repl) sides() {
	cut := explain.Explain(t.instant(), &explain.Situation{Kind: explain.Partitioned})
	for i := range cut.Evidence {
		if p := &cut.Evidence[i]; p.Statement == explain.Reachable {
			t.sentence(t.names().EvidenceSentence(t.lang(), p))
		}
	}
}

// warn reports new invariant violations. It reports only the first per command, because the others usually follow from
// it. A lost write takes precedence.
func (t *repl) warn(sc *explain.Instant) {
	all := t.s.Violations()
	if len(all) == 0 {
		return
	}
	loud := *sc
	loud.Violation = all[0]
	m := t.reader.Read(&loud)
	// Report a lost write if it is a different write, or if the same write is now lost on all members.
	newly := m.Value != t.lost.Value || m.Member == raft.None && t.lost.Member != raft.None
	if m.Kind == explain.LostWrite && newly {
		t.lost = m
		t.reportViolation(&m)
	}
	for i := range all {
		if v := &all[i]; !t.violated[v.Name] {
			t.violated[v.Name] = true
			if !t.warned {
				t.reportViolation(&explain.Situation{Kind: explain.InvariantViolated, Violation: *v, Event: v.Event})
			}
		}
	}
}

// reportViolation reports one invariant violation.
func (t *repl) reportViolation(m *explain.Situation) {
	t.warned = true
	t.announce(t.text("plain.violation-alert")+t.situationText(m), m)
}

// protocol prints the events after the event before, at the current level of detail, with IDs and times that the user
// can seek to.
func (t *repl) protocol(before uint64) {
	for id := max(before, t.s.Oldest()) + 1; id <= t.s.Pos(); id++ {
		if e := t.s.Event(id); e.Level >= t.detail {
			t.sentence(t.event(e))
		}
	}
	t.warn(t.instant())
}

// event formats e with its ID and time.
func (t *repl) event(e *event.Event) string {
	return t.text("plain.event", "event", e.ID, "at", e.At, "what", i18n.Event(t.lang(), e))
}
