package tui

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
	"etcdscope/tui/serving"
	"etcdscope/tui/stage"
)

// explanation answers "why?". On the stage the reason stands where the sentence was, and the right column shows what
// proves it; over the panes both stand in a box. Asked again, it goes on to the cause of that, and the ring shows the
// moment of the cause. Time stands still.
type explanation struct {
	dialog.NoClick
	m      *Model
	scene  explain.Instant // the moment that is explained
	why    explain.Explanation
	past   bool // it is a look back, or about a broken promise: the user has not read the sentence yet
	broken int  // which of the broken promises it is about, from 1; 0: none
	right  bool // it is about the run beside this one
	shown  stage.Evidence
	hang   *serving.Hang // the request of a real program that it is about; nil: the moment
}

// askWhy explains what has just happened, what is chosen, or what the headline speaks of.
func (m *Model) askWhy() {
	m.endFilm()
	if m.asksRight() {
		now := m.rightInput(m.stageInput())
		sc, subject := now.Instant, m.other.stage.Look(now)
		m.open(&explanation{m: m, scene: sc, why: explain.Why(&sc, &subject), right: true})
		return
	}
	if h := m.door.Hung(); h != nil {
		a := &explanation{m: m, why: explain.Explanation{Cause: h.Event}}
		if m.report(a.deeper(m)); a.past {
			a.hang, a.why.Cause = h, h.Event
			m.open(a)
			return
		}
	}
	now := m.stageInput()
	sc, subject := now.Instant, m.stage.Look(now)
	if o := m.pressedOp(); o != nil && m.overshadows(explain.Decided(&sc, o), &subject) {
		a := &explanation{m: m, why: explain.Explanation{Cause: explain.Decided(&sc, o)}}
		if m.report(a.deeper(m)); a.past {
			m.open(a)
			return
		}
	}
	if f := m.flight(m.message); f != nil {
		subject = explain.OfMessage(sc.View, f.Message)
	} else if m.selected != raft.None && subject.Event == 0 && (!m.opt.Buttons || subject.Kind == explain.Leading) {
		// What has just happened comes first. With buttons a member is chosen to act on it, so the headline does, too.
		subject = explain.OfMember(sc.View, m.selected)
	}
	m.open(&explanation{m: m, scene: sc, why: explain.Why(&sc, &subject)})
}

// Stops says that time stands still.
func (a *explanation) Stops() bool { return true }

// Key asks on, or goes back to the picture.
func (a *explanation) Key(_ *dialog.Stack, key string) bool {
	m := a.m
	switch key {
	case "w":
		m.report(a.deeper(m))
	case "W":
		m.close()
		if a.opens(m) {
			m.openWhyOf(cmp.Or(a.why.Situation.Event, m.whyEvent()), 0)
		}
	case "f":
		m.close()
		if o := a.write(m); o != nil {
			m.command("follow " + o.Label())
		} else {
			m.Key(key)
		}
	case "L", "g":
		return false
	case "esc", "enter":
		m.close()
	case "space":
		m.close()
		m.play.running = true
	default: // any other key closes the answer and does its work
		m.close()
		if key == "!" && a.broken > 0 {
			m.tellBroken(a.broken)
		} else {
			m.Key(key)
		}
	}
	return true
}

// opens says whether the answer leads on to the events: the panes that show them are about the same run.
func (a *explanation) opens(m *Model) bool { return a.right == (m.facing() != m.s) }

// write is the write that the answer is about, or nil: its whole way can be followed.
func (a *explanation) write(m *Model) *api.Op {
	if a.why.Situation.Value.IsZero() || !a.opens(m) {
		return nil
	}
	for _, o := range slices.Backward(m.facing().View().Writes()) {
		if explain.ValueOf(o) == a.why.Situation.Value {
			return o
		}
	}
	return nil
}

// deeper explains the cause of what was just explained. A copy of the world goes back to it; the learner stays.
func (a *explanation) deeper(m *Model) error {
	if a.why.Cause == 0 {
		return nil
	}
	s := m.s
	if a.right {
		s = m.other.twin.Right()
	}
	if a.hang != nil {
		a.why.Cause = a.hang.Cause(&a.scene, s)
	}
	ghost, err := s.Clone()
	if err != nil {
		return err
	}
	if err = ghost.Seek(a.why.Cause); err == nil {
		v := ghost.View()
		a.scene = explain.Instant{View: v, Now: v.At, Pos: ghost.Pos(), Event: s.Event, Paused: true, Asked: a.why.Blamed}
		subject := explain.AfterEvent(&a.scene)
		a.why, a.past, a.hang = explain.Why(&a.scene, &subject), true, nil
	}
	return errors.Join(err, ghost.Close())
}

