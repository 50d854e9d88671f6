package plain

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/explain/whatif"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/requesttext"
	"etcdscope/lessons/i18n/whytext"
	"etcdscope/raft"
)

// why explains the latest narration and, when repeated, its cause. The argument can instead name a member, an event
// (@ID), or "not" to ask why something has not happened.
func (t *repl) why(which string) {
	number, isEvent := strings.CutPrefix(which, "@")
	if which != "" {
		t.finding = ""
	}
	switch {
	case which == "not":
		t.whyNot()
	case strings.HasPrefix(which, "not "):
		if m := t.findMember(strings.TrimSpace(which[len("not "):])); m != nil {
			t.whyNoLeader(m)
		}
	case isEvent:
		t.whyEvent(number)
	case which != "":
		if m := t.findMember(which); m != nil {
			t.whyMember(m.ID)
		}
	case t.topic == topic{}:
		t.say("plain.no-cause")
	default:
		if t.topic.aside {
			t.print(t.situationText(&t.topic.situation))
		}
		sc := t.instant()
		if now := t.reader.SteadyState(sc); stillHolds(&t.topic.situation, &now) {
			t.reason(sc, &now)
			return
		}
		if !t.explainWrite(sc) {
			t.explainPast(t.topic)
		}
	}
}

// explainWrite explains the write that the topic is about as it stands now, and reports whether it did. The replicas
// that an unacknowledged write had when it was narrated say nothing about its fate.
func (t *repl) explainWrite(sc *explain.Instant) bool {
	m := t.topic.situation
	o, e := explain.RequestOf(sc.View, &m), t.s.Event(t.topic.at)
	if o == nil || e == nil {
		return false
	}
	switch m.Kind {
	case explain.WriteRequested, explain.Replicating, explain.CommitBlocked:
		if o.State != api.OpPending || e.At == t.s.Now() {
			return false
		}
		if now := explain.RequestSituation(sc, o); now.Kind != explain.RequestWaiting {
			m = now
		}
		t.reason(sc, &m)
	case explain.WriteTimedOut:
		if w := trace.WritePathOf(recorded(t.s), o); w.Committed || w.Replaced {
			t.sentence(requesttext.Outcome(t.lang(), w))
			t.topic = topic{at: t.inquire(sc, new(explain.Explain(sc, &m)))}
		} else {
			t.reason(sc, &m)
		}
	default:
		return false
	}
	return true
}

// stillHolds reports whether the current situation, now, continues the narrated situation m, for the same request.
func stillHolds(m, now *explain.Situation) bool {
	return now.Kind == m.Kind && now.Op == m.Op && now.Value == m.Value
}

// whyMember explains the state of member id. If the state has no cause to follow up, the next "why" returns to the
// previous topic.
func (t *repl) whyMember(id raft.ID) {
	sc, before := t.instant(), t.topic
	subject := explain.MemberSituation(sc.View, id)
	t.sentence(t.situationText(&subject))
	t.reason(sc, &subject)
	if t.topic == (topic{}) {
		t.topic, t.topic.aside = before, before.situation.Kind != explain.Nothing
	}
}

// whyNoLeader explains what prevents m from being elected.
func (t *repl) whyNoLeader(m *state.MemberView) {
	ground := explain.ConnectivityOf(t.s.View())
	for _, c := range ground.Electabilities() {
		if c.Member == m.ID && !m.IsLeader() {
			p := c.Evidence()
			t.print(t.names().EvidenceSentence(t.lang(), &p))
			return
		}
	}
	subject := explain.MemberSituation(t.s.View(), m.ID)
	t.sentence(t.situationText(&subject))
}

// whyEvent explains an event. At a detailed level it prints the chain of causes with the rule behind each.
func (t *repl) whyEvent(number string) {
	id, err := strconv.ParseUint(number, 10, 64)
	e := t.s.Event(id)
	switch {
	case err != nil || e == nil && (id == 0 || id >= t.s.Oldest()):
		t.fail("plain.no-such-event", "number", number)
	case t.detail == event.LevelSummary || e == nil: // if the event has been discarded, the replay reports it
		t.explainPast(topic{at: id})
	default:
		t.because(e, "")
		for _, cause := range t.s.CausalChain(id, maxChain) {
			t.because(cause, t.text("plain.because"))
		}
	}
}

// maxChain is the maximum number of causes printed for an event.
const maxChain = 12

func (t *repl) because(e *event.Event, lead string) {
	rule, source := e.Reason()
	t.say("plain.rule", "lead", lead, "what", t.event(e), "rule", i18n.Rule(t.lang(), rule), "source", source)
}

