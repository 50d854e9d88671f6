package tui

import (
	"strings"

	"etcdscope/lessons"
	"etcdscope/tui/lessonpage"
	"etcdscope/tui/view"
)

// lessonActions implements the keys of a lesson. The methods used as binding.disabled return the reason why a key is
// disabled, or "".
type lessonActions struct{ *lessonMode }

func (l *lessonMode) bindings() []binding {
	k := lessonActions{l}
	return inGroup(lessonKeys,
		binding{name: "continue", keys: keys("enter", "pgdown"), do: k.nextStep, disabled: k.cannotContinue},
		binding{name: "answer", keys: keys("a", "b", "c", "d"), doKey: k.choose, disabled: k.noOptions, label: k.letters},
		binding{name: "number", keys: digits, doKey: k.typeAnswer, disabled: k.noTypedQuestion},
		binding{name: "previous-step", keys: keys("pgup"), do: k.previousStep},
		binding{name: "explained", keys: keys("e"), do: k.showExplained},
		binding{name: "hint", keys: keys("h"), do: k.hint, disabled: k.messageSelected, offered: k.hasHint},
		binding{name: "show-me", keys: keys("s"), do: k.showSolution, disabled: k.stepDone},
		binding{name: "replay-step", keys: keys("R"), do: k.replay, offered: k.needsReplay},
		binding{name: "lesson-list", keys: keys("o"), do: l.app.menu.openLessons},
		binding{name: "take-over", keys: keys("p"), do: l.takeOver, disabled: k.notDemo},
	)
}

// interceptKey gives the lesson's enabled keys precedence over the view's keys. While the lesson waits for the learner,
// interceptKey also consumes the answer keys a to d, so that they do not trigger their global bindings.
func (l *lessonMode) interceptKey(key string) bool {
	a := l.app
	if v := l.player.View(); key == lessonpage.ExercisesKey && v.Finished && v.Exercises != "" {
		a.menu.startDrill(v.Exercises)
		return true
	}
	repeated := key == l.answered && len(l.player.View().Choices) == 0
	l.answered = ""
	if repeated {
		a.notices.info(a.look.t("notice.answered", "key", key))
		return true
	}
	if reason := (lessonActions{l}).noOptions(); reason != "" && l.reading() && len(key) == 1 && key >= "a" && key <= "d" {
		a.notices.info(reason)
		return true
	}
	b := a.keys.find(key)
	// With nothing selected there is nothing to inspect. In a puzzle, the selection is the target of the fault keys.
	if key == "enter" && (a.display.selection.Kind == view.Nothing || len(l.player.View().Moves) > 0) {
		b = a.keys.named("continue")
	} else if b == nil || b.group != lessonKeys || b.reason() != "" {
		return false
	}
	a.keys.press(b, key)
	return true
}

func (l *lessonMode) keyBar() []string {
	names := []string{"continue", "take-over", "answer"}
	if v := l.player.View(); v.AwaitsMove() {
		return l.puzzleBar(&v)
	}
	if l.player.View().CanUndoChoice {
		names = append(names, "undo")
	}
	names = append(names, "hint", "show-me")
	if !l.reading() {
		names = append(names, "replay-step")
	}
	if l.reading() || l.usesGRPC() {
		return append(names, "why", "follow", "next-view", "tick", "glossary", "prompt", "help")
	}
	return append(names, freePlayBar...)
}

// blocksTime returns the reason why the "next" key may not advance time while the lesson waits for the learner, or "".
// If time advanced, a pending request could time out and make an offered choice invalid.
func (l *lessonMode) blocksTime() string {
	switch v := l.player.View(); {
	case !l.reading() || v.Waiting:
		return ""
	case len(v.Choices) > 0 && !v.GoalMet:
		return l.app.look.t("lesson-page.you-decide", "last", lessonActions{l}.lastLetter())
	}
	return l.app.look.t("lesson-page.enter-goes-on")
}

func (k lessonActions) nextStep() {
	a, v := k.app, k.player.View()
	over := v.Finished || v.GoalMet && v.Kind == lessons.KindDemo
	switch {
	case v.AwaitsText():
		a.reader.askAnswer(k.answer)
	case v.AwaitsMove():
		k.openMoves()
	case over && k.next != nil:
		a.menu.lessonStarter(k.next)()
	case over:
		a.menu.openLessons()
	default:
		moved, err := k.player.Next()
		k.saveProgress()
		if a.notices.report(err); moved {
			k.enterStep()
		}
	}
}

func (k lessonActions) previousStep() {
	moved, err := k.player.Prev()
	if moved {
		k.enterStep()
	} else {
		k.app.notices.info(k.app.look.t("lesson-page.first-step"))
	}
	k.app.notices.report(err)
}

