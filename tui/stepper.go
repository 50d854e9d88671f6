package tui

import (
	"errors"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// stepper implements the keys that step through the history to the next or previous important event.
type stepper struct{ app *App }

func (s stepper) next() {
	a := s.app
	s.animate(func() {
		a.notices.lastErr = nil
		from := a.session.Pos()
		if s.skipRepeats("next"); errors.Is(a.notices.lastErr, errdefs.NoActivity) && a.session.Pos() == from {
			s.finishBackgroundWork()
		}
	})
}

func (s stepper) previous() { s.animate(func() { s.skipRepeats("prev") }) }

// blocked returns the reason why the "next" key is disabled, or "".
func (s stepper) blocked() string {
	if l := s.app.lesson(); l != nil {
		return l.blocksTime()
	}
	return ""
}

// animate calls move, which changes the session's position, and animates the transition. If a playback is in progress,
// animate ends it instead.
func (s stepper) animate(move func()) {
	a := s.app
	if a.Playing() {
		a.clock.endPlayback()
		return
	}
	if a.opt.ReducedMotion || a.twin.active() {
		move()
		return
	}
	clone, err := a.session.Clone()
	if move(); err != nil {
		return
	}
	if a.session.Now() == clone.Now() || a.notices.failed {
		a.notices.report(clone.Close())
		return
	}
	a.clock.player.Transition(clone, a.session.Now())
}

// maxRepeats is the maximum number of events with the same headline that one key press skips.
const maxRepeats = 5

// skipRepeats repeats a step command until the banner's headline changes. In a lesson the command runs only once,
// because lessons count the learner's commands.
func (s stepper) skipRepeats(line string) {
	a := s.app
	before := s.headline()
	a.exec.run(line)
	for range maxRepeats {
		if a.lesson() != nil || s.headline() != before || a.notices.failed || a.session.Pos() == 0 {
			return
		}
		a.exec.run(line)
	}
}

type headline struct {
	kind  explain.Kind
	who   raft.ID
	value explain.Value
}

func (s stepper) headline() headline {
	instant := s.app.display.input().Instant
	instant.Paused = true
	now := explain.SituationAfterEvent(&instant)
	return headline{now.Kind, now.Member, now.Value}
}

// finishBackgroundWork runs the simulation until the members have applied their pending entries or, if none are
// pending, until the next backend commits end. The "next" key falls back on this when no important event is ahead,
// because applies and backend commits can continue after the client has received its response.
func (s stepper) finishBackgroundWork() {
	a := s.app
	applied, flushed, err := backgroundWork(a.session)
	target, text := applied, a.look.t("notice.followers-applied")
	if applied == 0 {
		target, text = flushed, a.look.t("notice.backend-committed")
	}
	if err != nil || target == 0 {
		a.notices.report(err)
		return
	}
	_, err = a.mode.runTo(target)
	a.notices.info(text)
	a.clock.sync()
	a.notices.report(err)
}

// backgroundWork looks ahead in a clone of s. It returns the last times at which a member applies an entry and at which
// a backend commit ends, or 0 if that does not happen soon.
func backgroundWork(s *session.Session) (applied, flushed clock.Time, err error) {
	const horizon = 2 * clock.Second // covers many heartbeat and batch intervals in every profile
	ahead, err := s.Clone()
	if err != nil {
		return 0, 0, err
	}
	progress := func() (indexes raft.Index, committing int) {
		for _, m := range ahead.View().Members {
			if indexes += m.Raft.Applied; m.BackendBusy {
				committing++
			}
		}
		return indexes, committing
	}
	indexes, committing := progress()
	for more, end := true, s.Now()+horizon; more && err == nil; {
		more, err = ahead.RunToEvent(ahead.Pos()+1, end, 0)
		nowIndexes, nowCommitting := progress()
		if nowIndexes > indexes {
			applied = ahead.Now()
		}
		if nowCommitting < committing {
			flushed = ahead.Now()
		}
		indexes, committing = nowIndexes, nowCommitting
	}
	return applied, flushed, errors.Join(err, ahead.Close())
}

// cycleDetail switches to the next event level. The level determines how important an event must be for the step keys
// to stop at it.
func (s stepper) cycleDetail() {
	a := s.app
	next := a.session.Detail() + 1
	if next > event.LevelSummary {
		next = event.LevelBytes
	}
	a.session.SetDetail(next)
	a.notices.info(a.look.t("notice.detail") + a.look.t("detail."+next.String()))
}
