package tui

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/playback"
)

// lessonMode is the mode in which a lesson or a demo is played.
type lessonMode struct {
	app    *App
	player *lessons.Player
	next   *lessons.Lesson // the lesson that follows, or nil

	goalMet  bool       // whether the step's goal was met when it was last checked
	counted  bool       // whether the running command counts as a move of the learner
	runEnd   clock.Time // virtual time at which to pause after the learner's move, or 0
	answered string     // key that just answered a question; an immediate repeat is ignored
}

// startLesson closes the current session and opens a lesson at the given step. An empty step resumes from the saved
// progress.
func startLesson(a *App, lesson *lessons.Lesson, step string) (*lessonMode, error) {
	p, err := lessons.New(lesson, a.opt.Sessions)
	if err != nil {
		return nil, err
	}
	if err := p.Resume(cmp.Or(step, a.menu.progress.Lessons[lesson.ID].NextStep)); err != nil {
		return nil, errors.Join(err, p.Close())
	}
	l := &lessonMode{app: a, player: p, next: a.menu.nextLesson(lesson)}
	a.attach(p.Session(), lesson.Title.In(a.look.lang), l)
	l.enterStep()
	if l.usesGRPC() {
		a.server.openForLesson(p)
	}
	return l, nil
}

// lesson returns the current mode if it is a lesson, and nil otherwise.
func (a *App) lesson() *lessonMode {
	l, _ := a.mode.(*lessonMode)
	return l
}

// Lesson returns the state of the lesson. It reports false if none is open.
func (a *App) Lesson() (v lessons.PlayerView, ok bool) {
	if l := a.lesson(); l != nil {
		return l.player.View(), true
	}
	return v, false
}

// usesGRPC reports whether the lesson serves the gRPC API for etcdctl in another terminal.
func (l *lessonMode) usesGRPC() bool { return l.player.Lesson().UsesEtcdctl }

// enterStep shows the current step. It switches to the step's session and view and starts its playback, if any.
func (l *lessonMode) enterStep() {
	a := l.app
	if s := l.player.Session(); s != a.session {
		a.clock.endPlayback()
		a.session, a.clock.violations = s, len(s.Violations())
		a.display.deselect()
	}
	v := l.player.View()
	l.goalMet = v.GoalMet
	a.clock.pause()
	if name := v.Screen(); l.hidesView(cue.ViewOf(name)) {
		a.display.show(cue.Cluster)
	} else {
		a.display.show(name)
	}
	l.showEffects()
	a.server.serve(time.Now()) // attach the gRPC server to the new session
}

// showEffects plays back the events that the lesson's last action produced.
func (l *lessonMode) showEffects() {
	c := &l.app.clock
	c.sync()
	segments := l.player.View().Segments
	if from, ok := l.player.TakePlayback(); ok && (!l.app.opt.ReducedMotion || len(segments) > 0) {
		c.playFrom(from)
	}
	if len(segments) > 0 && c.player.Playing() {
		c.player.SetSegments(segments)
	}
}

// reading reports whether the lesson is waiting for the learner to answer a question, make a choice or finish reading
// the text.
func (l *lessonMode) reading() bool {
	v := l.player.View()
	return v.Waiting || v.GoalMet || v.Finished || len(v.Choices) > 0
}

// runAfterMove runs the simulation for the length of one request timeout, so that the learner sees the effect of the
// command just entered.
func (l *lessonMode) runAfterMove() {
	if v := l.player.View(); !v.GoalMet && !v.Waiting && !v.Failure.Failed() && !v.Pause {
		s := l.app.session
		l.app.clock.resume()
		l.runEnd = s.Now() + s.Config().Timing.Request
	}
}

// saveProgress saves the learner's progress, except in demos.
func (l *lessonMode) saveProgress() {
	if l.player.Lesson().Kind != lessons.KindDemo {
		l.app.menu.progress.Record(l.player, time.Now())
		l.app.menu.saveProgress()
	}
}

func (l *lessonMode) beforeCommand(line string, call *command.Call) bool {
	if call.Action != command.Twin {
		return false
	}
	l.app.exec.execute(line, call) // lessons reject the twin command; this shows the error
	return true
}

func (l *lessonMode) run(call *command.Call) (reply.Result, error) {
	used := l.player.View().CommandsUsed
	result, err := l.player.Run(call)
	l.app.session, l.counted = l.player.Session(), l.player.View().CommandsUsed > used
	return result, err
}

