package plain

import (
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// narrator remembers what was said of a run, so that everything is said once, when it becomes true.
type narrator struct {
	reader  explain.Reader
	said    map[toldWrite]bool
	stood   string            // how things stood when that was said last
	unheard explain.Situation // the silent leader that was told last
	split   bool              // no candidate could win then
	spoke   bool              // since the last line was typed
	ends    bool              // what was said since then can end the word next; a request for votes cannot
	warned  bool              // of a broken promise, since then
	sent    bool              // it was said what to type now
	broken  map[string]bool   // promises that are known to be broken
	lost    explain.Situation // the lost write that was told last
	topic   topic
	last    *event.Event // up to here everything was said
}

// toldWrite is a write whose outcome was said. Several members may see the same of it, each in an event of its own.
type toldWrite struct {
	kind  explain.Kind
	value explain.Value
	term  raft.Term
	index raft.Index
}

// topic is what "why" is about: a moment, where it can be explained.
type topic struct {
	moment explain.Situation
	at     uint64        // the event behind which it is so
	blamed *fault.Change // what of that event is meant; nil: all of it
	aside  bool          // something else was asked since: say the moment again
}

// elsewhere forgets what was said: the user went back, or to another run.
func (t *talk) elsewhere() {
	t.narrator = narrator{said: map[toldWrite]bool{}, broken: map[string]bool{}, last: t.s.Event(t.s.Pos())}
	for _, v := range t.s.Violations() {
		t.broken[v.Name] = true
	}
}

// scene is the present as package explain reads it.
func (t *talk) scene() *explain.Instant {
	v := t.s.View()
	return &explain.Instant{View: v, Now: v.At, Pos: t.s.Pos(), Event: t.s.Event, Paused: true}
}

// narrate tells what has happened behind an event.
func (t *talk) narrate(before uint64) {
	t.relive(before, t.happened)
	t.last = t.s.Event(t.s.Pos())
}

// relive lives once more through what has happened behind an event, and stops where it matters.
func (t *talk) relive(before uint64, look func(*event.Event)) {
	pos, before := t.s.Pos(), max(before, t.s.Oldest())
	t.complain(t.s.WithReplay(before, func() error {
		for id := before + 1; id <= pos; id++ {
			if e := t.s.Event(id); e.Level >= event.LevelSummary || e.Milestone {
				if _, err := t.s.RunToEvent(id, e.At, 0); err != nil {
					return err
				}
				look(e)
			}
		}
		return nil
	}))
}

// happened says what an event has brought, and how things stand since.
func (t *talk) happened(e *event.Event) {
	sc := t.scene()
	if m := t.reader.Read(sc); m.Event == e.ID && m.Kind.Announcement() == explain.AnnounceOnEvent {
		t.once(&m)
		if m.Kind == explain.Partitioned {
			t.sides()
		}
	}
	t.answers() // now, or what happens later would be heard before them
	if e.Lock != nil && e.Lock.Election {
		t.spoke, t.ends = true, true
		t.sentence(i18n.Aloud(t.names().LockTransition(t.lang(), e.Lock)))
	}
	t.warn(sc)
	if quiet, ok := t.reader.Connectivity().SilentLeader(); ok && quiet != t.unheard {
		t.unheard = quiet
		t.utter(t.moment(&quiet), &quiet)
	}
	switch m := t.reader.Steady(sc); {
	case m.Kind == explain.SilentLeader: // it was said
	case m.Kind.Announcement() == explain.AnnounceOnChange:
		t.stands(&m)
	case m.Kind == explain.Leading: // the election was told before
		t.stood = t.moment(&m)
	}
}

// once says a moment, and of a write only once what becomes of it.
func (t *talk) once(m *explain.Situation) {
	if m.Index > 0 {
		e := toldWrite{m.Kind, m.Value, m.Term, m.Index}
		if t.said[e] {
			return
		}
		t.said[e] = true
	}
	t.utter(t.moment(m), m)
}

// stands says how things stand, if they stood otherwise when that was said last.
func (t *talk) stands(m *explain.Situation) {
	text, again := t.moment(m), t.split && m.Kind == explain.NoLeader // that they try again was said
	if text != t.stood && !again {
		t.utter(text, m)
	}
	t.stood, t.split = text, m.Kind == explain.SplitVote
}

// moment is the sentence about a moment.
func (t *talk) moment(m *explain.Situation) string {
	return i18n.Aloud(t.names().Situation(t.lang(), m).Text)
}

// names are what the clients of the lesson are called.
func (t *talk) names() i18n.Names {
	if t.lesson == nil {
		return nil
	}
	return t.lesson.Lesson().Clients
}

// utter says what a moment is about; the next "why?" is about that.
func (t *talk) utter(text string, m *explain.Situation) {
	t.sentence(i18n.Aloud(text))
	t.spoke, t.ends = true, t.ends || m.Kind != explain.Campaign
	if !t.warned || m.Kind == explain.LostWrite || m.Kind == explain.InvariantViolated { // a broken promise is what matters
		t.topic = topic{moment: *m, at: t.s.Pos()}
	}
}

// sides says which members are on which side of a cut network, and which side can go on.
func (t *talk) sides() {
	cut := explain.Why(t.scene(), &explain.Situation{Kind: explain.Partitioned})
	for i := range cut.Evidence {
		if p := &cut.Evidence[i]; p.Statement == explain.Reached {
			t.sentence(t.names().EvidenceAloud(t.lang(), p))
		}
	}
}

// warn tells at once that a promise is broken: in each turn one that was whole before, as the others follow from it. A
// write that is lost says more than any of them.
func (t *talk) warn(sc *explain.Instant) {
	all := t.s.Violations()
	if len(all) == 0 {
		return
	}
	loud := *sc
	loud.Violation = all[0]
	m := t.reader.Read(&loud)
	newly := m.Value != t.lost.Value || m.Who == raft.None && t.lost.Who != raft.None // now the others lose it too
	if m.Kind == explain.LostWrite && newly {
		t.lost = m
		t.breach(&m)
	}
	for i := range all {
		if v := &all[i]; !t.broken[v.Name] {
			t.broken[v.Name] = true
			if !t.warned {
				t.breach(&explain.Situation{Kind: explain.InvariantViolated, Violation: *v, Event: v.Event})
			}
		}
	}
}

// breach tells of one broken promise.
func (t *talk) breach(m *explain.Situation) {
	t.warned = true
	t.utter(t.pick("plain.promise-broken")+t.moment(m), m)
}

// protocol tells every event behind one, with its number and time, so that the user can go there.
func (t *talk) protocol(before uint64) {
	for id := max(before, t.s.Oldest()) + 1; id <= t.s.Pos(); id++ {
		if e := t.s.Event(id); e.Level >= t.detail {
			t.sentence(t.event(e))
		}
	}
	t.warn(t.scene())
}

// event is one event with its number and time.
func (t *talk) event(e *event.Event) string {
	return t.pick("plain.event", "event", e.ID, "at", e.At, "what", i18n.Event(t.lang(), e))
}
