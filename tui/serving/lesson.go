package serving

import (
	"strings"

	"etcdscope/cluster/session"
)

// Listeners behave differently in a lesson. A lesson determines the contents of its cluster, including the revisions,
// so seeking back only drops the client connections and never restores the cluster from a snapshot. The learner is also
// watching etcdctl in another terminal, so nothing on screen may delay a request.

// Disconnect drops all connections and attaches the listeners to s. Call it before a lesson seeks in its session.
func (d *Listeners) Disconnect(s *session.Session) {
	if d != nil {
		d.s, d.stall, d.waiting = s, Stall{}, nil
		d.server.Attach(s)
		d.woken.Store(true)
	}
}

// ofLesson reports whether the listeners belong to a lesson.
func (d *Listeners) ofLesson() bool { return d != nil && d.config.Lesson }

// MustRun reports whether an external client is connected during a lesson. If so, virtual time must advance even if the
// learner has paused.
func (d *Listeners) MustRun() bool { return d.ofLesson() && d.server.HasClients() }

// HasLessonRequest reports whether a request to a lesson is pending, in which case the lesson must show its latest
// state.
func (d *Listeners) HasLessonRequest() bool { return d.ofLesson() && len(d.server.PendingCalls()) > 0 }

// finishing reports whether a lesson's members may still be completing a request that was just answered, such as a
// compaction. That work runs in real time, because the learner expects the lesson to continue.
func (d *Listeners) finishing() bool {
	return d.ofLesson() && len(d.waiting) == 0 && d.served.Sub(d.pace.seen) < quiet
}

// address returns the etcdctl flag that selects n1, with a trailing space, or "" if there is no listener. It is given
// even for the default port: if the learner has ETCDCTL_ENDPOINTS set, etcdctl then rejects the command instead of
// sending it to another cluster.
func (d *Listeners) address() string {
	if !d.ofLesson() || d.server.Endpoints()[0] == "" { // n1 has not run yet
		return ""
	}
	return "--endpoints=" + strings.TrimPrefix(d.server.Endpoints()[0], "http://") + " "
}

// AddEndpoint inserts the --endpoints flag into a lesson's etcdctl command, for use in another terminal. ok is false if
// the lesson has no listeners.
func (d *Listeners) AddEndpoint(line string) (text string, ok bool) {
	program, rest, _ := strings.Cut(line, " ")
	return program + " " + d.address() + rest, d.address() != ""
}

// StripEndpoint removes the flag that AddEndpoint inserts, so that the command can be run at the prompt.
func (d *Listeners) StripEndpoint(line string) string {
	return strings.Replace(line, d.address(), "", 1)
}
