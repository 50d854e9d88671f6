package lessons

import (
	"errors"
	"fmt"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// openScene creates a session in which the scene's leader is known to all members and its commands have run. On error
// it also returns the number of the offending line.
func openScene(scene *Scene, o session.Options) (*session.Session, int, error) {
	s, err := session.New(scene.config(), o)
	if err != nil {
		return nil, scene.LineNumber, err
	}
	if at, err := scene.prepare(s); err != nil {
		return nil, at, errors.Join(err, s.Close())
	}
	return s, 0, nil
}

// Open returns a new session in the lesson's initial state.
func (l *Lesson) Open(o session.Options) (*session.Session, error) {
	s, _, err := openScene(&l.Scene, o)
	return s, err
}

func (scene *Scene) config() config.Config {
	return config.Config{Seed: scene.Seed, Nodes: scene.Nodes, Profile: scene.Profile, Off: scene.DisabledRules}
}

func (scene *Scene) prepare(s *session.Session) (int, error) {
	if scene.Leader != 0 {
		if err := elect(s, scene.Leader); err != nil {
			return scene.LineNumber, err
		}
	}
	for _, l := range scene.Commands {
		if err := runScripted(s, l.Text, s.Exec); err != nil {
			return l.LineNumber, fmt.Errorf("%s: %w", l.Text, err)
		}
	}
	return 0, nil
}

// runScripted runs a line from the lesson file. File names in it refer to a private directory, not to the learner's
// files.
func runScripted(s *session.Session, line string, exec func(string) (reply.Result, error)) error {
	err := s.RunScripted(func() error {
		_, err := exec(line)
		return err
	})
	if err == nil {
		err = bounded(s)
	}
	return err
}

// tryLines runs lines from the lesson file on a throwaway session until done reports true, and ignores their errors.
// Like runScripted, it keeps them away from the learner's files. No line of a lesson may run except through these two.
func tryLines(s *session.Session, lines []Line, done func() bool) error {
	return s.RunIsolated(func() error {
		for _, l := range lines {
			if done() || bounded(s) != nil {
				break
			}
			_, _ = s.Exec(l.Text)
		}
		return nil
	})
}

// bounded returns an error if the session exceeds MaxEvents, so that an untrusted lesson cannot exhaust memory.
func bounded(s *session.Session) error {
	if s.End() > MaxEvents {
		return localizedError{i18n.FormatAll(i18n.Text("fix.many-events"), "n", s.End(), "of", MaxEvents)}
	}
	return nil
}

// elect makes a member campaign and runs until all members recognize it as leader.
func elect(s *session.Session, id raft.ID) error {
	if _, err := s.Exec(fmt.Sprintf("campaign n%d", id)); err != nil {
		return err
	}
	tick := s.Config().Timing.Tick
	for n := range clock.Time(setupTicks) {
		if leads(s.View(), id) {
			return nil
		}
		if _, err := s.RunTo(s.View().At+tick, 0); err != nil {
			return fmt.Errorf("tick %d: %w", n, err)
		}
	}
	return localizedError{i18n.FormatAll(i18n.Text("fix.scene-leader"), "member", i18n.Member(id), "n", setupTicks)}
}

// setupTicks is the number of ticks that a scene waits for its leader.
const setupTicks = 500

func leads(v *state.View, id raft.ID) bool {
	for _, m := range v.Members {
		if m.Raft.Lead != id || (m.ID == id && !isLeader(m)) {
			return false
		}
	}
	return true
}

func isLeader(m *state.MemberView) bool { return m.Raft.Role == raft.Leader }

// scenes returns the number of scenes in the lesson.
func (l *Lesson) scenes() int {
	n := 1
	for i := range l.Steps {
		if l.Steps[i].Scene != nil {
			n++
		}
	}
	return n
}
