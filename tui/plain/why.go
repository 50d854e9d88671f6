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
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/requesttext"
	"etcdscope/raft"
)

// why explains what was said last; asked again, the cause of that. It can also be asked about a member, about an event,
// and about what does not happen.
func (t *talk) why(which string) {
	number, isEvent := strings.CutPrefix(which, "@")
	switch {
	case which == "not":
		t.whyNot()
	case strings.HasPrefix(which, "not "):
		if m := t.which(strings.TrimSpace(which[len("not "):])); m != nil {
			t.whyNoLeader(m)
		}
	case isEvent:
		t.whyEvent(number)
	case which != "":
		if m := t.which(which); m != nil {
			t.whyMember(m.ID)
		}
	case t.topic == topic{}:
		t.say("plain.no-cause")
	default:
		if t.topic.aside {
			t.print(t.moment(&t.topic.moment))
		}
		sc := t.scene()
		if now := t.reader.Steady(sc); now.Kind == t.topic.moment.Kind { // it is still so
			t.reason(sc, &now)
			return
		}
		t.lookBack(t.topic)
	}
}

// whyMember explains what a member does. Where that has no cause, the next "why?" is again about what was said before.
func (t *talk) whyMember(id raft.ID) {
	sc, before := t.scene(), t.topic
	subject := explain.OfMember(sc.View, id)
	t.sentence(t.moment(&subject))
	t.reason(sc, &subject)
	if t.topic == (topic{}) {
		t.topic, t.topic.aside = before, before.moment.Kind != explain.Nothing
	}
}

// whyNoLeader says what a member lacks to be elected.
func (t *talk) whyNoLeader(m *state.MemberView) {
	ground := explain.ConnectivityOf(t.s.View())
	for _, c := range ground.Electabilities() {
		if c.Who == m.ID && !m.IsLeader() {
			p := c.Evidence()
			t.print(t.names().EvidenceAloud(t.lang(), &p))
			return
		}
	}
	subject := explain.OfMember(t.s.View(), m.ID)
	t.sentence(t.moment(&subject))
}

// whyEvent explains an event; where events are told one by one, it tells those that led to it, with their rules.
func (t *talk) whyEvent(number string) {
	id, err := strconv.ParseUint(number, 10, 64)
	e := t.s.Event(id)
	switch {
	case err != nil || e == nil && (id == 0 || id >= t.s.Oldest()):
		t.fail("plain.no-such-event", "number", number)
	case t.detail == event.LevelSummary || e == nil: // the way back says what is forgotten
		t.lookBack(topic{at: id})
	default:
		t.because(e, "")
		for _, cause := range t.s.CausalChain(id, longestChain) {
			t.because(cause, t.pick("plain.because"))
		}
	}
}

// longestChain is how many causes of an event are told.
const longestChain = 12

func (t *talk) because(e *event.Event, lead string) {
	rule, source := e.Reason()
	t.say("plain.rule", "lead", lead, "what", t.event(e), "rule", i18n.Rule(t.lang(), rule), "source", source)
}

// lookBack explains a moment where it happened. Of an event it first says what that brought. Of members that were taken
// away together and of which some run again, it says which are still away now.
func (t *talk) lookBack(about topic) {
	if away := t.stillAway(about); away != nil {
		sc := t.scene()
		for _, id := range away {
			m := explain.OfMember(sc.View, id)
			m.Event = about.at
			t.sentence(t.moment(&m))
			t.reason(sc, &m)
		}
		return
	}
	t.complain(t.s.WithReplay(about.at, func() error {
		sc := t.scene()
		sc.Change = about.blamed
		if about.moment == (explain.Situation{}) {
			about.moment = explain.AfterEvent(sc)
			t.sentence(t.moment(&about.moment))
		}
		t.reason(sc, &about.moment)
		return nil
	}))
}

// stillAway returns the members that a command killed or froze and that do not run, if others that it met run again.
func (t *talk) stillAway(about topic) (away []raft.ID) {
	var changes []fault.Change
	if e := t.s.Event(about.at); about.blamed != nil {
		changes = []fault.Change{*about.blamed}
	} else if e != nil {
		changes = e.Changes
	}
	var met []raft.ID
	for _, x := range changes {
		switch x.Kind {
		case fault.Killed, fault.PowerLost, fault.Paused:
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

// reason says why a moment is as it is, and what shows it. The next "why?" is about the cause.
func (t *talk) reason(sc *explain.Instant, m *explain.Situation) {
	a := explain.Why(sc, m)
	words, _ := t.names().Explain(t.lang(), &a)
	t.sentence(words.Because)
	for i := range a.Evidence {
		t.sentence(t.names().EvidenceAloud(t.lang(), &a.Evidence[i]))
	}
	t.topic = topic{at: a.Cause, blamed: a.Blamed}
}

// whyNot says what the newest write that waits still lacks, or an election, or a lock.
func (t *talk) whyNot() {
	sc := t.scene()
	for _, o := range slices.Backward(sc.View.Ops) {
		if v := explain.ValueOf(o); o.State == api.OpPending && o.Parent == 0 && !v.IsZero() {
			t.reason(sc, &explain.Situation{
				Kind: explain.Replicating, Who: o.Via, Client: o.Client(), Value: v, Index: o.Index, Term: o.Term,
			})
			return
		}
	}
	if m := t.reader.Steady(sc); !t.reader.Connectivity().CanCommit {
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
	case o != nil && o.State == api.OpUnknown: // its client has given up, but what became of it?
		w := trace.Follow(recorded(t.s), o)
		for _, line := range []string{requesttext.Bottleneck(t.lang(), w), requesttext.Outcome(t.lang(), w)} {
			if line != "" {
				t.sentence(line)
			}
		}
	case o != nil && o.State != api.OpDone: // it was refused
		about := topic{at: o.ReturnEvent}
		if t.topic.at == o.ReturnEvent { // that was just said
			about = t.topic
		}
		t.lookBack(about)
	default:
		t.say("plain.nobody-waits")
	}
}