// told is the answer in words. The clients of a lesson have names in it.
func (a *explanation) told(l i18n.Lang) (i18n.Narration, []i18n.EvidenceLine) {
	if a.hang != nil {
		words, _ := i18n.Explain(l, &a.why)
		why, remedy := a.hang.Because(l, &a.scene)
		words.Text, words.Because = a.hang.Words(l), cmp.Or(why, words.Text)
		return words, []i18n.EvidenceLine{{Text: remedy}}
	}
	if !a.m.opt.Near || a.m.lesson != nil || a.m.guide != nil {
		return a.m.names.Explain(l, &a.why)
	}
	words, lines := a.m.names.ExplainPlainly(l, &a.why)
	earlier := a.scene.Pos < a.m.s.Pos() || a.broken > 0 && a.scene.Violation.Event < a.m.s.Pos()
	if earlier && !a.right { // or who was healed since would seem to be down again
		words.Text = i18n.Text("play.earlier")[l] + words.Text
	}
	return words, lines
}

// cue lays the answer over the picture.
func (a *explanation) cue(m *Model, sc *stage.Input) {
	words, lines := a.told(sc.Lang)
	a.shown = stage.Evidence{Lines: lines, Near: sc.Near}
	if a.past {
		a.shown.Because = words.Because
	} else {
		words.Text = words.Because
	}
	sc.Instant, sc.Selected = a.scene, raft.None
	sc.Cue = &stage.Cue{Words: words, Moment: &a.why.Situation, Plain: true}
	if len(lines) > 0 || a.past {
		sc.Reads, sc.Side = true, func(f *frame.Frame, r frame.Rect) { a.shown.Draw(f, r, &m.th) }
	}
}

// answerW is how wide an answer over the panes is at most.
const answerW = 76

// Draw lays the answer over the panes. On the stage it is part of the picture.
func (a *explanation) Draw(s *dialog.Screen, r frame.Rect) {
	if a.m.onStage() {
		return
	}
	words, lines := a.told(s.Lang)
	a.shown = stage.Evidence{Because: words.Because, Lines: lines, Near: a.m.opt.Near}
	width := min(answerW, r.W)
	says, because := frame.Wrap(words.Text, width-4), frame.Wrap(words.Because, width-4)
	in := s.Box(r, width, len(says)+len(because)+2*len(lines)+3, a.m.word("screen.why")).Inset(1, 0)
	_, rest := in.SplitTop(s.TextWrap(in, s.Theme.Text, words.Text))
	a.shown.Draw(s.Frame, rest, s.Theme)
}

// Says is what proves the answer. Its words are those of the stage, if that is seen.
func (a *explanation) Says(_ *dialog.Stack, s *dialog.Screen) (p screentext.Page) {
	words, lines := a.told(s.Lang)
	if !a.m.onStage() {
		p.Text = words.Text
	}
	if a.past || !a.m.onStage() {
		p.Lines = append(p.Lines, screentext.Line{Kind: screentext.Strong, Text: words.Because})
	}
	for _, l := range lines {
		mark, kind := "", screentext.Plain
		switch l.Mark {
		case explain.Holds:
			mark, kind = string(a.m.th.Glyph.Yes), screentext.Good
		case explain.Fails:
			mark, kind = string(a.m.th.Glyph.No), screentext.Bad
		}
		p.Lines = append(p.Lines, screentext.Line{Kind: kind, Mark: mark, Text: strings.TrimPrefix(l.Name+": "+l.Text, ": ")})
	}
	for _, o := range a.offers(a.m) {
		p.Choices = append(p.Choices, screentext.Choice{Key: o.Sign, Text: o.Text})
	}
	return p
}

// offers are the keys that lead on.
func (a *explanation) offers(m *Model) (keys []screentext.Offer) {
	add := func(sign, text string) {
		keys = append(keys, screentext.Offer{Key: sign, Sign: sign, Text: m.word(text)})
	}
	if a.why.Cause != 0 {
		add("w", "screen.why-that")
	}
	if a.why.Cause == 0 && a.write(m) != nil { // there is no earlier cause, but more to see
		add("f", "screen.follow-write")
	}
	if a.broken > 0 && len(m.broken()) > 1 {
		add("!", "screen.next-promise")
	}
	if a.opens(m) {
		add("W", "screen.events-rules")
	}
	add("g", "screen.words")
	add("esc", "screen.back-to-now")
	return keys
}

// answering is the answer that stands on the stage, also while the glossary lies over it.
func (m *Model) answering() (*explanation, bool) {
	for _, d := range slices.Backward(m.dialogs) {
		if a, ok := d.(*explanation); ok || !dialog.OfGlossary(d) {
			return a, ok
		}
	}
	return nil, false
}

// endAnswer closes an answer when the world has moved on.
func (m *Model) endAnswer() {
	if _, ok := m.top().(*explanation); ok {
		m.close()
	}
}