// explainPast explains a topic using the cluster state at the time the topic arose. If the topic is only an event, with
// no situation, the event is described first. If the topic is a command that stopped several members, only those that
// are still stopped are explained.
func (t *repl) explainPast(about topic) {
	if away := t.stillStopped(about); away != nil {
		sc := t.instant()
		for _, id := range away {
			m := explain.MemberSituation(sc.View, id)
			m.Event = about.at
			t.sentence(t.situationText(&m))
			t.reason(sc, &m)
		}
		return
	}
	var sc *explain.Instant
	err := t.s.WithReplay(about.at, func() error {
		sc = t.instant()
		return nil
	})
	if t.printError(err); err == nil {
		if about.situation == (explain.Situation{}) {
			about.situation = explain.SituationAfterEvent(sc)
			t.sentence(t.situationText(&about.situation))
		}
		t.reason(sc, &about.situation)
	}
}

// stillStopped returns the members that the topic's command stopped and that are still down or paused. It returns nil
// if none has resumed.
func (t *repl) stillStopped(about topic) (away []raft.ID) {
	var changes []fault.Change
	if e := t.s.Event(about.at); e != nil {
		changes = e.Changes
	}
	var met []raft.ID
	for _, x := range changes {
		switch x.Kind {
		case fault.Killed, fault.Stopped, fault.PowerLost, fault.Paused:
			met = append(met, x.Members...)
		}
	}
	for _, id := range met {
		if m := t.s.View().Member(uint64(id)); m != nil && (!m.Up || m.Paused) {
			away = append(away, id)
		}
	}
	if len(away) == len(met) {
		return nil
	}
	return away
}

// reason prints the explanation of m with its evidence, and makes the cause the next topic.
func (t *repl) reason(sc *explain.Instant, m *explain.Situation) {
	a := explain.Explain(sc, m)
	words, _ := t.names().Explain(t.lang(), &a)
	t.sentence(words.Reason)
	for i := range a.Evidence {
		t.sentence(t.names().EvidenceSentence(t.lang(), &a.Evidence[i]))
	}
	t.topic = topic{at: t.inquire(sc, &a)}
}

// straightQuotes replaces the quotation marks of a finding, which a dumb terminal cannot show.
var straightQuotes = strings.NewReplacer("“", `"`, "”", `"`)

// inquire prints the cause of a's situation that replays show, and a remedy. It returns the event to explain next.
func (t *repl) inquire(sc *explain.Instant, a *explain.Explanation) uint64 {
	q, err := whatif.NewInquiry(t.s, sc, &a.Situation)
	if t.printError(err); q == nil {
		return a.Cause
	}
	t.printError(q.Finish())
	f := q.Finding()
	if text := whytext.Finding(t.lang(), f); text != "" && text != t.finding {
		t.finding = text
		t.print(straightQuotes.Replace(text))
		if line := f.TwinCommand(); line != "" && t.lesson == nil {
			t.say("finding.type-twin", "command", line)
		}
		if remedy := whytext.Remedy(t.lang(), q.Remedy()); remedy != "" && t.lesson == nil {
			t.print(remedy)
		}
	}
	return f.Next(a)
}

// whyNot explains what the latest pending write, an election or a lock is waiting for.
func (t *repl) whyNot() {
	sc := t.instant()
	for _, o := range slices.Backward(sc.View.Ops) {
		if v := explain.ValueOf(o); o.State == api.OpPending && o.Parent == 0 && !v.IsZero() {
			t.reason(sc, &explain.Situation{
				Kind: explain.Replicating, Member: o.Via, Op: o.ID, Client: o.Client(), Value: v, Index: o.Index, Term: o.Term,
			})
			return
		}
	}
	if m := t.reader.SteadyState(sc); !t.reader.Connectivity().CanCommit {
		t.reason(sc, &m)
		return
	}
	waits := false
	for _, o := range sc.View.Contenders() {
		if o.Contender.Active() && !o.HoldsLock() {
			waits = true
			t.reason(sc, &explain.Situation{
				Kind: explain.LockAcquired, Client: o.Client(), Value: explain.Value{Key: o.LockName()},
			})
		}
	}
	switch o := sc.View.FindWrite(""); {
	case waits:
	case o != nil && o.State == api.OpUnknown: // the client gave up, so report the actual outcome
		w := trace.WritePathOf(recorded(t.s), o)
		for _, line := range []string{requesttext.Bottleneck(t.lang(), w), requesttext.Outcome(t.lang(), w)} {
			if line != "" {
				t.sentence(line)
			}
		}
	case o != nil && o.State != api.OpDone: // the write was rejected
		about := topic{at: o.ReturnEvent}
		if t.topic.at == o.ReturnEvent { // already the current topic
			about = t.topic
		}
		t.explainPast(about)
	default:
		t.say("plain.nobody-waits")
	}
}
