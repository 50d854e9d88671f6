package tui

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/whytext"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
	"etcdscope/tui/screentext"
	"etcdscope/tui/serving"
)

// explanation is the dialog opened by the "why?" key. Like other dialogs it pauses the simulation, but it has no box of
// its own: the reason is drawn in the banner and the evidence in the side column. Pressing the key again explains the
// cause of the current subject, and the view then shows the cluster at the time of that cause.
type explanation struct {
	dialog.NoClick
	*explainer
	instant explain.Instant // the point in time that is explained
	why     explain.Explanation
	inquiry *inquiry // the replays that test the explanation, or nil if its subject is not a symptom
	causes  []uint64 // causal chain of the explained event, in ascending order

	rewound   bool           // whether the subject is not the banner's situation, so the text must introduce it
	right     bool           // whether the subject is in the right-hand twin
	violation int            // 1-based number of the explained violation, or 0
	stall     *serving.Stall // the stalled external request that is explained, or nil
	checklist checklist      // conditions that replace the evidence, or nil
}

// run returns the run that is explained.
func (e *explanation) run() *session.Session {
	if e.right {
		return e.twinRun.Right()
	}
	return e.session
}

// explain sets the subject and computes its explanation and causal chain.
func (e *explanation) explain(at explain.Instant, subject explain.Situation) {
	e.instant = at
	e.why = explain.Explain(&e.instant, &subject)
	e.causes = causalChain(e.run(), e.event())
	e.endInquiry()
}

// event returns the ID of the event whose causal chain is highlighted.
func (e *explanation) event() uint64 {
	if id := cmp.Or(e.why.Situation.Event, e.why.Cause); id != 0 {
		return id
	}
	return e.defaultEvent()
}

// followCause moves the explanation from its current subject to the cause of that subject. To show the earlier state it
// rewinds a clone of the session; the session itself is unchanged.
func (e *explanation) followCause() error {
	s, next := e.run(), e.next()
	if next == 0 {
		return nil
	}
	clone, err := s.Clone()
	if err != nil {
		return err
	}
	if err = clone.Seek(next); err == nil {
		v := clone.View()
		at := explain.Instant{View: v, Now: v.At, Pos: clone.Pos(), Event: s.Event, Paused: true}
		e.explain(at, explain.SituationAfterEvent(&at))
		e.rewound, e.stall, e.checklist = true, nil, nil
	}
	return errors.Join(err, clone.Close())
}

// Pauses implements dialog.Dialog.
func (e *explanation) Pauses() bool { return true }

// Draw implements dialog.Dialog. The screen draws the explanation; see decorate.
func (e *explanation) Draw(*dialog.Screen, frame.Rect) {}

// Key implements dialog.Dialog. Any key that the explanation does not handle closes the explanation and is then
// processed as usual.
func (e *explanation) Key(stack *dialog.Stack, key string) bool {
	switch key {
	case "L", "g":
		return false
	case "w":
		e.goDeeper()
		return true
	case "esc":
		if e.searching() && e.inquiry.begun { // an esc that was typed ahead is meant to close
			e.background.cancel()
			return true
		}
	case "tab", "shift+tab":
		e.keys.press(e.keys.find(key), key)
		return true
	}
	twin := e.twinCommand()
	e.endInquiry()
	stack.Close()
	switch {
	case key == "t" && twin != "":
		e.exec.run(twin)
	case key == "esc", key == "enter":
	case key == "space":
		e.clock.resume()
	case key == "W" && e.isFocused():
		e.showCauses(e.event())
	case key == "f" && e.write() != nil:
		e.exec.run("follow " + e.write().Label())
	case key == "!" && e.violation > 0:
		e.explainViolation(e.violation)
	default:
		e.forwardKey(key)
	}
	return true
}

// isFocused reports whether the explanation is about the run that has the focus, rather than about its twin.
func (e *explanation) isFocused() bool { return e.run() == e.focused() }

// write returns the write that the explanation is about, or nil.
func (e *explanation) write() *api.Op {
	if e.why.Situation.Value.IsZero() || !e.isFocused() {
		return nil
	}
	v := e.run().View()
	if op := explain.RequestOf(v, &e.why.Situation); op != nil && op.IsWrite() {
		return op
	}
	for _, op := range slices.Backward(v.Writes()) {
		if explain.ValueOf(op) == e.why.Situation.Value {
			return op
		}
	}
	return nil
}

