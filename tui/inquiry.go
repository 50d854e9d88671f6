package tui

import (
	"slices"

	"etcdscope/cluster/session"
	"etcdscope/lessons/explain/whatif"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/whytext"
)

// inquirySlice is the number of events that an inquiry replays in one step, which takes a few milliseconds.
const inquirySlice = 500

// inquiry is the background task that tests an explanation by replaying the run without its faults.
type inquiry struct {
	*whatif.Inquiry
	owner  *explanation
	run    *session.Session
	begun  bool // whether it has taken a step
	follow bool // whether to go on to the cause as soon as it is known
}

func (q *inquiry) step() bool {
	if e := q.owner; e.explanation() != e || e.right && !e.hasTwin() || e.run() != q.run { // nobody waits for it
		return true
	}
	q.begun = true
	done, err := q.Step(inquirySlice)
	q.owner.notices.report(err)
	return done
}

func (q *inquiry) progress() string {
	return q.owner.look.t("finding.searching", "n", q.Finding().Replays)
}

func (q *inquiry) end(canceled bool) {
	e := q.owner
	if e.notices.report(q.Cancel()); q.follow && !canceled && e.explanation() == e {
		e.goDeeper()
	}
}

// goDeeper moves the explanation to the cause of its subject. If only the replays can name one, it waits for them.
func (e *explanation) goDeeper() {
	switch {
	case e.next() != 0:
		e.notices.report(e.followCause())
		e.inquire()
	case e.searching():
		e.inquiry.follow = true
	}
}

// inquire starts the replays for the current subject. What the state and the events show is on the screen meanwhile.
func (e *explanation) inquire() {
	if e.checklist != nil {
		return
	}
	q, err := whatif.NewInquiry(e.run(), &e.instant, &e.why.Situation)
	if e.notices.report(err); q != nil {
		e.inquiry = &inquiry{Inquiry: q, owner: e, run: e.run()}
		e.background.start(e.inquiry)
	}
}

func (e *explanation) searching() bool { return e.inquiry != nil && e.background.runs(e.inquiry) }

// endInquiry cancels the replays and forgets their results.
func (e *explanation) endInquiry() {
	if e.searching() {
		e.background.cancel()
	}
	e.inquiry = nil
}

// next returns the ID of the event that another press of w would explain, or 0 if there is none.
func (e *explanation) next() uint64 {
	if e.inquiry == nil {
		return e.why.Cause
	}
	return e.inquiry.Finding().Next(&e.why)
}

// twinCommand returns the command that shows the run without the cause as a twin, or "" if that is not possible.
func (e *explanation) twinCommand() string {
	if e.inquiry == nil || e.right || !e.inFreePlay() || e.session.Oldest() > 0 {
		return ""
	}
	return e.inquiry.Finding().TwinCommand()
}

// paragraphs returns the texts above the evidence: the given reason, the cause that replays have shown, and a remedy.
func (e *explanation) paragraphs(l i18n.Lang, reason string) []string {
	texts := []string{reason}
	if e.inquiry != nil {
		texts = append(texts, whytext.Finding(l, e.inquiry.Finding()))
		if e.inFreePlay() && !e.right {
			texts = append(texts, whytext.Remedy(l, e.inquiry.Remedy()))
		}
	}
	return slices.DeleteFunc(texts, func(text string) bool { return text == "" })
}
