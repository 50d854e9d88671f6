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
type stepper struct {
	*runs
	clock    *playClock
	composer *composer
	exec     *executor
}

func (s *stepper) next() {
	s.animate(func() {
		s.notices.lastErr = nil
		from := s.session.Pos()
		if s.skipRepeats("next"); errors.Is(s.notices.lastErr, errdefs.NoActivity) && s.session.Pos() == from {
			s.finishBackgroundWork()
		}
	})
}

func (s *stepper) previous() { s.animate(func() { s.skipRepeats("prev") }) }

// animate calls move, which changes the session's position, and animates the transition. If a playback is in progress,
// animate ends it instead.
func (s *stepper) animate(move func()) {
	if s.clock.player.Playing() {
		s.clock.endPlayback()
		return
	}
	if s.opt.ReducedMotion || s.hasTwin() {
		move()
		return
	}
	clone, err := s.session.Clone()
	if move(); err != nil {
		return
	}
	if s.session.Now() == clone.Now() || s.notices.failed {
		s.notices.report(clone.Close())
		return
	}
	s.clock.player.Transition(clone, s.session.Now())
}

// maxRepeats is the maximum number of events with the same headline that one key press skips.
const maxRepeats = 5

// skipRepeats repeats a step command until the banner's headline changes. In a lesson the command runs only once,
// because lessons count the learner's commands.
func (s *stepper) skipRepeats(line string) {
	before := s.headline()
	s.exec.run(line)
	for range maxRepeats {
		if s.mode.traits().guided || s.headline() != before || s.notices.failed || s.session.Pos() == 0 {
			return
		}
		s.exec.run(line)
	}
}

type headline struct {
	kind  explain.Kind
	who   raft.ID
	value explain.Value
}

func (s *stepper) headline() headline {
	instant := s.composer.input().Instant
	instant.Paused = true
	now := explain.SituationAfterEvent(&instant)
	return headline{now.Kind, now.Member, now.Value}
}

// finishBackgroundWork runs the simulation until the members have applied their pending entries or, if none are
// pending, until the next backend commits end. The "next" key falls back on this when no important event is ahead,
// because applies and backend commits can continue after the client has received its response.
func (s *stepper) finishBackgroundWork() {
	applied, flushed, err := backgroundWork(s.session)
	target, text := applied, s.look.t("notice.followers-applied")
	if applied == 0 {
		target, text = flushed, s.look.t("notice.backend-committed")
	}
	if err != nil || target == 0 {
		s.notices.report(err)
		return
	}
	_, err = s.mode.runTo(target)
	s.notices.info(text)
	s.clock.sync()
	s.notices.report(err)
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
func (s *stepper) cycleDetail() {
	next := s.session.Detail() + 1
	if next > event.LevelSummary {
		next = event.LevelBytes
	}
	s.session.SetDetail(next)
	s.notices.info(s.look.t("notice.detail") + s.look.t("detail."+next.String()))
}

// blocked returns the reason why the "next" key is disabled, or "".
func (s *stepper) blocked() string { return s.mode.blocksTime() }