func (l *lessonMode) afterCommand() {
	if l.counted {
		l.counted = false
		l.runAfterMove()
	}
}

// afterMove checks the goal of the current lesson step. It pauses the simulation once the goal is met or virtual time
// has passed runEnd.
func (l *lessonMode) afterMove() {
	a := l.app
	a.notices.report(l.player.Check())
	v := l.player.View()
	if v.Waiting || v.GoalMet && !l.goalMet {
		a.clock.pause()
	}
	l.goalMet = v.GoalMet
	if a.clock.running && l.runEnd > 0 && a.session.Now() > l.runEnd {
		a.clock.pause()
		l.runEnd = 0
		deadEnd, err := l.player.IsDeadEnd()
		if a.notices.report(err); deadEnd {
			a.notices.info(a.look.t("lesson-page.wrong-way"))
		}
	}
}

func (l *lessonMode) runTo(t clock.Time) (bool, error) {
	return l.player.RunTo(t, playback.MaxEventsPerFrame)
}

func (l *lessonMode) close() error            { return l.player.Close() }
func (l *lessonMode) unsaved() bool           { return false }
func (l *lessonMode) clientNames() i18n.Names { return l.player.Lesson().Clients }

func (l *lessonMode) locked() string {
	if l.player.View().Waiting {
		return i18n.Error(l.app.look.lang, lessons.ErrUnanswered)
	}
	return ""
}

// hidesView implements mode. The cluster view is never hidden; decorate hides individual layers instead.
func (l *lessonMode) hidesView(name string) bool {
	return name != cue.Cluster && slices.ContainsFunc(l.player.View().Hidden, func(covered string) bool {
		return cue.ViewOf(covered) == name
	})
}

func (l *lessonMode) nextPut(selected raft.ID) (string, raft.ID) {
	v := l.app.session.View()
	via := lessons.PutTarget(l.player, v, selected)
	return lessons.NextPut(l.player, v, via), via
}

// featured returns the invariant violation that the current lesson step demonstrates. Once the learner has met the
// step's goal by making a choice, a violation from the step's introductory playback is no longer reported.
func (l *lessonMode) featured(all []session.Violation) session.Violation {
	if len(all) == 0 {
		return session.Violation{}
	}
	step := l.player.View()
	for _, v := range all {
		if repaired := step.GoalMet && len(step.Choices) > 0 && v.Event <= step.Since; v.Name == step.Violates && !repaired {
			return v
		}
	}
	return session.Violation{}
}

func (l *lessonMode) pausesFor(_, added []session.Violation) bool {
	return l.featured(added).Name != ""
}

// takeOver ends a demo and starts free play with a copy of the demo's cluster.
func (l *lessonMode) takeOver() {
	a := l.app
	s, err := a.session.Clone()
	if err != nil {
		a.notices.report(err)
		return
	}
	s.MarkSaved() // the clone contains no unsaved work of the user
	step := l.player.View()
	mode := newFreePlay(a)
	mode.names, mode.invariant = lessons.ClientNames(l.clientNames()), step.Violates
	a.attach(s, a.look.t("menu.sandbox-title"), mode)
	a.display.show(step.Screen())
	a.clock.resume()
	switch holder, _ := lessons.HeldLock(s.View()); {
	case !a.faults.healthy():
		a.notices.info(a.look.t("notice.broken-is-yours"))
	case holder != nil && a.opt.Buttons:
		a.notices.info(a.look.t("play.locks-are-yours"))
	default:
		a.notices.info(a.look.t("notice.cluster-is-yours"))
	}
}

// undoChoice reverts the learner's last choice and its effects, and reports whether there was a choice to revert.
func (l *lessonMode) undoChoice() bool {
	undone, err := l.player.UndoChoice()
	if l.app.notices.report(err); undone {
		l.app.clock.pause()
		l.app.clock.sync()
	}
	return undone
}

func (l *lessonMode) traits() traits {
	return traits{player: l.player, guided: true, servesGRPC: l.usesGRPC()}
}
func (l *lessonMode) leaveHome()                    {}
func (l *lessonMode) showResult(*command.Call) bool { return false }
func (l *lessonMode) lessonTitle() string           { return l.player.Lesson().Title.In(l.app.look.lang) }