// showExplained shows the explanations of all previous steps again.
func (k lessonActions) showExplained() {
	a := k.app
	var paragraphs []string
	for _, text := range k.player.Explanations() {
		paragraphs = append(paragraphs, text.In(a.look.lang))
	}
	if len(paragraphs) == 0 {
		a.notices.info(a.look.t("lesson-page.nothing-explained"))
		return
	}
	a.showText(k.player.Lesson().Title.In(a.look.lang), strings.Join(paragraphs, "\n\n"))
}

// choose answers the question, or takes one of the offered actions.
func (k lessonActions) choose(letter string) {
	if k.player.View().Waiting {
		if k.answer(letter); !k.player.View().Waiting {
			k.answered = letter
		}
		return
	}
	before := k.app.session.Now()
	k.apply(k.player.Choose(letter))
	if k.app.session.Now() == before { // the choice did not advance virtual time
		k.runAfterMove()
	}
}

func (k lessonActions) typeAnswer(digit string) {
	k.app.reader.askAnswer(k.answer)
	k.app.prompt.Insert(digit)
}

func (k lessonActions) answer(text string) { k.apply(k.player.Answer(text)) }

func (k lessonActions) showSolution() { k.apply(k.player.ShowSolution()) }

// apply saves the progress, plays back the effects of a lesson action and reports its error, if any.
func (k lessonActions) apply(err error) {
	k.saveProgress()
	k.showEffects()
	k.app.notices.report(err)
}

func (k lessonActions) hint() {
	if reason := k.stepDone(); reason != "" {
		k.app.notices.info(reason)
	} else if k.predictionFirst() || !k.player.Hint() {
		k.app.notices.info(k.app.look.t("lesson-page.no-more-hints"))
	}
}

func (k lessonActions) replay() {
	k.app.notices.report(k.player.Replay())
	k.enterStep()
}

// lastLetter returns the letter that labels the last answer option or offered action, such as "c" if there are three.
func (k lessonActions) lastLetter() string {
	v := k.player.View()
	options := v.Choices
	if v.Waiting && !v.AwaitsText() {
		options = v.Question.Options
	}
	return options[len(options)-1].Letter
}

func (k lessonActions) letters() string { return "a-" + k.lastLetter() }

func (k lessonActions) hasHint() bool {
	return k.stepDone() == "" && !k.predictionFirst() && k.player.View().MoreHints > 0
}

// predictionFirst reports whether the learner must answer the step's question before seeing hints. This is the case in
// gRPC lessons, whose hints are about the command to run after the question.
func (k lessonActions) predictionFirst() bool { return k.usesGRPC() && k.player.View().Waiting }

// needsReplay reports whether the learner must restart the lesson step in order to complete it: the step has failed, or
// the learner has already sent etcdctl requests, which undo cannot revert.
func (k lessonActions) needsReplay() bool {
	v := k.player.View()
	return v.Failure.Failed() || v.ShellLine != "" && v.CommandsUsed > 0
}

func (k lessonActions) cannotContinue() string {
	switch v := k.player.View(); {
	case v.AwaitsText(), v.AwaitsMove(), v.Finished, v.GoalMet:
		return ""
	case v.Waiting:
		return k.app.look.t("lesson-page.answer-first")
	case v.AwaitsChoice():
		return k.app.look.t("lesson-page.you-decide", "last", k.lastLetter())
	}
	return k.app.look.t("lesson-page.not-done")
}

func (k lessonActions) noOptions() string {
	if v := k.player.View(); v.Waiting && !v.AwaitsText() || !v.Waiting && len(v.Choices) > 0 && !v.GoalMet {
		return ""
	}
	return k.app.look.t("lesson-page.nothing-to-choose")
}

func (k lessonActions) noTypedQuestion() string {
	if v := k.player.View(); !v.AwaitsText() {
		return k.app.look.t("lesson-page.no-question")
	}
	return ""
}

// messageSelected disables the lesson's hint key, h, while a message is selected, so that h has its global meaning:
// hold the message in the network.
func (k lessonActions) messageSelected() string {
	if k.app.display.message() != nil {
		return k.app.look.t("lesson-page.message-chosen")
	}
	return ""
}

func (k lessonActions) stepDone() string {
	if v := k.player.View(); v.GoalMet || v.Finished {
		return k.app.look.t("lesson-page.step-done")
	}
	return ""
}

func (k lessonActions) notDemo() string {
	if k.player.Lesson().Kind != lessons.KindDemo {
		return k.app.look.t("lesson-page.only-questions")
	}
	return ""
}
