package find

import (
	"fmt"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/session"
)

// script writes down a trial as command lines that replay it exactly. The waits between two commands become at most
// one "run until" and one "run DURATION". A nil script ignores everything but finish.
type script struct {
	sim      *session.Probe
	goal     *predicate.Predicate // last stage of the condition
	lines    []string
	commands int

	// These fields describe the wait since the last command.
	anchor string     // command that runs until the last awaited event, or ""
	start  clock.Time // time of that event, or else of the last command
	name   string     // a name of the latest event, or "" if time has passed since or if the event is the anchor
	goalAt uint64     // ID of the first event after which goal held when counting from the start of the run
	goalOK bool       // whether goalAt is valid
}

func newScript(sim *session.Probe, goal *predicate.Predicate) *script {
	s := &script{sim: sim, goal: goal}
	s.beginWait()
	return s
}

func (s *script) beginWait() {
	s.anchor, s.start, s.name, s.goalOK = "", s.sim.Now(), "", false
	s.checkGoal()
}

// goalHolds evaluates the goal as a script would. The search counts events from where it began, so the two can differ.
func (s *script) goalHolds() bool {
	holds, err := s.goal.Eval(s.sim)
	return holds && err == nil
}

func (s *script) checkGoal() {
	if !s.goalOK && s.goalHolds() {
		s.goalAt, s.goalOK = s.sim.View().Event, true
	}
}

// observe notes that the event e has occurred.
func (s *script) observe(e *event.Event) {
	if s == nil {
		return
	}
	s.name = e.Kind.String()
	for _, name := range e.Names(nil) {
		for _, wanted := range s.goal.Events {
			if name == wanted {
				s.name = name
			}
		}
	}
	s.checkGoal()
}

// awaited notes that the latest event was awaited under the given name.
func (s *script) awaited(name string) {
	if s != nil {
		s.anchor, s.start, s.name = s.runUntil(name), s.sim.Now(), ""
	}
}

// runUntil returns the command that runs until the latest event with the given name.
func (s *script) runUntil(name string) string {
	return fmt.Sprintf("run until count(%s) >= %d", name, s.sim.Count(name))
}

// timePassed notes that all events up to the current time have occurred.
func (s *script) timePassed() {
	if s != nil {
		s.name = ""
	}
}

// pendingWait returns the commands that lead from the last command to the current position.
func (s *script) pendingWait() (lines []string) {
	switch {
	case s == nil:
		return nil
	case s.name != "":
		return []string{s.runUntil(s.name)}
	case s.anchor != "":
		lines = append(lines, s.anchor)
	}
	if rest := s.sim.Now() - s.start; rest > 0 {
		lines = append(lines, "run "+rest.Short())
	}
	return lines
}

// command adds a command that has just been executed, after the wait that preceded it.
func (s *script) command(wait []string, line string) {
	if s == nil {
		return
	}
	s.lines = append(append(s.lines, wait...), line)
	s.commands++
	s.beginWait()
}

// finish adds the last wait and returns all lines. Where possible, the last line states the goal.
func (s *script) finish() []string {
	wait := s.pendingWait()
	if len(wait) > 0 && s.goalOK && s.goalAt == s.sim.View().Event {
		return append(s.lines, "run until "+s.goal.Source)
	}
	if s.goalHolds() {
		wait = append(wait, "expect "+s.goal.Source)
	}
	return append(s.lines, wait...)
}
