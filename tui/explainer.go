package tui

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/tui/screen"
	"etcdscope/tui/view"
)

// explainer chooses the subject of the "why?" key and opens the explanation.
type explainer struct {
	noHooks
	*runs
	display   *display
	clock     *playClock
	composer  *composer
	exec      *executor
	responses *responses
	keys      *keyMap

	advice triedAdvice

	forwardKey func(key string) // processes a key that closed an explanation
}

func (x *explainer) decorate(in *screen.Input) {
	in.Advise = x.advise
	if e := x.explanation(); e != nil && !e.right {
		e.decorate(in)
	}
}

// why opens an explanation. Its subject is the first of these that exists: a stalled request from an external client,
// the selected object, or the situation that the banner describes.
func (x *explainer) why() {
	x.clock.endPlayback()
	if x.explainsRight() {
		in := x.composer.rightInput()
		x.display.right.Update(in)
		x.open(&explanation{right: true}, in.Instant, in.Situation)
		return
	}
	if stall := x.listeners.Stalled(); stall != nil {
		if e := x.openAt(stall.Event); e != nil {
			e.explain(e.instant, stall.Situation(&e.instant))
			e.stall, e.why.Cause = stall, stall.Event
			e.inquire()
			return
		}
	}
	in := x.composer.input()
	x.display.main.Update(in)
	instant, subject := in.Instant, in.Situation
	if id := x.pastEvent(&instant, &subject); id != 0 {
		if e := x.openAt(id); e != nil {
			e.inquire()
			return
		}
	}
	e, selected := &explanation{}, x.display.selection
	switch flight := x.display.message(); {
	case flight != nil:
		subject, e.checklist = explain.MessageSituation(instant.View, flight.Message), voteChecklist(instant.View, flight)
	case selected.Kind == view.Request && x.display.selectedRequest() != nil:
		subject = explain.RequestSituation(&instant, x.display.selectedRequest())
	case selected.Kind == view.Entry:
		e.checklist = commitChecklist(instant.View, selected.Member, selected.Index)
	case selected.Member != raft.None && subject.Event == 0 && (!x.opt.Buttons || subject.Kind == explain.Leading):
		// Prefer explaining a recent event to explaining the selected member. On the web page, users select a member
		// only to apply a button to it, so there any situation other than a stable leader is also preferred.
		subject = explain.MemberSituation(instant.View, selected.Member)
	}
	x.open(e, instant, subject)
}

// pastEvent returns the ID of the past event to explain, or 0 to explain the current state.
func (x *explainer) pastEvent(now *explain.Instant, banner *explain.Situation) uint64 {
	switch s := x.display.selection; {
	case s.Kind == view.Event, s.Kind == view.Message && x.display.message() == nil:
		return s.Event
	case s.Kind == view.Request:
		if op := x.display.selectedRequest(); op != nil && op.State != api.OpPending {
			return explain.DecidingEvent(now, op)
		}
	}
	if op := x.responses.buttonRequest(); op != nil {
		if id := explain.DecidingEvent(now, op); x.isLatestChange(id, banner) {
			return id
		}
	}
	return 0
}

// isLatestChange reports whether the event with the given ID can be taken as the cause of the current situation: the
// banner describes a stable leader or a partition, and the user has issued no command since that event.
func (x *explainer) isLatestChange(id uint64, banner *explain.Situation) bool {
	if banner.Kind != explain.Partitioned && banner.Kind != explain.Leading {
		return false
	}
	for at := x.session.Pos(); at > id; at-- {
		if e := x.session.Event(at); e == nil || e.Kind == event.UserCommand {
			return false
		}
	}
	return true
}

func (x *explainer) open(e *explanation, at explain.Instant, subject explain.Situation) {
	e.explainer = x
	e.explain(at, subject)
	x.dialogs.Open(e)
	e.inquire()
}

// openAt opens and returns an explanation of the past event with the given ID. It returns nil on failure.
func (x *explainer) openAt(id uint64) *explanation {
	e := &explanation{explainer: x, why: explain.Explanation{Cause: id}}
	if x.notices.report(e.followCause()); !e.rewound {
		return nil
	}
	x.dialogs.Open(e)
	return e
}

// defaultEvent returns the ID of the selected event or, if there is none, of the last notable event of the selected
// message or member.
func (x *explainer) defaultEvent() uint64 {
	s, selected := x.focused(), x.display.selection
	if selected.Event != 0 {
		return selected.Event
	}
	now := explain.Instant{View: s.View(), Pos: s.Pos(), Event: s.Event}
	return explain.EventToExplain(&now, selected.Message, selected.Member)
}

// showCauses shows the sequence view with an event selected and its causal chain highlighted.
func (x *explainer) showCauses(id uint64) {
	causes := causalChain(x.focused(), id)
	if causes == nil {
		x.notices.warn(x.look.t("notice.no-event"))
		return
	}
	x.display.jump(cue.Sequence, view.Selection{Kind: view.Event, Event: id})
	x.display.causes = causes
}

// causalChain returns the IDs of an event and its causes in ascending order, or nil if there is no such event.
func causalChain(s *session.Session, id uint64) []uint64 {
	const maxCauses = 64
	if s.Event(id) == nil {
		return nil
	}
	ids := []uint64{id}
	for _, e := range s.CausalChain(id, maxCauses) {
		ids = append(ids, e.ID)
	}
	slices.Reverse(ids)
	return ids
}

// violations returns the first violation of each invariant. In a twin run, it uses the run being explained.
func (x *explainer) violations() []session.Violation {
	return firstViolations(x.explainedRun())
}

// firstViolations returns the first violation of each invariant.
func firstViolations(s *session.Session) (first []session.Violation) {
	for _, v := range s.Violations() {
		if !slices.ContainsFunc(first, func(o session.Violation) bool { return o.Name == v.Name }) {
			first = append(first, v)
		}
	}
	return first
}

// featuredIndex returns the position, in the slice all, of the violation that the banner reports, or 0.
func (x *explainer) featuredIndex(all []session.Violation) int {
	name := x.mode.featured(all).Name
	return max(0, slices.IndexFunc(all, func(v session.Violation) bool { return v.Name == name }))
}

func (x *explainer) explainFeatured() { x.explainViolation(x.featuredIndex(x.violations())) }

// explainViolation opens an explanation of the i-th violation. The index wraps around.
func (x *explainer) explainViolation(i int) {
	all := x.violations()
	i %= len(all)
	instant, right := x.composer.input().Instant, x.explainsRight()
	if right {
		instant = x.composer.rightInput().Instant
	}
	instant.Violation = all[i]
	subject := explain.Situation{Kind: explain.InvariantViolated, Violation: all[i], Event: all[i].Event}
	x.open(&explanation{violation: i + 1, rewound: true, right: right}, instant, subject)
}

func (x *explainer) noViolation() string {
	if len(x.explainedRun().Violations()) == 0 {
		return x.look.t("screen.no-violation")
	}
	return ""
}
