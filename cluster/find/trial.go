package find

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// A step is a command or a wait.
//
// A command refers to members by role, so that it keeps its meaning when earlier steps are deleted: $leader, $follower
// (the first one running), $down (the first one that is down) and $actor (the member on which the last awaited event
// occurred). $value is a value that has not been written before.
type step struct {
	line  string     // the command, or "" for a wait
	until string     // name of the event that ends the wait early, or ""
	limit clock.Time // maximum duration of the wait

	// These fields record what happened when the step was last executed.
	resolved string     // line with members in place of roles
	took     clock.Time // duration of the wait
}

func countCommands(steps []step) (n int) {
	for _, s := range steps {
		if s.line != "" {
			n++
		}
	}
	return n
}

// maxTrialEvents ends a run that a heavy workload would make too slow.
const maxTrialEvents = 30_000

// trial is one run and its progress towards the condition.
type trial struct {
	sim     *session.Probe
	tracker predicate.Tracker
	steps   []step  // executed so far, without rejected commands
	actor   raft.ID // see step
	value   int64   // the next $value
	events  int
	err     error // error that ended the run

	thorough bool    // whether to evaluate the condition even after idle events
	script   *script // nil unless the run is being written down
	names    []string
}

// Conditions that need the invariant checker, and those whose value can change in an idle event.
var (
	aboutInvariants = regexp.MustCompile(`\b(ok|violated)\s*\(`)
	aboutIdleEvents = regexp.MustCompile(`tick|now|timer|inflight|deliver|lost|handle|heartbeat|took|remaining`)
)

// newTrial returns a trial at the current position of s that remembers the events with the given names.
func newTrial(s *session.Session, condition *predicate.Sequence, names []string) (*trial, error) {
	sim, err := s.Probe(names, aboutInvariants.MatchString(condition.Source))
	if err != nil {
		return nil, err
	}
	t := &trial{
		sim: sim, tracker: condition.Track(s.Pos()), actor: raft.ID(s.View().LeaderID()), value: 1,
		thorough: aboutIdleEvents.MatchString(condition.Source),
	}
	if store := s.View().Store(); store != nil {
		t.value = store.Revision
	}
	if err := t.tracker.Observe(sim); err != nil {
		return nil, errors.Join(err, sim.Close())
	}
	return t, nil
}

func (t *trial) clone() (*trial, error) {
	sim, err := t.sim.Clone()
	if err != nil {
		return nil, err
	}
	c := *t
	c.sim, c.steps, c.names = sim, slices.Clip(t.steps), nil
	return &c, nil
}

func (t *trial) found() bool { return t.tracker.Done() }

func (t *trial) ended() bool { return t.found() || t.err != nil || t.events >= maxTrialEvents }

// electionTimeout returns the longest election timeout, which is the unit for the duration of most waits.
func (t *trial) electionTimeout() clock.Time {
	timing := &t.sim.View().Config.Timing
	return clock.Time(timing.ElectionMax) * timing.Tick
}

// replay executes the steps, and then lets their consequences unfold.
func (t *trial) replay(steps []step) {
	for _, s := range steps {
		t.do(s)
	}
	t.do(step{limit: 2 * t.electionTimeout()})
}

// do executes a step, unless the run has ended.
func (t *trial) do(s step) {
	switch {
	case t.ended():
	case s.line == "":
		t.wait(s)
	default:
		t.command(s)
	}
}

func (t *trial) wait(s step) {
	start := t.sim.Now()
	for end := start + s.limit; !t.ended(); {
		e, err := t.sim.Step(end)
		if t.err = err; e == nil || err != nil {
			t.script.timePassed()
			break
		}
		t.observe(e)
		if s.until != "" {
			if t.names = e.Names(t.names[:0]); slices.Contains(t.names, s.until) {
				t.script.awaited(s.until)
				t.actor = e.Member
				break
			}
		}
		if e.At > end {
			break
		}
	}
	s.took = t.sim.Now() - start
	t.steps = append(t.steps, s)
}

// command executes a command. One that is rejected, such as "crash $leader" when there is no leader, is left out.
func (t *trial) command(s step) {
	v := t.sim.View()
	s.resolved = os.Expand(s.line, func(role string) string { return t.member(v, role) })
	line := strings.ReplaceAll(s.resolved, "$value", strconv.FormatInt(t.value, 10))
	call, err := command.Parse(line, len(v.Members), v.LeaderID())
	if err != nil {
		return
	}
	pending := t.script.pendingWait()
	e, err := t.sim.Do(call)
	if err != nil {
		if _, rejected := errors.AsType[*errdefs.CommandError](err); !rejected {
			t.err = err
		}
		return
	}
	if line != s.resolved {
		t.value++
	}
	t.steps = append(t.steps, s)
	t.observe(e)
	t.script.command(pending, call.Text)
}

// member returns the name of the member that has a role, or a name that the parser rejects.
func (t *trial) member(v *state.View, role string) string {
	id := raft.None
	switch role {
	case "value":
		return "$value"
	case "actor":
		id = t.actor
	case "leader":
		id = raft.ID(v.LeaderID())
	}
	for _, m := range v.Members {
		if id == raft.None && (role == "down" && !m.Up || role == "follower" && m.Up && !m.IsLeader()) {
			id = m.ID
		}
	}
	return predicate.MemberName(id)
}

// observe evaluates the condition after an event. That costs more than the event itself, so idle events are skipped.
func (t *trial) observe(e *event.Event) {
	t.events++
	if t.thorough || !isIdle(e) {
		t.err = t.tracker.Observe(t.sim)
	}
	t.script.observe(e)
}

// isIdle reports whether e only moves a message or a timer, as most events do.
func isIdle(e *event.Event) bool {
	if slices.ContainsFunc(e.Trace, func(t raft.TraceEvent) bool { return t.Kind != raft.TraceTimerReset }) {
		return false
	}
	if e.Kind == event.Handle {
		return e.Msg != nil && (e.Msg.Type == raft.MsgHeartbeat || e.Msg.Type == raft.MsgHeartbeatResp)
	}
	return e.Kind == event.Tick || e.Kind == event.Deliver || e.Kind == event.Lost
}