// narrate returns the explanation as text.
func (e *explanation) narrate(l i18n.Lang) (i18n.Narration, []i18n.EvidenceLine) {
	names := e.mode.clientNames().With(e.session.View())
	switch {
	case e.stall != nil:
		text, _ := names.Explain(l, &e.why)
		reason, remedy := e.stall.Explain(l, &e.instant)
		text.Text, text.Reason = e.stall.Describe(l), cmp.Or(reason, text.Text)
		return text, []i18n.EvidenceLine{{Text: remedy}}
	case e.checklist != nil:
		verdict, lines := e.checklist(l)
		return i18n.Narration{Headline: i18n.Text("screen.why").In(l), Reason: verdict}, lines
	case !e.opt.SimpleWording || !e.inFreePlay():
		text, lines := names.Explain(l, &e.why)
		if m := &e.why.Situation; m.Kind == explain.InvariantViolated && m.Event < e.instant.Pos {
			if then := e.run().Event(m.Event); then != nil { // the view shows a later state
				text.Text = whytext.At(l, then.At) + text.Text
			}
		}
		return text, lines
	}
	text, lines := names.ExplainSimply(l, &e.why)
	pos := e.session.Pos()
	if earlier := e.instant.Pos < pos || e.violation > 0 && e.instant.Violation.Event < pos; earlier && !e.right {
		// Mark the text as describing the past; otherwise a member that has since restarted would seem to be down.
		text.Text = i18n.Text("play.earlier")[l] + text.Text
	}
	return text, lines
}

// decorate adds the explanation to the screen's input.
func (e *explanation) decorate(in *screen.Input) {
	text, lines := e.narrate(in.Lang)
	reason := text.Reason
	if text.Reason = ""; !e.rewound {
		text.Text, reason = reason, ""
	}
	in.Instant, in.Causes = e.instant, e.causes
	in.Cue, in.Side = &screen.Cue{Narration: text, Situation: &e.why.Situation, Neutral: true}, nil
	if paragraphs := e.paragraphs(in.Lang, reason); len(lines) > 0 || len(paragraphs) > 0 || e.rewound {
		in.NoHints = true
		in.Side = func(f *frame.Frame, r frame.Rect) { drawEvidence(f, r, &in.Input, paragraphs, lines) }
	}
}

// ScreenText implements dialog.Dialog. It returns the evidence; the reason is in the banner.
func (e *explanation) ScreenText(_ *dialog.Stack, s *dialog.Screen) (p screentext.Page) {
	text, lines := e.narrate(s.Lang)
	if !e.rewound {
		text.Reason = ""
	}
	for _, paragraph := range e.paragraphs(s.Lang, text.Reason) {
		p.Lines = append(p.Lines, screentext.Line{Kind: screentext.Strong, Text: frame.Safe(paragraph)})
	}
	for _, l := range lines {
		line := screentext.Line{Text: strings.TrimPrefix(l.Name+": "+l.Text, ": ")}
		switch l.Mark {
		case explain.Holds:
			line.Mark, line.Kind = string(s.Theme.Glyph.Yes), screentext.Good
		case explain.Fails:
			line.Mark, line.Kind = string(s.Theme.Glyph.No), screentext.Bad
		}
		p.Lines = append(p.Lines, line)
	}
	for _, o := range e.offers() {
		p.Choices = append(p.Choices, screentext.Choice{Key: o.Key, Text: o.Text})
	}
	return p
}

// offers returns the key hints for the key bar.
func (e *explanation) offers() (offers []screentext.KeyHint) {
	look := &e.look
	add := func(key, text string) { offers = append(offers, screentext.KeyHint{Key: key, Label: key, Text: text}) }
	if e.twinCommand() != "" {
		add("t", look.t("finding.twin"))
	}
	if e.next() != 0 {
		add("w", look.t("screen.why-that"))
	} else if e.write() != nil {
		add("f", look.t("screen.follow-write"))
	}
	if e.violation > 0 && len(e.violations()) > 1 {
		add("!", look.t("screen.next-violation"))
	}
	if e.isFocused() {
		add("W", look.t("screen.causal-chain"))
	}
	add("g", look.t("screen.glossary"))
	if e.searching() {
		add("esc", look.t("finding.stop"))
	} else {
		add("esc", look.t("screen.back-to-now"))
	}
	return offers
}
